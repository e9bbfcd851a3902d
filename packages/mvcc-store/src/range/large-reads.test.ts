import { VirtualClock } from '@quorate/ports/simulated';
import { type RangeRequest, SortOrder, SortTarget, type TxnRequest } from '@quorate/protocol';
import { beforeAll, expect, it } from 'vitest';
import { encodeRangeResponse, encodeTxnResponse, rangeResponseParts } from '../result/encode-response.ts';
import { compare, put, range, remove, txn } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';

const keys = 25_000;
const everything = range('key', 'kez');
const byValue = { ...everything, sortTarget: SortTarget.Value, sortOrder: SortOrder.Descend, limit: 1 };

let opened: TestStore;
beforeAll(async () => {
  opened = await openTestStore();
  for (let i = 0; i < keys; i++) opened.store.put(put(`key${i}`, valueAt(i)));
});

function valueAt(i: number): string {
  return `same beginning ${(i * 7_919) % keys}`;
}

/** How many turns of the event loop pass until a promise is settled. */
async function turnsOf(promise: Promise<unknown>): Promise<number> {
  let turns = 0;
  let isSettled = false;
  const count = () => {
    turns++;
    if (!isSettled) opened.clock.nextTurn(count);
  };
  opened.clock.nextTurn(count);
  await settle(
    opened.clock,
    promise.finally(() => {
      isSettled = true;
    }),
  );
  return turns;
}

it('a large range is sorted over many turns', async () => {
  const plain = await turnsOf(Promise.resolve(opened.store.rangeSliced(everything)));
  const sorted = opened.store.rangeSliced(byValue);
  expect(await turnsOf(Promise.resolve(sorted))).toBeGreaterThan(2 * plain);
  expect(Buffer.from((await sorted).kvs[0] ?? []).toString()).toContain(`same beginning ${9_999}`);
});

it('a large range is encoded while it is read, and gives the same answer', async () => {
  const { store, clock } = opened;
  const header = { clusterId: 1n, memberId: 2n, raftTerm: 3 };
  const limited = [124, 125, 126, 9_000, keys].map((limit) => ({ ...everything, limit }));
  const requests = [everything, { ...everything, keysOnly: true }, ...limited, byValue];
  for (const request of requests) {
    const plain = await settle(clock, Promise.resolve(store.rangeSliced(request)));
    const encoded = await settle(clock, Promise.resolve(store.rangeSliced(request, { packs: true })));
    expect(encoded.kvs.length).toBeLessThanOrEqual(250);
    const response = Buffer.concat(rangeResponseParts(header, encoded));
    expect(response.equals(encodeRangeResponse(header, plain))).toBe(true);
  }
});

it.each([SortTarget.Mod, SortTarget.Value])('so are keys without values that are sorted by %i', async (sortTarget) => {
  const { store, clock } = opened;
  const header = { clusterId: 1n, memberId: 2n, raftTerm: 3 };
  const request = { ...everything, keysOnly: true, sortTarget, sortOrder: SortOrder.Descend, limit: 2_010 };
  const encoded = await settle(clock, Promise.resolve(store.rangeSliced(request, { packs: true })));
  expect(encoded.kvs).toHaveLength(10);
  const response = Buffer.concat(rangeResponseParts(header, encoded));
  expect(response.equals(encodeRangeResponse(header, store.range(request)))).toBe(true);
  expect(response.includes('same beginning')).toBe(false);
});

it('a sort is charged for each key, however short', async () => {
  const { store, clock } = opened;
  const { clients } = store.sharing;
  const { bytesMax } = clients;
  // Enough for the keys and their revisions alone.
  clients.bytesMax = 80 * keys;
  const sorted = Promise.resolve(store.rangeSliced({ ...everything, keysOnly: true, sortTarget: SortTarget.Mod }));
  await expect(settle(clock, sorted).finally(() => (clients.bytesMax = bytesMax))).rejects.toMatchObject({
    code: 'answer-beyond-memory',
  });
});

it('the ranges of a txn are encoded while they are read', async () => {
  const { store, clock } = opened;
  const header = { clusterId: 1n, memberId: 2n, raftTerm: 3 };
  const request = txn([], [everything, range('key1'), { ...everything, limit: 9_000 }]);
  const plain = await settle(clock, Promise.resolve(store.readTxnSliced(request)));
  const encoded = await settle(clock, Promise.resolve(store.readTxnSliced(request, { packs: true })));
  expect(encoded.responses[0]?.value).toHaveProperty('packed');
  expect(Buffer.compare(encodeTxnResponse(header, encoded), encodeTxnResponse(header, plain))).toBe(0);
});

it('many reads at once make a turn no longer, and a small one does not wait for them', async () => {
  const { store } = opened;
  const one = await turnsOf(Promise.resolve(store.rangeSliced(everything)));
  const finished: string[] = [];
  const reads = Array.from({ length: 30 }, async () => {
    await store.rangeSliced(everything);
    finished.push('large');
  });
  const small = Promise.resolve(store.rangeSliced(range('key1', 'key10'))).then(() => finished.push('small'));
  expect(await turnsOf(Promise.all([...reads, small]))).toBeGreaterThan(10 * one);
  expect(finished[0]).toBe('small');
});

