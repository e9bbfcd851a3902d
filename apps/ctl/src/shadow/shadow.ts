import { once } from 'node:events';
import { statSync } from 'node:fs';
import { createServer } from 'node:http';
import { formatBytes } from '@quorate/browsing/internal/checks';
import type { EtcdClient } from '@quorate/client';
import { badArguments, type CommandContext, CtlError, exitCode, print, visibleKey } from '@quorate/ctl/extend';
import { dataLayout } from '@quorate/member/internal';
import { NodeDisk } from '@quorate/node-ports';
import { keyText, parseSize } from '@quorate/ports/internal';
import { formatVersion, hexId, parseVersion, type SemanticVersion } from '@quorate/protocol';
import { isUnsafeThrough, unsafeWrites } from '@quorate/protocol/internal';
import { decodeLogIdentity } from '@quorate/snapshot/internal';
import { metadataOf } from '@quorate/wal/internal';
import { withClient } from '../backup/cluster-keys.ts';
import { parseAddress } from '../parse-address.ts';
import { followEtcd } from './follow-etcd.ts';
import type { Run } from './follower.ts';
import { differenceText, listedMax, metricsText, progressText, type Report, sentenceOf, verdictOf } from './report.ts';
import { ScratchFolder } from './scratch-folder.ts';

/** In milliseconds: how often limits are checked and progress is shown, and how long the last comparison may take. */
const tickMs = 250;
const lastComparisonMsMax = 60_000;
const statusMsMax = 10_000;

const noVerdict = 2;
const eraseLine = '\r\u001b[K';

/** `shadow`: applies the log of a running etcd member to a copy of its database, and compares the two. */
export async function shadow(context: CommandContext): Promise<number> {
  try {
    return await withClient(context, (client) => shadowMember(context, client));
  } catch (error) {
    // Status 1 would mean a difference.
    if (error instanceof CtlError && error.exitCode === exitCode.badArguments) throw error;
    throw new CtlError(noVerdict, (error as Error).message, (error as CtlError).hint);
  }
}

