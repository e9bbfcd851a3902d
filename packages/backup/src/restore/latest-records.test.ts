import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { LatestRecords } from './latest-records.ts';

it('agrees with a Map while keys come and go, also for keys with the same hash', () => {
  const random = new SeededRandom(1);
  const [table, model, keyOf] = [new LatestRecords(), new Map<string, number>(), new Map<number, string>()];
  // These two have the same CRC-32.
  const names = ['plumless', 'buckeroo', ...Array.from({ length: 3000 }, (_, index) => `key-${index}`)];
  for (let main = 1; main < 30_000; main++) {
    const key = names[random.below(main % 10 === 0 ? 2 : names.length)] as string;
    const record = random.below(3) === 0 ? undefined : { main, sub: 0 };
    keyOf.set(main, key);
    const before = table.replace(Buffer.from(key), record, (id) => keyOf.get(id.main) === key);
    if (before?.main !== model.get(key)) expect(before?.main).toBe(model.get(key));
    if (record === undefined) model.delete(key);
    else model.set(key, main);
  }
  expect(new Set([...table].map(({ main }) => main))).toEqual(new Set(model.values()));
});
