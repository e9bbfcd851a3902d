import { effect, signal } from '@preact/signals';
import { type ClusterSource, type ClusterView, readCluster } from '@quorate/diagnosis';
import { type CallOptions, call, fetchText } from '../gateway/call.ts';
import { listMembers } from '../gateway/members.ts';
import { noteRevision } from '../gateway/revision-clock.ts';
import { endedLogin, session } from '../gateway/session.ts';
import { keyText } from '../gateway/visible-text.ts';
import { commandWords, loadCommandFlags } from './command-flags.ts';

export {
  type Alarm,
  type ClusterView,
  endpointOf,
  leaderOf,
  type MemberView,
  nameOf,
  quorumOf,
  votersOf,
} from '@quorate/diagnosis';

/** The state of the cluster; `undefined` until the first response. */
export const cluster = signal<ClusterView | undefined>(undefined);

// It may name keys that the next user may not read.
effect(() => {
  if (session.value === undefined && endedLogin.peek() === undefined) cluster.value = undefined;
});

/** Why the last refresh failed. */
export const clusterError = signal<Error | undefined>(undefined);

/** A member that does not answer within this time is shown as unreachable. */
const statusTimeoutMs = 4_000;

/** Refreshes are numbered, because a slow one must not replace the result of a later one. */
let lastStarted = 0;
let lastShown = 0;

/** Requests the status of every member. */
export async function refreshCluster(signal?: AbortSignal): Promise<void> {
  const number = ++lastStarted;
  try {
    const view = await readCluster(gatewaySource({ signal, timeoutMs: statusTimeoutMs }), cluster.peek());
    await loadCommandFlags();
    if (signal?.aborted || number < lastShown) return;
    lastShown = number;
    for (const { status } of view.members) if (status) noteRevision(status.revision);
    cluster.value = { ...view, ...commandWords() };
    clusterError.value = undefined;
  } catch (error) {
    if (!signal?.aborted && number > lastShown) clusterError.value = error as Error;
  }
}

function gatewaySource(options: CallOptions): ClusterSource {
  return {
    // Other pages use the list of members too.
    call: <Answer>(path: string, request: object, member?: string) =>
      path === 'cluster/member/list' && member === undefined
        ? (listMembers(options) as Promise<Answer>)
        : call<Answer>(path, request, { ...options, member }),
    keyText,
    fetchText: (path, member) => fetchText(path, { ...options, member }),
  };
}