it('a turn finishes no more than one large read, because its answer is encoded in that turn', async () => {
  const { store, clock } = opened;
  const finishedIn: number[] = [];
  let turn = 0;
  const count = () => {
    turn++;
    if (finishedIn.length < 8) clock.nextTurn(count);
  };
  count();
  const reads = Array.from({ length: 8 }, async () => {
    await store.rangeSliced(everything);
    finishedIn.push(turn);
  });
  await settle(clock, Promise.all(reads));
  expect(new Set(finishedIn).size).toBe(8);
});

it('a txn that only reads does so over many turns, at one revision', async () => {
  const { store } = opened;
  const { revision } = store;
  const reading = store.readTxnSliced(txn([], [everything, byValue, range('key7')]));
  expect(reading).toBeInstanceOf(Promise);
  written(store.deleteRangeSliced(remove('key7')));
  const { responses } = await settle(opened.clock, Promise.resolve(reading));
  expect(responses.map(({ value }) => value)).toMatchObject([
    { count: keys, revision },
    { count: keys, revision },
    { count: 1, revision },
  ]);
  store.put(put('key7', 'back'));
});

/** Everything seems to take some milliseconds. */
class FastClock extends VirtualClock {
  #looks = 0;

  override monotonicMs(): number {
    return super.monotonicMs() + 5 * this.#looks++;
  }
}

/** Lets the promises of this turn of the event loop run. */
async function endOfTurn(): Promise<void> {
  for (let i = 0; i < 20; i++) await Promise.resolve();
}

it('many counts at a past revision take turns', async () => {
  const { store, clock } = opened;
  const { revision } = store;
  // Enough to change every part of the index.
  for (let i = 0; i < keys; i += 10) store.put(put(`key${i}`, valueAt(i)));
  const counted: number[] = [];
  const counts = Array.from({ length: 30 }, async (_, index) => {
    const limits = index % 2 === 0 ? { countOnly: true } : { limit: 1 };
    counted.push((await store.rangeSliced({ ...everything, ...limits, revision })).count);
  });
  await endOfTurn();
  expect(counted.length).toBeLessThan(5);
  written(store.deleteRangeSliced(remove('key7')));
  await settle(clock, Promise.all(counts));
  expect(counted).toEqual(Array(30).fill(keys));
  store.put(put('key7', valueAt(7)));
});

it('txns that compare many keys take turns', async () => {
  const { store, clock } = await openTestStore({ clock: new FastClock() });
  const expensive = txn(Array(10).fill(compare('key', 'version', '>', 0, 'kez')), [range('key7')]);
  let finished = 0;
  const reads = Array.from({ length: 20 }, async () => {
    await store.readTxnSliced(expensive);
    finished++;
  });
  await endOfTurn();
  expect(finished).toBeLessThan(3);
  await settle(clock, Promise.all(reads));
});

function check({ store, clock }: TestStore, value: TxnRequest): Promise<number> {
  return settle(clock, (async () => store.checkWrite({ case: 'requestTxn', value }))());
}

it('a txn that writes may read much, but not everything again and again', async () => {
  const tooMany = expect.objectContaining({ code: 'too-many-operations' });
  const write = put('written');
  await check(opened, txn([], [write, everything, everything]));
  await check(
    opened,
    txn([], [write, ...Array.from({ length: 100 }, () => ({ ...everything, limit: 10 }))].slice(0, 50)),
  );
  // As much as one sorted read of 75,000 keys.
  await check(opened, txn([], [write, byValue, byValue, byValue]));
  await expect(check(opened, txn([], [write, ...Array(4).fill(byValue)]))).rejects.toEqual(tooMany);
  await expect(check(opened, txn([], [write], Array(20).fill(everything)))).rejects.toEqual(tooMany);
  await expect(check(opened, txn([], [txn([], Array(20).fill(everything))]))).rejects.toEqual(tooMany);
  await expect(check(opened, txn([], Array(500).fill(remove('key', 'kez'))))).rejects.toEqual(tooMany);
});

it('a txn that writes may not read large values again and again', async () => {
  const tooMany = expect.objectContaining({ code: 'too-many-operations' });
  const write = put('written');
  const large = range('large', 'largf');
  const checkAt = async (test: TestStore, revision: number) => {
    const at = (read: RangeRequest, times: number) => txn([], [write, ...Array(times).fill({ ...read, revision })]);
    await check(test, at(large, 9));
    await expect(check(test, at(large, 20))).rejects.toEqual(tooMany);
    await expect(check(test, at(range('large1'), 250))).rejects.toEqual(tooMany);
  };
  const first = await openTestStore();
  for (let i = 0; i < 20; i++) first.store.put(put(`large${i}`, 'x'.repeat(1_000_000)));
  await checkAt(first, 0);
  const reopened = await first.reopen();
  await checkAt(reopened, 0);
  const { store } = reopened;
  const { revision } = store;
  for (let i = 0; i < 20; i++) store.put(put(`large${i}`, 'small'));
  await check(reopened, txn([], [write, ...Array(20).fill(large)]));
  await checkAt(reopened, revision);
});

it('a large read ends when nobody waits for it any more', async () => {
  let isAbandoned = false;
  const reading = expect(
    opened.store.rangeSliced(everything, { isAbandoned: () => isAbandoned }),
  ).rejects.toMatchObject({
    code: 'closed',
  });
  isAbandoned = true;
  await opened.clock.advance(0);
  await reading;
});

it('large reads do not delay the end of the store', async () => {
  const reading = expect(opened.store.rangeSliced(everything)).rejects.toMatchObject({ code: 'closed' });
  await settle(opened.clock, opened.store.close());
  await reading;
});
