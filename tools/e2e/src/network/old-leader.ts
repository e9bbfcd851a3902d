import { setTimeout as sleep } from 'node:timers/promises';
import { KvClient } from '../client/kv-client.ts';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { MemberProcess } from '../process/member-process.ts';
import type { PeerNetwork } from './peer-network.ts';

const key = 'old-leader/k';

/**
 * How long a leader that resumes after a pause stays cut off, unaware that it was replaced, in milliseconds. This is
 * shorter than an election.
 */
const aloneMs = 500;

/**
 * Cuts a leader off and freezes it, while the others elect a new one and put a key. Then asks the old leader for the
 * key and resumes it, still cut off for a while. It believes that it still leads, but must not answer on that basis.
 *
 * @returns the value it answers with: `old` or `new`, or `none` if it refuses
 */
export async function askOldLeader(
  members: readonly MemberProcess[],
  network: PeerNetwork,
  view: ClusterView,
): Promise<string> {
  const { member: old } = await view.leader(members);
  const rest = members.filter((member) => member !== old);
  using asking = new KvClient(old.endpoint);
  await asking.put(key, 'old');
  network.isolate([old]);
  old.signal('SIGSTOP');
  await view.leader(rest);
  using writing = new KvClient(rest[0]?.endpoint ?? '');
  await writing.put(key, 'new');
  // The operating system accepts the request, because the connection already exists.
  const response = asking.range(key).then(
    (found) => found.get(key)?.value ?? '',
    () => 'none',
  );
  old.signal('SIGCONT');
  await sleep(aloneMs);
  network.heal();
  return await response;
}
