import { resolve } from 'node:path';
import { styleText } from 'node:util';
import { visibleText } from '@quorate/go-text';
import type { LogFields } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ServerConfig } from '../config/server-config.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import { foundingCluster } from '../identity/member-id.ts';
import type { LogEntry } from '../logging/log-line.ts';
import { createEntryLog, type RootLogger } from '../logging/root-logger.ts';
import { quorateVersion } from '../version.ts';
import { nextCommand } from './next-command.ts';
import { type PlainMessage, slowRequest, toPlainMessage } from './plain-message.ts';
import { SilentMembers } from './silent-members.ts';
import { startFailure } from './start-failure.ts';

/**
 * A single member is ready in less time, and one that waits for others knows by then who is missing. A longer start
 * means that it is reading a lot of data. In milliseconds.
 */
const patienceMs = 5_000;

/**
 * The same sentence is not repeated within this many microseconds, because connections may fail many times a minute.
 */
const repeatMicroseconds = 60_000_000;

/** Number of sentences to remember for this purpose. */
const rememberedMax = 100;

/** The terminal, and the information that its lines are based on. */
export interface Terminal {
  write(text: string): void;
  readonly isColoured: boolean;
  /** The command that starts a member, and the command-line tool, as suggested to the reader. */
  readonly server: string;
  readonly tool: string;
  /** Undefined if the configuration could not be read; then only the reason is printed. */
  readonly config: ServerConfig | undefined;
}

/**
 * A log for a person at a terminal. It says when the member is ready and how to use it. After that, it only prints what
 * needs attention, in plain sentences and with a solution.
 */
export function createTerminalLog(terminal: Terminal): RootLogger {
  const { write, config } = terminal;
  const paint = (style: 'bold' | 'green' | 'yellow' | 'red', text: string) =>
    terminal.isColoured ? styleText(style, text, { validateStream: false }) : text;
  const saidAt = new Map<string, number>();
  const silent = new SilentMembers();
  const founders = new Map(config && foundingNames(config));
  const nameOf = (peer: unknown) => founders.get(peer) ?? peer;
  let hadData = false;
  let isStopping = false;
  let isReady = false;
  let hasQuorum = true;
  const waiting = config && setTimeout(() => tell(waitingText(config)), patienceMs).unref();

  function tell(text: string): void {
    write(`${new Date().toTimeString().slice(0, 8)} ${text}\n`);
  }

  function say(label: string, { text, advice }: PlainMessage): void {
    const below = advice === undefined ? '' : `\n  ${advice.replaceAll('\n', '\n    ')}`;
    tell(`${label} ${visibleText(withoutSecrets(text + below))}`);
  }

  function warn(entry: LogEntry): void {
    if (entry.message.startsWith('peer became inactive')) {
      if (!isStopping) silent.lost(entry.fields?.['peer-id'], () => explain(entry));
      return;
    }
    if (entry.message.startsWith('the cluster has no quorum')) {
      hasQuorum = false;
      if (config && !isReady) {
        clearTimeout(waiting);
        tell(waitingText(config, entry.fields));
        return;
      }
    }
    explain(entry);
  }

  function explain(entry: LogEntry): void {
    const words = toPlainMessage(entry, nameOf);
    if (words === undefined || (words.topic === slowRequest && !hasQuorum)) return;
    const topic = words.topic ?? words.text;
    const now = entry.timeMicroseconds;
    if (now - (saidAt.get(topic) ?? Number.NEGATIVE_INFINITY) < repeatMicroseconds) return;
    if (saidAt.size >= rememberedMax) saidAt.clear();
    saidAt.set(topic, now);
    say(paint('yellow', 'warning:'), words);
  }

  function inform({ message, fields }: LogEntry): void {
    if (message === 'starting an etcd server') hadData = fields?.['member-initialized'] === true;
    if (message === 'ready to serve client requests' && config) {
      clearTimeout(waiting);
      isReady = true;
      // Tools that start etcd on a terminal wait for these words.
      tell(`quorate ${quorateVersion()} is ${paint('green', 'ready to serve client requests')}`);
      for (const [name, text, remark] of readyFacts(config, terminal.tool, hadData))
        write(`  ${name.padEnd(9)}${paint('bold', text)}${remark === undefined ? '' : ` (${remark})`}\n`);
    }
    if (message === 'received signal; shutting down') {
      isStopping = true;
      silent.clear();
      // The terminal shows Ctrl-C as ^C.
      if (fields?.signal === 'interrupt') write('\n');
      tell('stopping; press Ctrl-C again to exit immediately');
    }
    const peer = fields?.['peer-id'];
    if (message === 'peer became active' && silent.back(peer)) tell(`member ${nameOf(peer)} is responding again`);
    if (!hasQuorum && /^raft\.node: .* (elected|changed) leader/.test(message)) {
      hasQuorum = true;
      if (isReady) tell('the cluster has a quorum again');
    }
  }

  function fail(entry: LogEntry): void {
    clearTimeout(waiting);
    const { message, fields = {} } = entry;
    const isStart = message === 'failed to start' && config !== undefined;
    say(
      paint('red', 'error:'),
      isStart ? startFailure(fields.error, config, terminal.server) : (toPlainMessage(entry) ?? { text: message }),
    );
    if (message.startsWith('unhandled error')) write(`${fields.stacktrace}\n`);
  }

  return createEntryLog('info', {
    now: () => Math.floor((performance.timeOrigin + performance.now()) * 1_000),
    close: () => clearTimeout(waiting),
    write(entry) {
      if (entry.level === 'info') inform(entry);
      else if (entry.level === 'fatal' || entry.message === 'failed to verify flags') fail(entry);
      else warn(entry);
    },
  });
}

