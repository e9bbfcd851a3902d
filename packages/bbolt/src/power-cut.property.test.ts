import { turnKnobs } from '@quorate/ports';
import { type Fault, SeededRandom, SimulatedDisk, type Survival } from '@quorate/ports/simulated';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Database } from './database.ts';
import { DatabaseError } from './database-error.ts';
import { HastyClock } from './testdata/hasty-clock.ts';
import { type HistoryShape, mutate } from './testdata/history.ts';
import { compareBucket, ModelBucket, toKey, toText } from './testdata/model.ts';
import { problemsOf } from './testdata/problems-of.ts';

// So that transactions have full leaves both with and without a place in the file.
beforeEach(() => turnKnobs((name) => (name === 'unplacedPages' ? 1 : undefined)));
afterEach(() => turnKnobs());

const path = 'member/snap/db';
const seed = Number(process.env.QUORATE_SEED || 1);

/** Every committed state, in order, and the index of the last one acknowledged as durable. */
interface Progress {
  readonly models: ModelBucket[];
  acknowledged: number;
}

type Workload = (disk: SimulatedDisk, progress: Progress) => Promise<void>;

const openOptions = (disk: SimulatedDisk) => ({ disk, path, pageSize: 1024, cacheBytes: 8 * 1024 });

const shape: HistoryShape = {
  keySpace: 60,
  valueBytesMax: 700,
  deleteShare: 30,
  bucketShare: 5,
  increasing: false,
  nextIncreasing: 0,
};

/** Makes random changes in a transaction, and returns a function that starts the commit. */
function makeChanges(db: Database, progress: Progress, random: SeededRandom): () => Promise<void> {
  const changed = (progress.models.at(-1) as ModelBucket).clone();
  const tx = db.beginWrite();
  mutate(tx, changed, 12, shape, random);
  const mark = toKey(String(progress.models.length));
  tx.createBucketIfMissing('mark').put(toKey('mark'), mark);
  const inModel = new ModelBucket();
  inModel.entries.set('mark', mark);
  changed.entries.set('mark', inModel);
  return () => {
    const index = progress.models.push(changed) - 1;
    const durable = tx.commit().then(() => {
      progress.acknowledged = Math.max(progress.acknowledged, index);
    });
    durable.catch(() => undefined);
    return durable;
  };
}

function commitChanges(db: Database, progress: Progress, random: SeededRandom): Promise<void> {
  return makeChanges(db, progress, random)();
}

/** Overlapping commits, with a reader open across some of them, values that need overflow pages, and one reopening. */
async function overlappingCommits(disk: SimulatedDisk, progress: Progress): Promise<void> {
  const random = new SeededRandom(seed);
  for (let life = 0; life < 2; life++) {
    const db = await Database.open(openOptions(disk));
    for (let index = 0; index < 5; index++) {
      const reader = index === 1 ? db.beginRead() : undefined;
      const durable = commitChanges(db, progress, random);
      if (index % 2 === 1) {
        await durable;
      }
      reader?.close();
    }
    await db.flushed();
    await db.close();
  }
}

/** How many turns it takes to defragment this little data, up to the wait for the open write transaction. */
const turnsToCatchUp = 150;

/** Commits before, during and after a defragmentation, and in every turn while the new file replaces the old one. */
async function defragmentation(disk: SimulatedDisk, progress: Progress): Promise<void> {
  const random = new SeededRandom(seed);
  const turn = () => new Promise((resolve) => setImmediate(resolve));
  const db = await Database.open({ disk, path, pageSize: 1024 });
  await commitChanges(db, progress, random);
  await commitChanges(db, progress, random);
  const done = db.defragment({ clock: new HastyClock(), tempPath: `${path}.tmp` });
  done.catch(() => undefined);
  await turn();
  await commitChanges(db, progress, random);
  const commit = makeChanges(db, progress, random);
  for (let index = 0; index < turnsToCatchUp; index++) {
    await turn();
  }
  void commit();
  for (let index = 0; index < 4; index++) {
    void commitChanges(db, progress, random);
    await turn();
  }
  await done;
  await commitChanges(db, progress, random);
  await db.close();
}

function newProgress(): Progress {
  return { models: [new ModelBucket()], acknowledged: 0 };
}

/** During the defragmentation each disk operation takes a turn, so that commits can happen between any two of them. */
function newDisk(workload?: Workload): SimulatedDisk {
  const disk = new SimulatedDisk(workload === defragmentation ? { clock: new HastyClock() } : {});
  disk.place('member/snap/other', new Uint8Array(0));
  return disk;
}

/**
 * Opens what a crash left behind. It must match exactly one commit, no older than the last acknowledged one, and must
 * still accept writes.
 */