async function shadowMember(context: CommandContext, client: EtcdClient): Promise<number> {
  const { flags, io } = context;
  const [memoryBytesMax, diskBytesMax] = [sizeFlag(context, 'memory-limit'), sizeFlag(context, 'disk-limit')];
  const [intervalMs, durationMs] = [flags.milliseconds('interval'), flags.milliseconds('duration')];
  if (context.args.length > 0) throw badArguments('shadow takes no arguments: name the directory with --data-dir');
  if (intervalMs <= 0 || durationMs < 0) throw badArguments('--interval and --duration must be positive');
  if (!['simple', 'json', 'yaml'].includes(flags.string('write-out')))
    throw badArguments('use -w simple, json or yaml');
  const { databasePath, walDirectory, dataDirectory } = dataLayout(flags.string('data-dir'), flags.string('wal-dir'));
  let member = await findMember(client, client.endpoints, walDirectory);
  await (await new NodeDisk().open(databasePath, 'read')).close();
  const scratch = await ScratchFolder.open(flags.string('scratch-dir'), [dataDirectory, walDirectory], diskBytesMax);
  const report = scratch.load(member.clusterId);
  const progress = { doing: 'Starting', index: 0, etcdIndex: 0 };
  const [stopping, ended] = [new AbortController(), new AbortController()];
  const say = (line: string) =>
    io.stderr.write(`${io.stderr.isTerminal ? eraseLine : ''}${new Date().toISOString()} ${visibleKey(line)}\n`);
  let failure: string | undefined;
  const run: Run = {
    client,
    endpoint: member.endpoint,
    databasePath,
    walDirectory,
    scratch,
    intervalMs,
    memoryBytesMax,
    report,
    progress,
    stopping: stopping.signal,
    ended: ended.signal,
    hashDueMs: 0,
    say,
    giveUp(reason) {
      failure ??= reason;
      ended.abort();
    },
    onCompared(index) {
      report.entries += index - report.index;
      report.index = index;
      report.comparisons++;
      scratch.save(report);
      say(sentenceOf(report));
      // etcd may have been upgraded meanwhile.
      findMember(client, [run.endpoint], walDirectory).then(
        ({ version }) => Object.assign(member, { version }),
        () => {},
      );
    },
    onUnsafeWrite(kind, firstIndex, user, keyBytes) {
      const isUnsafeHere = isUnsafeThrough(kind, member.version);
      if (isUnsafeHere) report.unsafeWriteCount++;
      // Beyond the limit, each kind and user gets one more item.
      const key = keyBytes && report.unsafeWrites.length < listedMax ? keyText(keyBytes) : '';
      const known = report.unsafeWrites.find(
        (one) => one.kind === kind && one.user === user && one.key === key && one.isUnsafeHere === isUnsafeHere,
      );
      if (known) return void known.count++;
      const write = { kind, user, key, isUnsafeHere, firstIndex, count: 1 };
      report.unsafeWrites.push(write);
      scratch.save(report);
      say(unsafeWriteText(write));
    },
  };
  // Otherwise a crash or a second interrupt would leave the secrets behind, with the exit status of a difference.
  process.on('uncaughtException', (error) => run.giveUp(error.message));
  const outlastSignals = () => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => ended.abort());
    // A terminal that goes away sends this twice.
    process.on('SIGHUP', () => {});
  };
  if (io.interrupted.aborted) outlastSignals();
  else io.interrupted.addEventListener('abort', outlastSignals);
  const startMs = performance.now();
  let stoppedMs = Number.POSITIVE_INFINITY;
  const timer = setInterval(() => {
    const nowMs = performance.now();
    if (io.interrupted.aborted || (durationMs > 0 && nowMs - startMs >= durationMs)) stopping.abort();
    if (stopping.signal.aborted) stoppedMs = Math.min(stoppedMs, nowMs);
    if (nowMs - stoppedMs > lastComparisonMsMax) ended.abort();
    const usedBytes = process.memoryUsage.rss();
    if (usedBytes > memoryBytesMax) run.giveUp(`the shadow needs ${formatBytes(usedBytes)}: raise --memory-limit`);
    try {
      const refusal = scratch.refusalOf(statSync(scratch.databasePath, { throwIfNoEntry: false })?.size ?? 0);
      if (refusal) run.giveUp(refusal);
    } catch (error) {
      run.giveUp((error as Error).message);
    }
    const line = `${progressText(report, progress)}, ${report.comparisons} compared, ${formatBytes(usedBytes)}`;
    if (io.stderr.isTerminal) io.stderr.write(eraseLine + line.slice(0, io.stderr.columns - 1));
  }, tickMs);
  const server = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(metricsText(report, progress));
  });
  try {
    const address = flags.string('listen-metrics');
    if (address !== '') await once(server.listen(parseAddress(address)), 'listening');
    await followEtcd(run, async () => {
      member = await findMember(client, [run.endpoint], walDirectory);
      if (member.clusterId !== report.clusterId) run.giveUp('the member now belongs to another cluster');
      return member.dbSize;
    });
  } catch (error) {
    if (error instanceof CtlError) throw error;
    run.giveUp((error as Error).message);
  } finally {
    clearInterval(timer);
    server.close();
    if (io.stderr.isTerminal) io.stderr.write(eraseLine);
    await scratch.close(flags.bool('keep') ? report : undefined);
  }
  const { verdict, status } = verdictOf(report, failure !== undefined);
  const summary = `${sentenceOf(report)}${failure === undefined ? '' : `. Gave up, because ${failure}`}`;
  const lines = [...report.unsafeWrites.map(unsafeWriteText), ...report.differences.map(differenceText), summary];
  await print(context, {
    simple: (out) => out.line(lines.map(visibleKey).join('\n')),
    json: () => ({ verdict, summary, etcdVersion: formatVersion(member.version), ...report }),
  });
  return status;
}

/** The endpoint of the member that writes this log. */
async function findMember(client: EtcdClient, endpoints: readonly string[], walDirectory: string) {
  const metadata = await metadataOf(new NodeDisk(), walDirectory);
  if (metadata === undefined) throw badArguments(`there is no log in ${walDirectory}: check --data-dir and --wal-dir`);
  const { nodeId, clusterId } = decodeLogIdentity(metadata);
  const ask = async (endpoint: string) => {
    const { header, dbSize, version: text } = await client.maintenance.status({ endpoint, timeoutMs: statusMsMax });
    if (header?.memberId !== nodeId || header.clusterId !== clusterId) {
      throw badArguments(`${endpoint} is not the member that writes ${walDirectory}: name that one in --endpoints`);
    }
    const version = parseVersion(text) as SemanticVersion;
    if (!(version?.minor >= 5)) throw badArguments(`${endpoint} runs etcd ${text}: a shadow needs 3.5 or newer`);
    return { endpoint, clusterId: hexId(clusterId), dbSize, version };
  };
  return Promise.any(endpoints.map(ask)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

function unsafeWriteText({ kind, user, key, isUnsafeHere, count }: Report['unsafeWrites'][number]): string {
  const details = [key && `key ${key}`, user && `user ${user}`, count > 1 && `${count} times`].filter(Boolean);
  const title = isUnsafeHere ? 'Unsafe write' : 'Write that is unsafe only through older etcd';
  return `${[title, ...details].join(', ')}: ${unsafeWrites[kind].write.replaceAll('`', '')}`;
}

function sizeFlag({ flags }: CommandContext, name: string): number {
  const bytes = parseSize(flags.string(name));
  if (bytes === undefined) throw badArguments(`--${name} must be a size like 2GiB, not "${flags.string(name)}"`);
  return bytes;
}
