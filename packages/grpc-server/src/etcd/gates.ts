import { methodRows } from '@quorate/protocol/conventions';
import type { Call, StreamCall } from '../rpc/call.ts';
import type { CallGate } from '../rpc/server-options.ts';
import type { MemberView } from './backend.ts';
import type { ClientVersions } from './client-versions.ts';
import { etcdError } from './etcd-errors.ts';

/** For ranges, the KV service also looks at the request. */
const servedByLearners = new Set([...methodRows].filter(([, row]) => row.learners !== 'none').map(([path]) => path));

/**
 * etcd's checks for every call: whether the cluster is capable, whether the member is a learner, the client's version,
 * and whether the client requires a leader.
 */
export function etcdGate(member: MemberView, versions: ClientVersions): CallGate {
  const guarded = new Set<StreamCall>();
  member.onLeaderLost(() => {
    for (const call of [...guarded]) call.fail(etcdError('no-leader'));
  });
  return (call) => {
    if (!member.isCapable()) throw etcdError('not-capable');
    if (member.isLearner() && !servedByLearners.has(call.method.path)) throw etcdError('not-supported-for-learner');
    const streaming = call.method.kind !== 'unary';
    versions.count(streaming ? 'stream' : 'unary', call.header('client-api-version'));
    if (call.header('hasleader') !== 'true') return undefined;
    if (!member.hasLeader() && !member.isElecting?.()) {
      const elected = streaming ? undefined : member.nextLeader?.();
      if (elected === undefined) throw etcdError('no-leader');
      return requireLeader(elected);
    }
    if (streaming && isStream(call)) {
      guarded.add(call);
      call.onEnd(() => guarded.delete(call));
    }
    return undefined;
  };
}

/** The call has not begun, so a member that is cut off can still refuse it, and its client can try another one. */
async function requireLeader(elected: Promise<boolean>): Promise<void> {
  if (!(await elected)) throw etcdError('no-leader');
}

function isStream(call: Call): call is StreamCall {
  return 'onEnd' in call;
}