async function verifySurvivor(disk: SimulatedDisk, progress: Progress): Promise<void> {
  let db = await Database.open(openOptions(disk));
  const model = progress.models
    .slice(progress.acknowledged)
    .find((candidate, index, all) => isContent(db, candidate, index === all.length - 1));
  expect(await problemsOf(db)).toEqual([]);
  const after = (model as ModelBucket).clone();
  const tx = db.beginWrite();
  mutate(tx, after, 20, { ...shapeAfter, nextIncreasing: 0 }, new SeededRandom(seed + 1));
  await tx.commit();
  await db.close();
  db = await Database.open(openOptions(disk));
  requireContent(db, after);
  await db.close();
}

/** For the last candidate, throws an error that shows the difference. */
function isContent(db: Database, model: ModelBucket, isLast: boolean): boolean {
  try {
    requireContent(db, model);
    return true;
  } catch (error) {
    if (isLast) {
      throw error;
    }
    return false;
  }
}

const shapeAfter = { keySpace: 60, valueBytesMax: 700, deleteShare: 0, bucketShare: 0, increasing: false };

function requireContent(db: Database, model: ModelBucket): void {
  using reader = db.beginRead();
  expect(reader.bucketNames().map(toText)).toEqual(model.sortedKeys());
  for (const [name, bucket] of model.entries) {
    compareBucket(reader.bucket(toKey(name)), bucket as ModelBucket, name);
  }
}

async function countOperations(workload: Workload): Promise<number> {
  const disk = newDisk(workload);
  const progress = newProgress();
  await workload(disk, progress);
  expect(progress.acknowledged).toBe(progress.models.length - 1);
  return disk.operationCount;
}

async function failAt(
  workload: Workload,
  operation: number,
  fault: Fault,
  survival: Survival,
  random: SeededRandom,
): Promise<void> {
  const disk = newDisk(workload);
  const progress = newProgress();
  disk.faults = ({ number }) => (number === operation ? fault : undefined);
  await workload(disk, progress).catch((error: unknown) => {
    if (!(error instanceof Error) || error.message.includes('invariant')) {
      throw error;
    }
  });
  disk.crash(survival, random);
  await verifySurvivor(disk, progress);
}

const faults: readonly Fault[] = [
  { kind: 'fail', code: 'io' },
  { kind: 'fail', code: 'no-space' },
  { kind: 'short-write', bytes: 700, code: 'no-space' },
  { kind: 'power-cut-before' },
  { kind: 'power-cut-after' },
];
const survivals: readonly Survival[] = ['none', 'all', 'some'];

/** By default, only one in this many operations fails, beginning at a random one. */
const stride = process.env.QUORATE_CASES === 'many' ? 1 : 12;

async function failEverywhere(workload: Workload, fault: Fault): Promise<void> {
  const operations = await countOperations(workload);
  expect(operations).toBeGreaterThan(40);
  for (let operation = 1 + (seed % stride); operation <= operations; operation += stride) {
    for (const [index, survival] of survivals.entries()) {
      try {
        await failAt(workload, operation, fault, survival, new SeededRandom(seed + operation * 10 + index));
      } catch (cause) {
        throw new Error(`operation ${operation}, ${survival} survives, QUORATE_SEED=${seed}`, { cause });
      }
    }
  }
}

for (const fault of faults) {
  const name = fault.kind === 'fail' ? `${fault.kind} (${fault.code})` : fault.kind;
  it(`after a ${name} at any disk operation and a crash, all acknowledged data is there (seed ${seed})`, async () => {
    await failEverywhere(overlappingCommits, fault);
  });
  it(`the same during a defragmentation: ${name} (seed ${seed})`, async () => {
    await failEverywhere(defragmentation, fault);
  });
}

it('after a failed sync, all operations fail until the file is reopened', async () => {
  const disk = newDisk();
  const db = await Database.open(openOptions(disk));
  disk.faults = ({ kind }) => (kind === 'sync' ? { kind: 'fail', code: 'io' } : undefined);
  const reader = db.beginRead();
  const first = db.beginWrite();
  first.createBucketIfMissing('b');
  const durable = first.commit();
  const second = db.beginWrite();
  second.createBucketIfMissing('c');
  await expect(durable).rejects.toThrow(DatabaseError);
  const failed = expect.objectContaining({ code: 'write-failed' });
  await expect(second.commit()).rejects.toEqual(failed);
  second.rollback();
  expect(() => db.beginWrite()).toThrow(failed);
  expect(() => db.beginRead()).toThrow(failed);
  await expect(db.flushed()).rejects.toEqual(failed);
  reader.close();
  await expect(db.close()).rejects.toEqual(failed);
  expect(disk.openFiles).toBe(0);
});
