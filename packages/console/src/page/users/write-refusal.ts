import { type Bytes, toBase64 } from '../gateway/bytes.ts';
import { call, GatewayError, permissionDenied } from '../gateway/call.ts';
import { keyText } from '../gateway/visible-text.ts';
import { mayWriteKey, ownRights } from './own-rights.ts';
import { describeRange } from './permissions.ts';

/**
 * Says, before anything is written, why the user may not write some keys; `undefined` if they may. If the rights are
 * not known, the server is asked.
 */
export async function writeRefusal(keys: readonly Bytes[], signal: AbortSignal): Promise<string | undefined> {
  const rights = ownRights.peek();
  if (rights?.isKnown === false) return (await isRefused(keys, signal)) ? refusalFor(keys) : undefined;
  const refused = keys.find((key) => !mayWriteKey(key));
  if (refused === undefined) return undefined;
  const ranges = (rights?.writable ?? []).map(describeRange);
  return `${refusalFor([refused])} ${ranges.length === 0 ? 'You may only read.' : `You may write ${ranges.join(', ')}.`}`;
}

function refusalFor([first, ...others]: readonly Bytes[]): string {
  return `You may not write ${first === undefined ? 'here' : keyText(first)}${others.length > 0 ? ' or a key after it' : ''}.`;
}

/**
 * The server checks the permissions for all branches of a transaction. This one never takes the branch that writes,
 * because no version is below 0, and that branch would leave all values as they are.
 */
async function isRefused(keys: readonly Bytes[], signal: AbortSignal): Promise<boolean> {
  const names = keys.filter(({ length }) => length > 0).map(toBase64);
  if (names.length === 0) return false;
  const request = {
    compare: [{ key: names[0], target: 'VERSION', result: 'LESS', version: '0' }],
    success: names.map((key) => ({ request_put: { key, ignore_value: true, ignore_lease: true } })),
  };
  return call('kv/txn', request, { signal }).then(
    () => false,
    (error) => error instanceof GatewayError && error.code === permissionDenied,
  );
}
