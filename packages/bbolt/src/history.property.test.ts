import { turnKnobs } from '@quorate/ports';
import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ReadTransaction } from './api/transaction.ts';
import { Database } from './database.ts';
import { drawShape, mutate } from './testdata/history.ts';
import { ModelBucket, requireSame } from './testdata/model.ts';
import { problemsOf } from './testdata/problems-of.ts';

// So that transactions have full leaves both with and without a place in the file, and often begin a new leaf.
beforeEach(() => turnKnobs((name, small) => (['unplacedPages', 'closedLeafSpan'].includes(name) ? small : undefined)));
afterEach(() => turnKnobs());

const histories = process.env.QUORATE_CASES === 'many' ? 1000 : 40;
const seed = Number(process.env.QUORATE_SEED || 1);
const path = 'data/db';

interface Held {
  readonly reader: ReadTransaction;
  readonly model: ModelBucket;
}

/**
 * Runs transactions on a file with a tiny cache. Some readers stay open across transactions, and the file is reopened
 * now and then.
 */
async function runHistory(random: SeededRandom, deletesMany?: boolean): Promise<void> {
  const disk = new SimulatedDisk();
  disk.place('data/other', new Uint8Array(0));
  const shape = drawShape(random, deletesMany);
  const options = { disk, path, pageSize: [1024, 4096][random.below(2)] as number, cacheBytes: 64 * 1024 };
  let db = await Database.open(options);
  let model = new ModelBucket();
  let held: Held[] = [];
  const transactions = 1 + random.below(9);
  for (let index = 0; index < transactions; index++) {
    const changed = model.clone();
    const tx = db.beginWrite();
    mutate(tx, changed, 1 + random.below(300), shape, random);
    if (random.below(4) === 0) {
      requireSame(tx, changed);
      mutate(tx, changed, 1 + random.below(100), shape, random);
    }
    if (random.below(8) === 0) {
      tx.rollback();
    } else {
      const durable = tx.commit();
      model = changed;
      await (random.below(2) === 0 ? durable : db.commitCapacity());
    }
    if (random.below(3) === 0) {
      held.push({ reader: db.beginRead(), model });
    }
    if (random.below(4) === 0 && held.length > 0) {
      const [chosen] = held.splice(random.below(held.length), 1) as [Held];
      requireSame(chosen.reader, chosen.model);
      chosen.reader.close();
    }
    if (random.below(5) === 0) {
      for (const { reader, model: seen } of held.splice(0)) {
        requireSame(reader, seen);
        reader.close();
      }
      held = [];
      await db.close();
      db = await Database.open(options);
    }
  }
  for (const { reader, model: seen } of held) {
    requireSame(reader, seen);
  }
  using latest = db.beginRead();
  requireSame(latest, model);
  expect(await problemsOf(db)).toEqual([]);
}

it('a bucket whose root page becomes a child of the old root is written', async () => {
  await runHistory(new SeededRandom(1767504508), false);
});

it(`${histories} random histories agree with a sorted map and leave no page astray (seed ${seed})`, async () => {
  for (let index = 0; index < histories; index++) {
    const random = new SeededRandom(seed + index);
    try {
      await runHistory(random);
    } catch (cause) {
      throw new Error(`history with QUORATE_SEED=${seed + index}`, { cause });
    }
  }
});
