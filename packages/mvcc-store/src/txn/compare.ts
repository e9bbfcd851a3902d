import { type Compare, CompareResult, CompareTarget, emptyBytes, KeyValue } from '@quorate/protocol';
import type { Slices } from '@quorate/scheduler';
import { readVersion } from '../range/range-scan.ts';
import type { StoreState } from '../state/store-state.ts';
import type { WorkSlice } from '../state/work-slice.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';

/** Stands in for a missing key in comparisons. */
const missing: KeyValue = KeyValue.create();

/** Whether a comparison holds for every key in its range. An empty range counts as a missing key. */
export function* rangeHolds(state: StoreState, compare: Compare, revision: number, slice: WorkSlice): Slices<boolean> {
  const { key, rangeEnd, target } = compare;
  const readsValues = target === CompareTarget.Value || target === CompareTarget.Lease;
  let isEmpty = true;
  let allHeld = true;
  yield* slice.visit({ start: key, end: rangeEndOf(key, rangeEnd), revision }, readsValues, (entry) => {
    isEmpty = false;
    allHeld = keyHolds(state, compare, entry, revision, slice);
    return allHeld;
  });
  return isEmpty ? missingHolds(compare) : allHeld;
}

/** A missing value matches no comparison, not even "not equal". */
function missingHolds(compare: Compare): boolean {
  return compare.target !== CompareTarget.Value && resultHolds(compare, orderOf(compare, missing));
}

/** Compares the key of an entry, which may be 0. The index has all about a latest version but its value and lease. */
export function keyHolds(
  state: StoreState,
  compare: Compare,
  entry: number,
  revision: number,
  slice?: WorkSlice,
): boolean {
  const { entries } = state.index;
  if (entry !== 0 && entries.main(entry) <= revision && !entries.isDeleted(entry)) {
    switch (compare.target) {
      case CompareTarget.Version:
        return resultHolds(compare, entries.version(entry) - wantedNumber(compare, 'version'));
      case CompareTarget.Create:
        return resultHolds(compare, entries.created(entry) - wantedNumber(compare, 'createRevision'));
      case CompareTarget.Mod:
        return resultHolds(compare, entries.main(entry) - wantedNumber(compare, 'modRevision'));
    }
  }
  const kv = entry === 0 ? undefined : readVersion(state, entry, revision, true);
  if (kv === undefined) return missingHolds(compare);
  slice?.spend(1, kv.length);
  return resultHolds(compare, orderOf(compare, KeyValue.decode(kv)));
}

/** Negative, zero or positive if the key's value is less than, equal to or greater than the one in the request. */
function orderOf(compare: Compare, kv: KeyValue): number {
  const union = compare.targetUnion;
  switch (compare.target) {
    case CompareTarget.Version:
      return kv.version - wantedNumber(compare, 'version');
    case CompareTarget.Create:
      return kv.createRevision - wantedNumber(compare, 'createRevision');
    case CompareTarget.Mod:
      return kv.modRevision - wantedNumber(compare, 'modRevision');
    case CompareTarget.Value:
      return Buffer.compare(kv.value, union?.case === 'value' ? union.value : emptyBytes);
    case CompareTarget.Lease: {
      const lease = union?.case === 'lease' ? union.value : 0n;
      return kv.lease < lease ? -1 : kv.lease > lease ? 1 : 0;
    }
    default:
      return 0;
  }
}

/** As in etcd, the number counts as zero if the request gives one for a different target. */
function wantedNumber({ targetUnion }: Compare, kind: 'version' | 'createRevision' | 'modRevision'): number {
  return targetUnion?.case === kind ? targetUnion.value : 0;
}

/** As in etcd, a comparison with an unknown operator always holds. */
function resultHolds({ result }: Compare, order: number): boolean {
  switch (result) {
    case CompareResult.Equal:
      return order === 0;
    case CompareResult.Greater:
      return order > 0;
    case CompareResult.Less:
      return order < 0;
    case CompareResult.NotEqual:
      return order !== 0;
    default:
      return true;
  }
}
