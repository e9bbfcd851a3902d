import { expect, it } from 'vitest';
import { pause } from '../clock.ts';
import { Periodic } from '../periodic.ts';
import { VirtualClock } from './virtual-clock.ts';

it('pauses between the end of a run and the next one', async () => {
  const clock = new VirtualClock();
  const periodic = new Periodic(clock);
  const [quick, slow]: [number[], number[]] = [[], []];
  periodic.every(40, () => quick.push(clock.monotonicMs()));
  periodic.every(10, () => {
    slow.push(clock.monotonicMs());
    return pause(clock, 35);
  });
  await clock.advance(105);
  expect({ quick, slow }).toEqual({ quick: [40, 80], slow: [10, 55, 100] });
});

it('goes on after a failure, and neither reports nor runs anything after it is stopped', async () => {
  const clock = new VirtualClock();
  const periodic = new Periodic(clock);
  const errors: unknown[] = [];
  let runs = 0;
  const fail = () => pause(clock, 5).then(() => Promise.reject(runs));
  periodic.every(
    10,
    () => ++runs && fail(),
    (error) => errors.push(error),
  );
  await clock.advance(42);
  periodic.stop();
  periodic.every(1, () => runs++);
  await clock.advance(100);
  expect({ runs, errors }).toEqual({ runs: 3, errors: [1, 2] });
});
