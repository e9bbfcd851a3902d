/** A time in which the event loop did not get to its timers. */
export interface Stall {
  /** Its start on the monotonic clock, and its length. Both may include up to 100 ms of ordinary work before it. */
  readonly startedMs: number;
  readonly tookMs: number;
  /**
   * `not-scheduled`: the thread neither ran nor was in a blocking call, so the system had stopped or starved it.
   * `host`: it slept in the middle of a turn, in a synchronous call of the program that embeds the member.
   */
  readonly cause: 'computing' | 'disk' | 'host' | 'not-scheduled';
  readonly cpuMs: number;
  /** The blocking calls in it: their number, their total time, and the file of the slowest. */
  readonly blocking: { readonly calls: number; readonly ms: number; readonly path: string };
  /** The functions that were running at its slowest long call, or else at its first look at the clock. */
  readonly stack: readonly string[];
  /** Whether that was only at its end, so that the stack may be that of the next work. */
  readonly isStackLate: boolean;
  /** What `noteWork` was told during it, and shortly before. */
  readonly work: readonly string[];
}

export interface StallListener {
  /** Called ten times a second with how late that is, in milliseconds. */
  ticked(lateMs: number): void;
  stalled(stall: Stall): void;
  /**
   * Only in a program with blocking calls that are not counted here: how long the thread has waited for a processor
   * in all, in milliseconds. It tells those calls from a machine that is overloaded.
   */
  readonly queuedMs?: (() => number) | undefined;
}

/** Each tick wakes the process, so they are no more frequent than heartbeats. */
const tickMs = 100;

/** A tick that is this late means a stall. */
const lateMsMin = 100;

/** So much time of its own makes a stall the thread's fault, however long it has also waited for a processor. */
const ownMsMin = 500;

/** A blocking call that takes longer has waited for its medium. */
const slowCallMs = 1;

const stackFramesMax = 24;

// A process has one event loop, however many members it runs.
const listeners = new Set<StallListener>();
const tickOfWork = new Map<string, number>();
let timer: NodeJS.Timeout | undefined;
let ticks = 0;
let before = { atMs: 0, cpuMs: 0, idleMs: 0, queuedMs: Number.NaN };
let blocking = { calls: 0, ms: 0, path: '' };
let stack: string | undefined;
let stackAtMs = 0;
let slowestCallMs = slowCallMs;
let sampleAtMs = Number.POSITIVE_INFINITY;

/** Reports the stalls of this thread until the returned function is called. It does not keep the process alive. */
export function watchStalls(listener: StallListener): () => void {
  listeners.add(listener);
  if (timer === undefined) {
    beginPeriod(measure());
    timer = setInterval(tick, tickMs).unref();
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    clearInterval(timer);
    [timer, sampleAtMs] = [undefined, Number.POSITIVE_INFINITY];
  };
}

/** Names work that begins, such as a method. There must be only a few names. */
export function noteWork(name: string): void {
  tickOfWork.set(name, ticks);
}

/** Counts a blocking call that has just returned. */
export function noteBlocked(path: string, startedMs: number, nowMs: number): void {
  blocking.calls++;
  blocking.ms += nowMs - startedMs;
  if (nowMs - startedMs > slowestCallMs) {
    slowestCallMs = nowMs - startedMs;
    blocking.path = path;
    if (slowestCallMs >= lateMsMin && timer !== undefined) sampleAtMs = nowMs;
  }
  noteTime(nowMs);
}

/**
 * Called with each reading of the clock. No timer fires within a long turn, but nearly all long work reads the clock or
 * the disk, so that is where it is caught. In other turns this costs one comparison.
 */
export function noteTime(nowMs: number): void {
  if (nowMs < sampleAtMs) return;
  sampleAtMs = Number.POSITIVE_INFINITY;
  const { stackTraceLimit } = Error;
  // Unlike an assignment, this does not throw where `Error` is frozen.
  Reflect.set(Error, 'stackTraceLimit', stackFramesMax);
  [stack, stackAtMs] = [new Error().stack, nowMs];
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
}

function measure(): typeof before {
  const { user, system } = process.threadCpuUsage();
  const queuedMs = [...listeners].find((each) => each.queuedMs)?.queuedMs?.() ?? Number.NaN;
  return { atMs: performance.now(), cpuMs: (user + system) / 1_000, idleMs: performance.nodeTiming.idleTime, queuedMs };
}

function beginPeriod(now: typeof before): void {
  before = now;
  blocking = { calls: 0, ms: 0, path: '' };
  stack = undefined;
  slowestCallMs = slowCallMs;
  sampleAtMs = now.atMs + tickMs + lateMsMin / 2;
  ticks++;
}

function tick(): void {
  const now = measure();
  const lateMs = Math.max(0, now.atMs - before.atMs - tickMs);
  const stall = lateMs < lateMsMin ? undefined : stallUntil(now, lateMs);
  beginPeriod(now);
  for (const listener of listeners) {
    listener.ticked(lateMs);
    if (stall !== undefined) listener.stalled(stall);
  }
}

function stallUntil(now: typeof before, lateMs: number): Stall {
  const turnsMs = now.atMs - before.atMs - (now.idleMs - before.idleMs);
  const tookMs = Math.max(lateMs, turnsMs);
  const cpuMs = now.cpuMs - before.cpuMs;
  const isOwn = Math.max(cpuMs, blocking.ms) >= Math.min(tookMs / 2, ownMsMin) || cpuMs + blocking.ms >= 0.8 * tookMs;
  const sleptMs = turnsMs - cpuMs - blocking.ms - (now.queuedMs - before.queuedMs);
  const other = sleptMs >= Math.min(tookMs / 2, ownMsMin) ? 'host' : 'not-scheduled';
  const names = [...String(stack).matchAll(/^\s+at (?:async )?(\S+) /gm)].map(([, name = '']) => name);
  return {
    startedMs: now.atMs - tookMs,
    tookMs,
    cause: !isOwn ? other : cpuMs >= blocking.ms ? 'computing' : 'disk',
    cpuMs,
    blocking,
    stack: names.slice(1).filter((name) => name !== 'noteBlocked'),
    isStackLate: slowestCallMs < lateMsMin && now.atMs - stackAtMs < lateMs / 10,
    work: [...tickOfWork].filter(([, at]) => at >= ticks - 1).map(([name]) => name),
  };
}
