import { fromKey, type KeyRange, prefix } from '@quorate/client/raw';
import { losslessBytes } from '@quorate/go-text';
import type { Flags } from '../../arguments/flags.ts';
import { badArguments } from '../../ctl-error.ts';

/**
 * The keys selected by `<key> [range_end]` together with `--prefix` or `--from-key`.
 *
 * @throws {CtlError} if they contradict each other
 */
export function selectKeys(args: readonly string[], flags: Flags): KeyRange {
  const isPrefix = flags.bool('prefix');
  const isFromKey = flags.bool('from-key');
  if (isPrefix && isFromKey) {
    throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one');
  }
  const [key = '', end] = args;
  if (end !== undefined && (isPrefix || isFromKey)) {
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set');
  }
  if (isPrefix) return prefix(losslessBytes(key));
  if (isFromKey) return fromKey(losslessBytes(key));
  return { key: losslessBytes(key), rangeEnd: losslessBytes(end ?? '') };
}