/** The ids of the founding members with their names, which the log does not have. */
function foundingNames({ initialCluster, initialClusterToken }: ServerConfig): [unknown, string][] {
  return foundingCluster(initialCluster, initialClusterToken).members.map(({ id, name }) => [hexId(id), name]);
}

type Fact = readonly [name: string, text: string, remark?: string];

function readyFacts(config: ServerConfig, tool: string, hadData: boolean): Fact[] {
  const urls = config.advertiseClientUrls.map(({ text }) => text);
  const isJoining = config.initialClusterState === 'existing';
  const facts: Fact[] = [
    ['clients', urls.join(', ')],
    // A misspelt folder is created and starts out empty, which could otherwise look like lost data.
    ['data', resolve(config.dataDir), hadData ? 'existing data' : isJoining ? 'new member' : 'new, empty'],
  ];
  if (config.backup) facts.push(['backups', config.backup.to]);
  const hasConsole = config.console !== 'off' && config.enableGrpcGateway && config.listenClientHttpUrls.length === 0;
  if (hasConsole && urls[0]?.startsWith('http')) facts.push(['console', `${urls[0]}/console`]);
  return [...facts, ['try', nextCommand(config, tool)], ['stop', 'Ctrl-C']];
}

/** `lack` is what the log says about missing members. */
function waitingText({ initialCluster, dataDir, listenPeerUrls }: ServerConfig, lack: LogFields = {}): string {
  const size = Number(lack.members ?? initialCluster.size);
  if (size < 2) {
    return `still starting with the data in ${resolve(dataDir)}; a member of a larger cluster is ready once a majority of the members is running`;
  }
  const needed = Math.floor(size / 2) + 1;
  const missing = Array.isArray(lack['missing-members']) ? `; missing: ${lack['missing-members'].join(', ')}` : '';
  const address = listenPeerUrls.map(({ text }) => text).join(', ');
  return `waiting for other members: a cluster of ${size} is ready once ${needed} of them are running${missing}; this one listens for the others on ${address}`;
}
