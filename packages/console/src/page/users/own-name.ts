import { fetchText } from '../gateway/call.ts';
import { session } from '../gateway/session.ts';
import { servedBy } from '../shell/access.ts';

/**
 * The user that the cluster sees: who has logged in, or whom `quoratectl console` was given. `undefined` if there is
 * none. Rejects with a `GatewayError`.
 */
export async function ownName(signal?: AbortSignal): Promise<string | undefined> {
  if (session.value !== undefined) return session.value.name;
  if (servedBy === 'member') return undefined;
  return (await fetchText('console/user', { signal })) || undefined;
}
