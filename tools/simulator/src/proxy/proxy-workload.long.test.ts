import { expect, it, vi } from 'vitest';
import { simulate } from '../run/simulate.ts';

const settings = { workload: 'proxy' } as const;
const seeds = Array.from({ length: process.env.QUORATE_CASES === 'many' ? 60 : 5 }, (_, at) => at + 2);

it.for(seeds)('the proxy keeps every promise with seed %i', { timeout: 300_000 }, async (seed) => {
  const { violation, acknowledged } = await simulate({ seed, settings });
  expect(violation).toBeUndefined();
  expect(acknowledged).toBeGreaterThan(20);
});

it('a run with the proxy is the same each time', { timeout: 300_000 }, async () => {
  const run = async () => {
    const lines: string[] = [];
    const { violation } = await simulate({ seed: 1, settings, trace: (line) => lines.push(line) });
    expect(violation).toBeUndefined();
    return lines;
  };
  const [first, second] = [await run(), await run()];
  expect(first.some((line) => line.includes('hears of watch'))).toBe(true);
  expect(second.find((line, at) => line !== first[at])).toBeUndefined();
  expect(second).toHaveLength(first.length);
});

it('a run with the proxy sets no real timer', { timeout: 300_000 }, async () => {
  using setTimeout = vi.spyOn(globalThis, 'setTimeout');
  await simulate({ seed: 1, settings });
  expect(setTimeout).not.toHaveBeenCalled();
});
