import { type Logger, silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { MetricRegistry } from '../metrics/metric-registry.ts';
import { StartCheck, type StartProblem } from './start-check.ts';

const broken: StartProblem = { check: 'certificates', text: 'the key does not fit' };

function started() {
  const clock = new VirtualClock();
  const world = { problems: [] as StartProblem[], runs: 0, takesMs: 0 };
  const warnings: string[] = [];
  const logger: Logger = {
    ...silentLogger,
    warn: (message, fields) => void warnings.push(`${message}: ${fields?.['what-to-do']}`),
  };
  const rehearse = () => {
    const { problems } = world;
    world.runs++;
    return new Promise<StartProblem[]>((resolve) => clock.setTimer(world.takesMs, () => resolve(problems)));
  };
  const check = new StartCheck(rehearse, clock, logger);
  check.start();
  const ask = async (ageMsMax = 0) => {
    const verdict = check.verdict(ageMsMax);
    await clock.advance(1_500);
    return verdict;
  };
  const isRed = () => new MetricRegistry([check]).text().includes('{check="certificates"} 1');
  return { clock, world, warnings, check, ask, isRed };
}

it('reports a problem that lasts, logs it once, and ends with the next check that passes', async () => {
  const { clock, world, warnings, ask, isRed } = started();
  world.problems = [broken];
  await clock.advance(120_000);
  expect([isRed(), warnings]).toEqual([
    true,
    [expect.stringMatching(/^this member could not start again: Give it a valid/)],
  ]);
  expect(await ask()).toEqual({ problems: [broken], isPending: false });
  world.problems = [];
  expect(await ask()).toEqual({ problems: [], isPending: false });
  expect(isRed()).toBe(false);
});

it('gives no verdict in the middle of a renewal, and raises nothing', async () => {
  const { clock, world, warnings, ask, isRed } = started();
  world.problems = [broken];
  expect(await ask()).toEqual({ problems: [], isPending: true });
  expect(await ask(1_500)).toEqual({ problems: [], isPending: true });
  world.problems = [];
  await clock.advance(3_000);
  expect(await ask(6_000)).toEqual({ problems: [], isPending: false });
  expect([isRed(), warnings]).toEqual([false, []]);
});

it('does not respond with a check that began before the question', async () => {
  const { clock, world, ask } = started();
  world.takesMs = 500;
  await clock.advance(30_100);
  world.problems = [broken];
  expect(await ask()).toMatchObject({ isPending: true });
});

it('checks once for many clients, and not at all after its end', async () => {
  const { clock, world, check } = started();
  const verdicts = Promise.all(Array.from({ length: 100 }, () => check.verdict(0)));
  await clock.advance(1_000);
  await verdicts;
  check.stop();
  await clock.advance(120_000);
  expect(world.runs).toBe(1);
});
