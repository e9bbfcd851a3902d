import { once } from 'node:events';
import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { EtcdClient } from '@quorate/client';
import type { Connection } from '@quorate/client/raw';
import { formatBytes } from '@quorate/diagnosis';
import { keyText, parseSize } from '@quorate/go-text';
import { dataLayout } from '@quorate/member';
import { formatVersion, isUnsafeThrough, unsafeWrites } from '@quorate/protocol/conventions';
import { parseAddress } from '../../arguments/parse-address.ts';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { withClient } from '../backup/cluster-keys.ts';
import { findMember } from './find-member.ts';
import { followEtcd } from './follow-etcd.ts';
import {
  differenceText,
  listedMax,
  metricsText,
  progressText,
  type Report,
  sentenceOf,
  verdictOf,
  whyTooFew,
} from './report.ts';
import type { Run } from './run.ts';
import { ScratchFolder } from './scratch-folder.ts';

/** How often limits are checked and progress is shown, in milliseconds. */
const tickMs = 250;
/** In milliseconds. It may have to wait for a compaction, but whoever sends a signal is about to kill the shadow. */
const lastComparisonMsMax = { afterDuration: 1_200_000, afterSignal: 60_000 };
/** If the last comparison takes more milliseconds, the shadow says how long it may go on. */
const quietEndMsMax = 5_000;

const noVerdict = 2;
const eraseLine = '\r\u001b[K';
/** Keys in the text are escaped already, so a line break belongs to an error. */
const oneLine = (text: string) => visibleKey(text.replaceAll('\n', ': '));

/** `shadow`: applies the log of a running etcd member to a copy of its database, and compares the two. */
export async function shadow(context: CommandContext): Promise<number> {
  try {
    return await withClient(context, (client, connection) => shadowMember(context, client, connection));
  } catch (error) {
    // Status 1 would mean a difference.
    if (error instanceof CtlError && error.exitCode === exitCode.badArguments) throw error;
    throw new CtlError(noVerdict, (error as Error).message, (error as CtlError).hint);
  }
}

