import type { HeapProfiler, Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { hostTimerMsMax } from '@quorate/ports';
import { memoryUsage } from '../process/process-memory.ts';
import { type CallFrame, encodeProfile } from './encode-profile.ts';

/** CPU sampling interval in microseconds, as in Go. V8's default takes ten times as many samples. */
const cpuIntervalUs = 10_000;

/** Average number of allocated bytes between two heap samples, as in Go. */
const heapIntervalBytes = 512 * 1024;

/** Another CPU profile is already in progress. */
export class ProfilerBusyError extends Error {
  override readonly name = 'ProfilerBusyError';
}

/** Creates profiles of this process with V8's profilers. */
export class ProcessProfiler {
  readonly #session = new Session();
  #isBusy = false;

  private constructor() {
    this.#session.connect();
  }

  /** Starts to sample allocations. A heap profile shows those that are still alive. */
  static async start(): Promise<ProcessProfiler> {
    const profiler = new ProcessProfiler();
    await profiler.#session.post('HeapProfiler.startSampling', { samplingInterval: heapIntervalBytes });
    await profiler.#session.post('Profiler.enable');
    await profiler.#session.post('Profiler.setSamplingInterval', { interval: cpuIntervalUs });
    return profiler;
  }

  /**
   * Profiles the event loop's thread for this long, or until `signal` aborts. Rejects with a ProfilerBusyError if
   * another profile is in progress.
   */
  async cpu(durationMs: number, signal: AbortSignal): Promise<Uint8Array> {
    if (this.#isBusy)
      throw new ProfilerBusyError('a CPU profile is already being taken; try again when it is finished');
    this.#isBusy = true;
    try {
      await this.#session.post('Profiler.start');
      await elapsed(durationMs, signal);
      const { profile } = await this.#session.post('Profiler.stop');
      // The first sample covers the start of the profiler, which lists all compiled code, and can take a second.
      profile.samples?.shift();
      const startUs = profile.startTime + (profile.timeDeltas?.shift() ?? 0);
      return encodeProfile({
        quantities: [
          ['samples', 'count'],
          ['cpu', 'nanoseconds'],
        ],
        samples: cpuSamples(profile),
        period: cpuIntervalUs * 1000,
        endedAt: new Date(),
        durationMs: (profile.endTime - startUs) / 1000,
      });
    } finally {
      this.#isBusy = false;
    }
  }

  /** Profiles live objects by the code that allocated them. */
  async heap(): Promise<Uint8Array> {
    const { profile } = await this.#session.post('HeapProfiler.getSamplingProfile');
    return encodeProfile({
      quantities: [['inuse_space', 'bytes']],
      samples: [...heapSamples(profile.head, []), outsideOfHeap()],
      period: heapIntervalBytes,
      endedAt: new Date(),
      durationMs: 0,
    });
  }
}

function elapsed(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, Math.min(ms, hostTimerMsMax));
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      resolve();
    });
  });
}

/** Returns one sample for each observed call stack. Waiting for events is not counted. */
function* cpuSamples({ nodes, samples = [], timeDeltas = [] }: Profiler.Profile) {
  const elapsedUs = new Map<number, number>();
  const counts = new Map<number, number>();
  samples.forEach((id, at) => {
    counts.set(id, (counts.get(id) ?? 0) + 1);
    elapsedUs.set(id, (elapsedUs.get(id) ?? 0) + Math.max(0, timeDeltas[at] ?? 0));
  });
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap((node) => (node.children ?? []).map((child) => [child, node.id] as const)));
  for (const [id, count] of counts) {
    const stack: CallFrame[] = [];
    for (let at: number | undefined = id; at !== undefined; at = parents.get(at)) {
      const frame = byId.get(at)?.callFrame;
      if (frame && frame.functionName !== '(root)') stack.push(frame);
    }
    if (stack[0]?.functionName === '(idle)') continue;
    yield { stack, values: [count, (elapsedUs.get(id) ?? 0) * 1000] };
  }
}

function* heapSamples(
  { callFrame, selfSize, children }: HeapProfiler.SamplingHeapProfileNode,
  callers: readonly CallFrame[],
): Generator<{ stack: readonly CallFrame[]; values: number[] }> {
  const stack = callFrame.functionName === '(root)' ? callers : [callFrame, ...callers];
  if (selfSize > 0 && stack.length > 0) yield { stack, values: [selfSize] };
  for (const child of children) yield* heapSamples(child, stack);
}

/** Keys and values are in buffers, which V8 does not sample. */
function outsideOfHeap(): { stack: CallFrame[]; values: number[] } {
  const functionName = '(buffers outside the heap)';
  return {
    stack: [{ functionName, url: '', lineNumber: 0, columnNumber: 0 }],
    values: [memoryUsage().arrayBuffers],
  };
}
