import { Compare, CompareResult, CompareTarget } from '@quorate/protocol';
import { choose, describeValue, invalidArgument } from '../errors/local-errors.ts';
import { type LeaseLike, leaseIdOf } from '../lease/lease.ts';
import { type BytesLike, toBytes } from './bytes.ts';
import { type KeySelector, toKeyRange } from './key-range.ts';

/** The operator of a comparison. */
export type CompareOperator = '=' | '!=' | '<' | '>';

const results: Readonly<Record<CompareOperator, CompareResult>> = {
  '=': CompareResult.Equal,
  '!=': CompareResult.NotEqual,
  '<': CompareResult.Less,
  '>': CompareResult.Greater,
};

/** What callers without TypeScript write for them. */
const synonyms = new Map<string, CompareOperator>([
  ['==', '='],
  ['===', '='],
  ['!==', '!='],
]);

function on(
  selector: KeySelector,
  operator: CompareOperator,
  target: CompareTarget,
  union: Compare['targetUnion'],
): Compare {
  const { key, rangeEnd } = toKeyRange(selector);
  const result = choose('the operator of a comparison', results, synonyms.get(operator) ?? operator);
  // Anything else would be sent as 0.
  const value: unknown = union?.value;
  if (target !== CompareTarget.Value && target !== CompareTarget.Lease && !Number.isSafeInteger(value)) {
    throw invalidArgument(`a version or revision must be a whole number, got ${describeValue(value)}`);
  }
  return Compare.create({ key, rangeEnd, result, target, targetUnion: union });
}

/**
 * Conditions for a transaction. With a range, every key in the range must meet the condition. For a key that does not
 * exist, version, revisions and lease are 0, and a comparison of its value is always false.
 *
 * @example
 * ```ts
 * import { compare, EtcdClient, op, prefix } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const isGreen = compare.value('config/mode', '=', 'green');
 * const isEmpty = compare.missing(prefix('jobs/'));
 * await client.kv.txn().if(isGreen, isEmpty).do(op.put('config/mode', 'blue')).commit();
 * ```
 */
export const compare = {
  /** Compares the key's version: the number of writes since it was created. */
  version: (selector: KeySelector, operator: CompareOperator, version: number): Compare =>
    on(selector, operator, CompareTarget.Version, { case: 'version', value: version }),
  /** Compares the revision at which the key was created. */
  createRevision: (selector: KeySelector, operator: CompareOperator, revision: number): Compare =>
    on(selector, operator, CompareTarget.Create, { case: 'createRevision', value: revision }),
  /** Compares the revision of the key's last write. */
  modRevision: (selector: KeySelector, operator: CompareOperator, revision: number): Compare =>
    on(selector, operator, CompareTarget.Mod, { case: 'modRevision', value: revision }),
  /** Compares the value, byte by byte. */
  value: (selector: KeySelector, operator: CompareOperator, value: BytesLike): Compare =>
    on(selector, operator, CompareTarget.Value, { case: 'value', value: toBytes(value, 'a value') }),
  /** Compares the id of the lease that the key is attached to. */
  lease: (selector: KeySelector, operator: CompareOperator, lease: LeaseLike): Compare =>
    on(selector, operator, CompareTarget.Lease, { case: 'lease', value: leaseIdOf(lease) }),
  /** The key exists. */
  exists: (key: BytesLike): Compare => compare.createRevision(key, '>', 0),
  /** The key does not exist. With a range: no key in it exists. */
  missing: (selector: KeySelector): Compare => compare.createRevision(selector, '=', 0),
} as const;
