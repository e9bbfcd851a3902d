import { badArguments } from '../ctl-error.ts';
import { parseInteger } from './parse-integer.ts';

/**
 * Parses the id of a lease or a member, which etcd's tools write in hexadecimal.
 *
 * @param what how the error message calls it, e.g. `lease ID`
 * @throws {CtlError}
 */
export function parseHexId(text: string, what: string, type: 'int64' | 'uint64'): bigint {
  const hint = `See \`${what.startsWith('member') ? 'member' : 'lease'} list\` for the IDs.`;
  return parseInteger(text, 16, type, (reason) => badArguments(`bad ${what} (${reason}), expecting ID in Hex`, hint));
}
