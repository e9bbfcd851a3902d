import { createHistogram } from 'node:perf_hooks';
import { formatGoDuration } from '@quorate/go-text';
import { type Stall, watchStalls } from '@quorate/node-ports/process';
import type { Logger } from '@quorate/ports';
import { threadQueuedMs } from '../process/proc-file.ts';
import { counters, gauge, gauges, type MetricFamily } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** A stall of this length may cost an election at the default timeout. It is a warning, and `doctor` reports it. */
const harmfulMsMin = 1_000;

/** Between two scrapes that follow closely, the loop does little else than serve them. */
const busyMsMin = 2_000;

type Causes = Record<Stall['cause'], number>;

/** Measures how busy and how late the event loop is, and logs each stall. */
export class EventLoopMetrics implements MetricGroup {
  readonly families: readonly MetricFamily[];
  readonly stop: () => void;
  /** Stalls of a second or more since the start. */
  readonly harmful: Causes = { computing: 0, disk: 0, host: 0, 'not-scheduled': 0 };

  /**
   * @param collectingMsSince how long garbage was collected since a time of the monotonic clock
   * @param isEmbedded whether another program shares the thread
   */
  constructor(logger: Logger, collectingMsSince: (sinceMs: number) => number, isEmbedded = false) {
    const delayMicros = createHistogram();
    const [counts, seconds] = [{ ...this.harmful }, { ...this.harmful }];
    let line = { endedMs: 0, tookMs: 0 };
    const log = (stall: Stall) => {
      // Where a line blocks for as long as a stall, each would otherwise cause the next.
      if (line.endedMs > stall.startedMs && line.tookMs >= stall.tookMs / 2) return;
      const startedMs = performance.now();
      logStall(logger, stall, collectingMsSince(stall.startedMs));
      line = { endedMs: performance.now(), tookMs: performance.now() - startedMs };
    };
    this.stop = watchStalls({
      queuedMs: isEmbedded ? threadQueuedMs : undefined,
      ticked: (lateMs) => delayMicros.record(Math.max(1, Math.round(lateMs * 1_000))),
      stalled: (stall) => {
        counts[stall.cause]++;
        seconds[stall.cause] += stall.tookMs / 1_000;
        if (stall.tookMs >= harmfulMsMin) this.harmful[stall.cause]++;
        // Node reports collections only at the end of a turn.
        setImmediate(() => log(stall));
      },
    });
    let [before, share] = [performance.eventLoopUtilization(), 0];
    const byCause = (values: Causes) => Object.entries(values).map(([cause, value]) => [{ cause }, value] as const);
    this.families = [
      gauges('quorate_event_loop_delay_seconds', 'Event loop delay since the last scrape, at 10 Hz.', () => {
        const at = (quantile: number) => delayMicros.percentile(quantile * 100) / 1e6;
        const series = [0.5, 0.99, 1].map((quantile) => [{ quantile: String(quantile) }, at(quantile)] as const);
        delayMicros.reset();
        return series;
      }),
      gauge('quorate_event_loop_utilization', 'Busy share of the event loop, 0 to 1, since an earlier scrape.', () => {
        const current = performance.eventLoopUtilization();
        const { idle, active, utilization } = performance.eventLoopUtilization(current, before);
        if (idle + active >= busyMsMin) [before, share] = [current, utilization];
        return share;
      }),
      counters('quorate_event_loop_stalls_total', 'Times the event loop was 100 ms late or more.', () =>
        byCause(counts),
      ),
      counters('quorate_event_loop_stall_seconds_total', 'Total length of these stalls.', () => byCause(seconds)),
    ];
  }
}

function logStall(logger: Logger, stall: Stall, collectingMs: number): void {
  const { cause, tookMs, cpuMs, blocking, stack, isStackLate, work } = stall;
  const duration = (ms: number) => formatGoDuration(Math.round(ms));
  const level = tookMs >= harmfulMsMin ? 'warn' : 'info';
  const times = { took: duration(tookMs), 'cpu-time': duration(cpuMs) };
  if (cause === 'not-scheduled') {
    // A starved process may have a long turn as well.
    const ran = cpuMs < 100 ? {} : { 'gc-time': duration(collectingMs), requests: work, running: stack.join(' < ') };
    logger[level]('the process was not scheduled', { ...times, ...ran });
    return;
  }
  const message = 'a turn of the event loop took too long';
  if (cause === 'host') {
    // The stack is that of the member's next work.
    logger[level](message, { ...times, cause: 'a synchronous call of the embedding program, such as execSync' });
    return;
  }
  logger[level](message, {
    ...times,
    cause: cause === 'computing' && collectingMs > cpuMs / 2 ? 'garbage collection' : cause,
    'gc-time': duration(collectingMs),
    'disk-time': duration(blocking.ms),
    'disk-calls': blocking.calls,
    ...(blocking.path === '' ? {} : { file: blocking.path }),
    requests: work,
    ...(stack.length === 0 ? {} : { [isStackLate ? 'running-at-end' : 'running']: stack.join(' < ') }),
  });
}