async function shadowMember(context: CommandContext, client: EtcdClient, connection: Connection): Promise<number> {
  const { flags, io } = context;
  const [memoryBytesMax, diskBytesMax] = [sizeFlag(context, 'memory-limit'), sizeFlag(context, 'disk-limit')];
  const [intervalMs, durationMs] = [flags.milliseconds('interval'), flags.milliseconds('duration')];
  if (context.args.length > 0) throw badArguments('shadow takes no arguments: name the directory with --data-dir');
  if (intervalMs <= 0 || durationMs < 0) throw badArguments('--interval and --duration must be positive');
  if (!['simple', 'json', 'yaml'].includes(flags.string('write-out')))
    throw badArguments('use -w simple, json or yaml');
  const { databasePath, walDirectory, dataDirectory } = dataLayout(flags.string('data-dir'), flags.string('wal-dir'));
  const database = await open(databasePath).catch(({ code }) => {
    if (code === 'EACCES') throw badArguments(`cannot read ${databasePath}: run the shadow as the user who runs etcd`);
  });
  await database?.close();
  let member = await findMember(client, connection, client.endpoints, walDirectory);
  if (member.isQuorate) throw badArguments(`${member.endpoint} runs Quorate: a shadow needs a member that runs etcd`);
  if (!database) throw badArguments(`cannot open ${databasePath}: check --data-dir`);
  const scratch = await ScratchFolder.open(flags.string('scratch-dir'), [dataDirectory, walDirectory], diskBytesMax);
  const report = scratch.load(member.clusterId);
  const progress = { doing: 'Starting', index: 0, etcdIndex: 0 };
  const [stopping, ended] = [new AbortController(), new AbortController()];
  // Not through `io`, which ends the process at once if the reader is gone, and so would leave the secrets behind.
  process.stderr.removeAllListeners('error').on('error', () => {});
  const say = (line: string) =>
    process.stderr.write(`${io.stderr.isTerminal ? eraseLine : ''}${new Date().toISOString()} ${oneLine(line)}\n`);
  let failure: string | undefined;
  let [isUnfinished, isKept] = [false, false];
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
    say,
    giveUp(reason) {
      failure ??= reason;
      ended.abort();
    },
    async checkMember() {
      member = await findMember(client, connection, [run.endpoint], walDirectory);
      if (member.clusterId !== report.clusterId) run.giveUp('the member now belongs to another cluster');
      if (member.isQuorate) run.giveUp('the member now runs Quorate');
      ended.signal.throwIfAborted();
      return member;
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
  let endMs = startMs + (durationMs || Number.POSITIVE_INFINITY) + lastComparisonMsMax.afterDuration;
  let [toldEndMs, stoppingTicks] = [0, 0];
  const timer = setInterval(() => {
    const nowMs = performance.now();
    if (io.interrupted.aborted || (durationMs > 0 && nowMs - startMs >= durationMs)) stopping.abort();
    if (io.interrupted.aborted) endMs = Math.min(endMs, nowMs + lastComparisonMsMax.afterSignal);
    if (nowMs > endMs) ended.abort();
    if (stopping.signal.aborted && endMs !== toldEndMs && ++stoppingTicks * tickMs > quietEndMsMax) {
      toldEndMs = endMs;
      const seconds = Math.ceil((endMs - nowMs) / 1_000);
      say(`The run is over. The last comparison may take another ${seconds} s; Ctrl-C gives it up sooner`);
    }
    const usedBytes = process.memoryUsage.rss();
    if (usedBytes > memoryBytesMax) run.giveUp(`the shadow needs ${formatBytes(usedBytes)}: raise --memory-limit`);
    try {
      const refusal = scratch.refusalOf(statSync(scratch.databasePath, { throwIfNoEntry: false })?.size ?? 0);
      if (refusal) run.giveUp(refusal);
    } catch (error) {
      run.giveUp((error as Error).message);
    }
    const line = `${progressText(report, progress)}, ${formatBytes(usedBytes)} of memory`;
    if (io.stderr.isTerminal) io.stderr.write(eraseLine + line.slice(0, io.stderr.columns - 1));
  }, tickMs);
  const server = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(metricsText(report, progress));
  });
  try {
    const address = flags.string('listen-metrics');
    if (address !== '') await once(server.listen(parseAddress(address)), 'listening');
    const unfinished = await followEtcd(run);
    isUnfinished = unfinished !== undefined && failure === undefined;
    if (unfinished !== undefined) run.giveUp(unfinished);
  } catch (error) {
    if (error instanceof CtlError) throw error;
    run.giveUp((error as Error).message);
  } finally {
    clearInterval(timer);
    server.close();
    if (io.stderr.isTerminal) io.stderr.write(eraseLine);
    // A week of watching must not be lost because etcd was down at its end.
    isKept = flags.bool('keep') || (isUnfinished && report.entries > 0);
    await scratch.close(isKept ? report : undefined, flags.bool('keep'));
  }
  const { verdict, status } = verdictOf(report, failure !== undefined);
  const why = failure === undefined ? verdict === 'none' && whyTooFew(report) : `Gave up, because ${failure}`;
  const kept = isUnfinished && isKept && `The report is kept in ${scratch.reportPath}: the next run continues it`;
  const summary = [sentenceOf(report, failure !== undefined), why, kept].filter(Boolean).join('. ');
  const lines = [...report.unsafeWrites.map(unsafeWriteText), ...report.differences.map(differenceText), summary];
  // An output that cannot be written ends the process with the status of a difference.
  process.once('exit', (code) => {
    if (code === 1) process.exitCode = status || noVerdict;
  });
  await print(context, {
    simple: (out) => out.line(lines.map(oneLine).join('\n')),
    json: () => ({ verdict, summary, etcdVersion: formatVersion(member.version), ...report }),
  });
  return status;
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
