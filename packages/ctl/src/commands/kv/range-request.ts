import { RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { nearestSafe } from '../../text/parse-integer.ts';
import { selectKeys } from './key-selection.ts';

const orders: Readonly<Record<string, SortOrder>> = {
  '': SortOrder.None,
  ASCEND: SortOrder.Ascend,
  DESCEND: SortOrder.Descend,
};

const targets: Readonly<Record<string, SortTarget>> = {
  '': SortTarget.Key,
  CREATE: SortTarget.Create,
  KEY: SortTarget.Key,
  MODIFY: SortTarget.Mod,
  VALUE: SortTarget.Value,
  VERSION: SortTarget.Version,
};

/**
 * Builds the request from the arguments and flags of `get`.
 *
 * @throws {CtlError}
 */
export function rangeRequest(args: readonly string[], flags: Flags): RangeRequest {
  if (args.length === 0) {
    throw badArguments('get command needs one argument as key and an optional argument as range_end');
  }
  if (flags.bool('keys-only') && flags.bool('count-only')) {
    throw badArguments('`--keys-only` and `--count-only` cannot be set at the same time, choose one');
  }
  const selection = selectKeys(args, flags);
  const [minCreateRevision, maxCreateRevision] = revisionBounds(flags, 'Create');
  const [minModRevision, maxModRevision] = revisionBounds(flags, 'Mod');
  return RangeRequest.create({
    ...selection,
    limit: flags.number('limit'),
    revision: flags.number('rev'),
    ...sorting(flags),
    serializable: isSerializable(flags),
    keysOnly: flags.bool('keys-only'),
    countOnly: flags.bool('count-only'),
    minCreateRevision,
    maxCreateRevision,
    minModRevision,
    maxModRevision,
  });
}

/** A bound that is not positive means none. */
function revisionBounds(flags: Flags, kind: 'Create' | 'Mod'): readonly [min: number, max: number] {
  const [min = 0n, max = 0n] = ['min', 'max'].map((end) => flags.bigint(`${end}-${kind.toLowerCase()}-rev`));
  if (max > 0n && min > max) {
    throw new CtlError(exitCode.badFeature, `getMin${kind}Rev(=${min}) > getMax${kind}Rev(=${max})`);
  }
  return [Math.max(nearestSafe(min), 0), Math.max(nearestSafe(max), 0)];
}

/**
 * Whether `--consistency` asks for a serializable read.
 *
 * @throws {CtlError} for any value other than `l` and `s`
 */
export function isSerializable(flags: Flags): boolean {
  const consistency = flags.string('consistency');
  if (consistency !== 'l' && consistency !== 's') {
    throw new CtlError(exitCode.badFeature, `unknown consistency flag ${JSON.stringify(consistency)}`);
  }
  return consistency === 's';
}

function sorting(flags: Flags): { sortOrder: SortOrder; sortTarget: SortTarget } {
  const order = orders[flags.string('order').toUpperCase()];
  if (order === undefined) throw new CtlError(exitCode.badFeature, `bad sort order ${flags.string('order')}`);
  const sortTarget = targets[flags.string('sort-by').toUpperCase()];
  if (sortTarget === undefined) throw new CtlError(exitCode.badFeature, `bad sort target ${flags.string('sort-by')}`);
  // Keys are returned in ascending order anyway, and a stream of them accepts no other order.
  const isNatural = sortTarget === SortTarget.Key && order === SortOrder.Ascend;
  return { sortTarget, sortOrder: isNatural ? SortOrder.None : order };
}
