import { VirtualClock } from '@quorate/ports/simulated';
import type { TraceSpan } from '@quorate/tracing';
import { expect, it } from 'vitest';
import { logAppend, WriteSteps } from './write-steps.ts';

/** A span that records its children as `name from–to`. */
function recorder(told: string[]): TraceSpan {
  return {
    child: (name, startMs) => ({ ...recorder(told), end: (endMs) => void told.push(`${name} ${startMs}–${endMs}`) }),
    event: () => {},
    end: () => {},
  };
}

it('a write finds its own steps, also if old entries are sent again', async () => {
  const steps = new WriteSteps(new VirtualClock());
  steps.begin('peer_append', { peer: 'a' }, 5, 6);
  steps.begin(logAppend, {}, 5, 6);
  steps.begin('peer_append', { peer: 'a' }, 7, 9);
  steps.begin(logAppend, {}, 7, 9);
  steps.begin('peer_append', { peer: 'b' }, 1, 4);
  expect(steps.of(8).map(({ name, firstIndex }) => [name, firstIndex])).toEqual([
    [logAppend, 7],
    ['peer_append', 7],
  ]);
  expect(steps.of(10)).toEqual([]);
});

it('a step that ends after the response is reported when it ends', () => {
  const clock = new VirtualClock();
  const step = new WriteSteps(clock).begin(logAppend, {}, 1, 1);
  const startMs = clock.monotonicMs();
  const told: string[] = [];
  step.tellTo(recorder(told));
  expect(told).toEqual([]);
  step.end(startMs + 10, 4);
  step.end(startMs + 99);
  expect(told).toEqual([`log_fsync ${startMs + 6}–${startMs + 10}`, `log_append ${startMs}–${startMs + 10}`]);
});

it('only the latest steps are kept', () => {
  const steps = new WriteSteps(new VirtualClock());
  for (let index = 1; index <= 10_000; index++) steps.begin(logAppend, {}, index, index);
  expect(steps.of(1)).toEqual([]);
  expect(steps.of(10_000)).toHaveLength(1);
});
