import { badArguments } from '../ctl-error.ts';
import { parseInteger } from './parse-integer.ts';

/**
 * Parses the id of a lease, which etcd's tools write in hexadecimal.
 *
 * @param what how the error message calls it, e.g. `lease ID`
 * @throws {CtlError}
 */
export function parseHexId(text: string, what: string): bigint {
  const hint = 'See `lease list` for the IDs.';
  return parseInteger(text, 16, 'int64', (reason) =>
    badArguments(`bad ${what} (${reason}), expecting ID in Hex`, hint),
  );
}
