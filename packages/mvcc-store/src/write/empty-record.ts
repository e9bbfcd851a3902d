import { crc32c } from '@quorate/crc32c';
import { assert } from '@quorate/ports';
import { emptyBytes } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { recordCostBytes } from '../hash/range-hashes.ts';
import type { StoreState } from '../state/store-state.ts';

/**
 * Makes `revision` the current one with a record that has no content, as etcd's restore writes it. A start indexes such
 * a record under the empty key, so it outlasts compactions until there is a later one. It is indexed in the same way
 * here. Otherwise a member that has restarted would keep other records, and have another hash.
 */
export function writeEmptyRecord(state: StoreState, revision: number): void {
  assert(revision > state.revision, 'the revision only rises');
  const { index, backend } = state;
  const recordKey = revisionKey(revision, 0);
  backend.put('key', recordKey, emptyBytes);
  let entry = index.find(emptyBytes);
  if (entry === 0) entry = index.add(emptyBytes, revision, 0, 0, 0);
  else index.write(entry, revision, 0, 0, 0);
  index.entries.setValue(entry, 0, 0);
  index.meters?.addLatest(entry);
  state.complete(revision, 1, crc32c(recordKey), recordCostBytes + recordKey.length);
}
