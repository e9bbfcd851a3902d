import { Database } from '@quorate/bbolt';
import type { Failpoints } from '@quorate/ports';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Backend, type BackendOptions, bucketNames } from './backend.ts';

const key = Buffer.from('key');
const bytes = (text: string) => Buffer.from(text);

function open(options: Partial<BackendOptions> = {}) {
  const clock = new VirtualClock();
  const database = options.database ?? Database.inMemory();
  const failures: unknown[] = [];
  const backend = new Backend({ database, clock, onFailure: (error) => failures.push(error), ...options });
  /** The value that a new reader sees. */
  const committed = () => {
    using transaction = database.beginRead();
    const value = transaction.get('meta', key);
    return value && Buffer.from(value).toString();
  };
  return { backend, clock, database, failures, committed };
}

it('all of etcd’s buckets are there', async () => {
  const { backend, database } = open();
  await backend.forceCommit();
  using transaction = database.beginRead();
  expect(transaction.bucketNames().map((name) => Buffer.from(name).toString())).toEqual([...bucketNames]);
});

it('a change is visible immediately, and committed after 100 ms', async () => {
  const { backend, clock, committed } = open();
  await clock.advance(1_000);
  backend.put('meta', key, bytes('new'));
  expect(backend.get('meta', key)).toEqual(bytes('new'));
  await clock.advance(99);
  expect(committed()).toBeUndefined();
  await clock.advance(1);
  expect(committed()).toBe('new');
});

it('many changes are committed in the next turn, never in the middle of one', async () => {
  const { backend, clock, committed } = open({ batchOperationsMax: 100 });
  await clock.advance(1_000);
  for (let i = 0; i < 250; i++) backend.put('meta', key, bytes(`${i}`));
  expect(backend.pendingOperations).toBe(250);
  expect(committed()).toBeUndefined();
  await clock.runTurns();
  expect(committed()).toBe('249');
  expect(backend.pendingOperations).toBe(0);
});

it('a change that takes several turns never waits for room, because the next commit waits for it', () => {
  const { backend } = open({ batchOperationsMax: 1 });
  const complete = backend.beginChange();
  for (let i = 0; i < 20; i++) backend.put('meta', key, bytes(`${i}`));
  expect(backend.room()).toBeUndefined();
  complete();
  expect(backend.room()).toBeInstanceOf(Promise);
});

it('so are many bytes', async () => {
  const { backend, clock, committed } = open();
  await clock.advance(1_000);
  for (let i = 0; i < 5; i++) backend.put('meta', key, Buffer.alloc(2 ** 20, 'x'));
  await clock.runTurns();
  expect(committed()).toHaveLength(2 ** 20);
});

it('no timer runs without writes', async () => {
  const { clock, database } = open();
  await clock.advance(1_000);
  const { transactionId } = database;
  expect(clock.busy).toBe(false);
  await clock.advance(10_000);
  expect(database.transactionId).toBe(transactionId);
});

it('data added before a commit is in the same transaction', async () => {
  let appliedIndex = 0;
  const { backend, clock, committed } = open({
    preCommit: (backend) => backend.put('meta', Buffer.from('consistent_index'), bytes(`${appliedIndex}`)),
  });
  appliedIndex = 17;
  backend.put('meta', key, bytes('x'));
  await clock.advance(100);
  expect(committed()).toBe('x');
  const index = backend.get('meta', Buffer.from('consistent_index'));
  expect(index && Buffer.from(index).toString()).toBe('17');
  expect(backend.pendingOperations).toBe(0);
});

it('deleting a missing key changes nothing', async () => {
  const { backend, clock } = open();
  await clock.advance(1_000);
  expect(backend.delete('meta', key)).toBe(false);
  expect(backend.pendingOperations).toBe(0);
  backend.put('meta', key, bytes('x'));
  expect(backend.delete('meta', key)).toBe(true);
  expect(backend.get('meta', key)).toBeUndefined();
});

it('a forced commit is durable when it says so', async () => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/data');
  await disk.syncDirectory('/');
  const database = await Database.open({ disk, path: '/data/db' });
  const { backend } = open({ database });
  backend.put('meta', key, bytes('durable'));
  await backend.forceCommit();
  backend.put('meta', key, bytes('lost'));
  disk.crash('none');
  const again = await Database.open({ disk, path: '/data/db' });
  using transaction = again.beginRead();
  expect(transaction.get('meta', key)).toEqual(new Uint8Array(bytes('durable')));
});

