import { hexId } from '../parts/format.ts';
import { toBase64 } from './bytes.ts';
import { call, codeStorage, lacksQuorum } from './call.ts';
import { lostSinceMs } from './connection.ts';
import { memberList } from './members.ts';
import { endSession, loginCount, needs, session, startSession } from './session.ts';

/** Logs in as a user of the cluster. Rejects with an `Error`. */
export async function logIn(name: string, password: string): Promise<void> {
  const { token } = await call<{ token: string }>('auth/authenticate', { name, password }).catch((error: Error) => {
    if (!lacksQuorum(error) || lostSinceMs.peek() !== undefined) throw error;
    const reason = error.message.replace(/^etcdserver: /, '');
    throw new Error(`Nobody can log in while the cluster has no quorum (${reason}). Start the members that are down.`);
  });
  startSession({ name, token }, password);
}

/** Submits the code that `quoratectl console` has printed. Rejects with a `GatewayError` if it is wrong. */
export async function enterCode(code: string): Promise<void> {
  sessionStorage.setItem(codeStorage, code.trim());
  await call('cluster/member/list');
  loginCount.value++;
  needs.value = undefined;
}

export function logOut(): void {
  endSession();
}

/** etcd forgets a token that was not used for five minutes, unless `--auth-token-ttl` says otherwise. */
const renewMs = 30_000;

/**
 * Uses the token regularly while the tab is open, also in the background. Each member counts for itself, so all of them
 * are asked.
 */
export function keepLoggedIn(): void {
  const firstKey = { key: toBase64(Uint8Array.of(0)), serializable: true, keys_only: true };
  window.setInterval(() => {
    if (session.value === undefined) return;
    // Whether the user may read this key does not matter.
    const members = memberList.value?.members ?? [{}];
    for (const { ID } of members) {
      const member = ID === undefined ? undefined : hexId(ID);
      call('kv/range', firstKey, { member }).catch(() => undefined);
    }
  }, renewMs);
}
