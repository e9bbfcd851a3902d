import { createHash } from 'node:crypto';
import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { emptyBytes, KeyValue, LeaseRecord, type SnapshotResponse } from '@quorate/protocol';
import { isTombstoneKey } from '@quorate/protocol/conventions';
import { isSameVersion, show } from '../model/compare-response.ts';
import { textOf } from '../model/key-model.ts';
import type { StateModel } from '../model/state-model.ts';
import { Violation } from './violation.ts';

/**
 * Checks what a client gets from the call Snapshot: a whole database with its hash, in the state of one entry, and not
 * older than the member was when the call arrived. Throws a Violation.
 */
export async function checkSavedSnapshot(
  who: string,
  messages: readonly SnapshotResponse[],
  model: StateModel,
  indexMin: number,
): Promise<void> {
  const require = (holds: boolean, detail: string) => {
    if (!holds) throw new Violation('a saved snapshot is a state of the cluster', `that of ${who} ${detail}`);
  };
  const blobs = messages.slice(0, -1);
  const file = Buffer.concat(blobs.map(({ blob }) => blob));
  const hash = createHash('sha256').update(file).digest();
  require(hash.equals(messages.at(-1)?.blob ?? emptyBytes), 'has another hash');
  let left = file.length;
  for (const { blob, remainingBytes } of blobs) {
    left -= blob.length;
    require(remainingBytes === left, `says that ${remainingBytes} bytes remain, not ${left}`);
  }
  const { index, live, leases } = await read(file);
  // A database need not record entries that have changed nothing.
  const [state, oldest] = [model.at(index), model.at(indexMin)];
  require(state.revision >= oldest.revision, `is at entry ${index}, before ${indexMin}`);
  for (const [key, kv] of live) require(isSameVersion(kv, model.keys.at(key, state.revision)), `has ${show(kv)}`);
  require(live.size === model.keys.countAt(state.revision), `lacks keys at entry ${index}`);
  require(show(leases.sort()) === show([...state.leases.keys()].sort()), `has other leases at entry ${index}`);
}

async function read(file: Uint8Array) {
  const disk = new SimulatedDisk();
  disk.place('/db', file);
  const database = await Database.open({ disk, path: '/db', readOnly: true });
  using transaction = database.beginRead();
  const live = new Map<string, KeyValue>();
  const leases: bigint[] = [];
  transaction.bucket('key')?.forEach((record, value = emptyBytes) => {
    const kv = KeyValue.decode(Uint8Array.from(value));
    if (isTombstoneKey(record)) live.delete(textOf(kv.key));
    else if (value.length > 0) live.set(textOf(kv.key), kv);
  });
  transaction.bucket('lease')?.forEach((_key, value = emptyBytes) => void leases.push(LeaseRecord.decode(value).id));
  const index = transaction.get('meta', Buffer.from('consistent_index')) ?? new Uint8Array(8);
  return { index: Number(Buffer.from(index).readBigUInt64BE()), live, leases };
}
