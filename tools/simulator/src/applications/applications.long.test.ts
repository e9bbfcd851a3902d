import { hostRuntime } from '@quorate/client-core';
import { afterEach, expect, it, vi } from 'vitest';
import { simulate } from '../run/simulate.ts';

const settings = { workload: 'sdk' } as const;
const seeds = Array.from({ length: process.env.QUORATE_CASES === 'many' ? 40 : 4 }, (_, index) => index + 1);

afterEach(() => vi.restoreAllMocks());

it.for(seeds)("the client keeps its promises, without the machine's clock or randomness: seed %i", async (seed) => {
  const { clock, random } = hostRuntime;
  const spies = [vi.spyOn(clock, 'setTimer'), vi.spyOn(clock, 'monotonicMs'), vi.spyOn(random, 'below')];
  const { violation, revisions } = await simulate({ seed, settings });
  expect(violation).toBeUndefined();
  expect(revisions).toBeGreaterThan(50);
  for (const spy of spies) expect(spy).not.toHaveBeenCalled();
});

it('a seed gives the same run twice', async () => {
  const run = async () => {
    const lines: string[] = [];
    await simulate({ seed: 5, settings: { ...settings, faultsMs: 5_000 }, trace: (line) => lines.push(line) });
    return lines;
  };
  const [first, second] = [await run(), await run()];
  expect(second.find((line, index) => line !== first[index])).toBeUndefined();
  expect(second).toHaveLength(first.length);
});
