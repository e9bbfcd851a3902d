import { setTimeout } from 'node:timers/promises';
import { keyText } from '@quorate/go-text';
import { hostTimerMsMax } from '@quorate/ports';
import type { ActivityStatusRequest, ActivityStatusResponse } from '@quorate/protocol';
import { services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import type { GoJson } from '../../format/go-json.ts';
import { outputFormat, print } from '../../printing/print.ts';
import { type Sample, topLines } from './top-lines.ts';

const { Status } = services['quoratepb.Activity'];

/** Refreshing more often, in milliseconds, would itself keep the member busy. */
const intervalMsMin = 100;

/** The height of a terminal that does not tell. */
const rowsDefault = 24;

/** `top` */
export async function top(context: CommandContext): Promise<number> {
  const { args, flags, io } = context;
  if (args.length > 0) throw new CtlError(exitCode.badArguments, 'top takes no arguments');
  const intervalMs = flags.milliseconds('interval');
  if (intervalMs < intervalMsMin)
    throw new CtlError(exitCode.badArguments, `--interval must be at least ${intervalMsMin}ms`);
  const [agoMs, sinceMs] = [flags.milliseconds('ago'), flags.milliseconds('since')];
  if (agoMs !== 0 && sinceMs !== 0) throw new CtlError(exitCode.badArguments, 'choose --ago or --since');
  const request = Status.request.create({ agoMs: Math.ceil(Math.abs(agoMs || sinceMs)), untilNow: sinceMs !== 0 });
  const isOnce = flags.bool('once') || request.agoMs !== 0;
  using cluster = await Cluster.connect(context);
  const endpoints = await chosenEndpoints(cluster, flags.bool('cluster'));
  const take = (signal: AbortSignal) => takeSample(cluster, endpoints, request, signal);
  const sample = await take(io.interrupted);
  const [failure] = sample.failures;
  if (failure !== undefined && sample.members.length === 0) throw failure.error;
  if (io.stdout.isTerminal && io.env.TERM !== 'dumb' && outputFormat(context) === 'simple' && !isOnce) {
    await showLive(io, sample, take, intervalMs);
    return exitCode.ok;
  }
  await print(context, {
    simple: (out) => {
      for (const { text } of topLines({ ...sample, failures: [] })) out.line(text);
    },
    json: () =>
      sample.members.map(({ header, ...activity }) => jsonOf({ id: hexId(header?.memberId ?? 0n), ...activity })),
  });
  for (const { endpoint, error } of sample.failures) {
    io.stderr.write(`Failed to get the clients of endpoint ${endpoint} (${error.message})\n`);
  }
  return failure === undefined ? exitCode.ok : exitCode.error;
}

async function takeSample(
  cluster: Cluster,
  endpoints: readonly string[],
  request: ActivityStatusRequest,
  signal: AbortSignal,
): Promise<Sample> {
  const ask = (endpoint: string) =>
    cluster.read(Status, request, { endpoint, signal }).catch((error: unknown) => {
      if (!(error instanceof CtlError)) throw error;
      return { endpoint, error: explained(error, endpoint) };
    });
  const results = await Promise.all(endpoints.map(ask));
  // A member may have several endpoints.
  const members = new Map<bigint | undefined, ActivityStatusResponse>();
  for (const result of results) if (!('error' in result)) members.set(result.header?.memberId, result);
  const sorted = [...members.values()].sort((a, b) => a.name.localeCompare(b.name));
  return { members: sorted, failures: results.filter((result) => 'error' in result) };
}

function explained(error: CtlError, endpoint: string): CtlError {
  if (!isUnimplemented(error)) return error;
  const hint = 'It is etcd, or a proxy with a namespace. Name a Quorate member in --endpoints.';
  return new CtlError(exitCode.badFeature, `${endpoint} does not track its clients`, hint);
}

/** Redraws the terminal's alternate screen until the user quits, and then restores the terminal. */
async function showLive(
  { stdin, stdout, interrupted, env }: CtlIo,
  first: Sample,
  take: (signal: AbortSignal) => Promise<Sample>,
  intervalMs: number,
): Promise<void> {
  const quit = new AbortController();
  const ended = AbortSignal.any([interrupted, quit.signal]);
  const keyboard: CtlIo['stdin'] & { setRawMode?(isRaw: boolean): void } = stdin;
  // In raw mode, Ctrl-C and Ctrl-D arrive as characters.
  const onKeys = (keys: Buffer) => ['q', '\x03', '\x04'].some((key) => keys.includes(key)) && quit.abort();
  const styles = { plain: '', heading: '\x1b[7m', alert: env.NO_COLOR ? '\x1b[1m' : '\x1b[1;33m' };
  if (keyboard.isTTY) keyboard.on('data', onKeys).setRawMode?.(true);
  stdout.write('\x1b[?1049h\x1b[?25l');
  try {
    for (let sample = first; !ended.aborted;) {
      const lines = topLines(sample, { columns: stdout.columns, rows: stdout.rows ?? rowsDefault });
      stdout.write(`\x1b[H\x1b[J${lines.map(({ text, style }) => `${styles[style]}${text}\x1b[m`).join('\r\n')}`);
      await setTimeout(Math.min(intervalMs, hostTimerMsMax), undefined, { signal: ended });
      sample = await take(ended);
    }
  } catch (error) {
    if (!ended.aborted) throw error;
  } finally {
    stdout.write('\x1b[?25h\x1b[?1049l');
    if (keyboard.isTTY) keyboard.off('data', onKeys).pause().setRawMode?.(false);
  }
}

/** Keys become text, with `\xff` for other bytes. */
function jsonOf(value: unknown): GoJson {
  if (value instanceof Uint8Array) return keyText(value);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return (value ?? null) as GoJson;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, jsonOf(member)]));
}
