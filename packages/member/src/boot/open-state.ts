import { mark } from '@quorate/ports';
import type { ConfState } from '@quorate/protocol';
import { MemoryStorage } from '@quorate/raft';
import { damageIn, problemIn } from '../state/database-damage.ts';
import { FatalMemberError } from '../state/member-error.ts';
import { MemberState, type StateDelegate } from '../state/member-state.ts';
import type { BootedLog, MemberFiles } from './boot-log.ts';
import { bootMembers } from './boot-members.ts';
import type { BootOptions } from './boot-options.ts';
import type { Found } from './decide.ts';
import { checkLeftBehind, forceNewCluster } from './force-new-cluster.ts';
import type { PeerAddress } from './join/joiner.ts';
import { completeOldRestore, contradiction } from './matching-files.ts';
import { settleOrigin } from './settle-origin.ts';

/** A member's open files, checked against each other. */
export interface BootedMember extends MemberFiles, Pick<BootOptions, 'bootstrap'> {
  readonly state: MemberState;
  /** The in-memory log that raft starts with. */
  readonly storage: MemoryStorage;
  /** The voters that an earlier release has taken for learners. */
  readonly demotedIds: readonly bigint[];
  /** The members that this start has left behind with `--force-new-cluster`. */
  readonly formerPeers: readonly PeerAddress[];
  /** Why the others will not replace this member, if it has asked them. */
  readonly refusal?: string | undefined;
}

/** The member, or what has changed about the findings. */
export type Outcome = Partial<Found> & { readonly booted?: BootedMember };

/** Reads the whole database. Resolves with what is wrong if it is damaged, or does not belong to the log. */
export async function openState(options: BootOptions, files: MemberFiles, delegate: StateDelegate): Promise<Outcome> {
  const { layout, log, recovery, isRestart } = files;
  let state: MemberState | undefined;
  try {
    state = await MemberState.open(layout.databasePath, options, delegate);
    completeOldRestore(layout, log, state);
    const problem = contradiction(layout, log, state);
    if (problem) return await state.close().then(() => ({ database: 'foreign', problem }));
    const demotedIds = await bootMembers(options, files, state);
    await settleOrigin(options, files, state);
    const forced = options.forceNewCluster && isRestart ? await forceNewCluster(files, state, options) : undefined;
    const storage = raftStorage({ ...log, ...forced }, state);
    const { bootstrap } = options;
    const formerPeers = forced?.formerPeers ?? (await checkLeftBehind(files, state, options));
    return { booted: { layout, log, recovery, isRestart, bootstrap, state, storage, demotedIds, formerPeers } };
  } catch (error) {
    await state?.close().catch(() => {});
    if (!damageIn(error)) throw error;
    return { database: 'damaged', problem: problemIn(error), cause: error };
  }
}

function raftStorage({ snapshot, hardState, entries }: BootedLog, state: MemberState): MemoryStorage {
  const { consistentIndex } = state;
  const storage = new MemoryStorage();
  const { index, term } = snapshot;
  if (index > 0) {
    storage.applySnapshot({ data: new Uint8Array(0), metadata: { index, term, confState: confStateOf(state) } });
  }
  storage.append(entries);
  storage.packsUpTo = consistentIndex.index;
  if (consistentIndex.index > hardState.commit) mark('a database is ahead of the commit index in the log');
  // The commit index is not synced on its own, but everything in the database was committed.
  storage.setHardState({ ...hardState, commit: Math.max(hardState.commit, consistentIndex.index) });
  if (consistentIndex.index > index) {
    storage.createSnapshot(consistentIndex.index, confStateOf(state), new Uint8Array(0));
  }
  return storage;
}

function confStateOf(state: MemberState): ConfState {
  const { confState } = state.consistentIndex;
  if (!confState) {
    throw new FatalMemberError(
      'the database does not contain the cluster configuration, because it was written by an etcd older than 3.5; run ' +
        'etcd 3.5 on it once, stop it, and try again',
    );
  }
  return confState;
}