it('if the disk is slow, changes accumulate until it catches up', async () => {
  const clock = new VirtualClock();
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/data');
  const database = await Database.open({ disk, path: '/data/db' });
  const backend = new Backend({ database, clock, onFailure: () => {}, batchOperationsMax: 10 });
  const turns = [];
  for (let i = 0; i < 400; i++) {
    backend.put('meta', key, bytes(`${i}`));
    if (i % 10 === 9) turns.push(clock.runTurns());
  }
  await Promise.all(turns);
  expect(database.commitsInFlight).toBeLessThanOrEqual(Database.commitsInFlightMax);
  await clock.advance(1_000);
  await backend.forceCommit();
  expect(backend.pendingOperations).toBe(0);
  using transaction = database.beginRead();
  expect(Buffer.from(transaction.get('meta', key) ?? []).toString()).toBe('399');
});

/** A backend that has made its first commit, and whose disk fails every sync from now on. */
async function openOnFailingDisk() {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/data');
  const opened = open({ database: await Database.open({ disk, path: '/data/db' }) });
  await opened.clock.advance(200);
  disk.faults = ({ kind }) => (kind === 'sync' ? { kind: 'fail', code: 'io' } : undefined);
  return opened;
}

it('a disk that fails is reported', async () => {
  const { backend, failures, clock } = await openOnFailingDisk();
  backend.put('meta', key, bytes('x'));
  await clock.advance(200);
  expect(failures.length).toBeGreaterThan(0);
});

it('commits after a failed one fail too, without unhandled rejections', async () => {
  const { backend, clock } = await openOnFailingDisk();
  const unheard: unknown[] = [];
  const hear = (error: unknown) => unheard.push(error);
  process.on('unhandledRejection', hear);
  try {
    for (const value of ['x', 'y']) {
      backend.put('meta', key, bytes(value));
      await clock.advance(200);
    }
    await expect(backend.forceCommit()).rejects.toThrow();
    // Node reports an unhandled rejection only after everything that is ready has run.
    await new Promise((resolve) => setImmediate(resolve));
  } finally {
    process.off('unhandledRejection', hear);
  }
  expect(unheard).toEqual([]);
});

it('closing commits, abandoning does not', async () => {
  const first = open();
  first.backend.put('meta', key, bytes('kept'));
  await first.backend.close();
  expect(first.committed()).toBeDefined();
  const second = open();
  await second.clock.advance(1_000);
  second.backend.put('meta', key, bytes('dropped'));
  second.backend.abandon();
  await second.clock.advance(1_000);
  expect(second.committed()).toBeUndefined();
});

it.each(['is halted', 'fails to commit'])('a backend that %s gives no reader without its last changes', async (how) => {
  const preCommit = () => {
    throw new Error('a page is damaged');
  };
  const { backend } = open({ preCommit });
  backend.put('meta', key, bytes('uncommitted'));
  if (how === 'is halted') backend.halt();
  await expect(backend.beginRead()).rejects.toThrow(how === 'is halted' ? 'its member has failed' : 'damaged');
});

it('failpoints need not know the points that cannot wait', async () => {
  const { backend, committed } = open({ failpoints: { hit: () => undefined, skips: () => false } });
  backend.put('meta', key, bytes('new'));
  await backend.forceCommit();
  expect(committed()).toBeDefined();
});

it('failpoints lie around the pre-commit hook and between two transactions', async () => {
  const steps: string[] = [];
  const failpoints: Failpoints = {
    hit: () => undefined,
    skips: () => false,
    passes: (name) => steps.push(`${name} ${backend.pendingOperations}`),
  };
  const { backend } = open({ failpoints, preCommit: () => steps.push('preCommit') });
  backend.put('meta', key, bytes('new'));
  const changes = backend.pendingOperations;
  await backend.forceCommit();
  expect(steps).toEqual([
    `commitBeforePreCommitHook ${changes}`,
    'preCommit',
    `commitAfterPreCommitHook ${changes}`,
    'beforeStartDBTxn 0',
    'afterStartDBTxn 0',
  ]);
});
