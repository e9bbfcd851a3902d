import { silentLogger } from '@quorate/ports';
import { ConfState } from '@quorate/protocol';
import { MemoryStorage, RawNode } from '@quorate/raft';
import { limits, type Sharing } from '@quorate/scheduler';
import { Applier } from '../../state/apply/applier.ts';
import { SlowApplies } from '../../state/apply/slow-applies.ts';
import { SpaceQuota } from '../../state/apply/space-quota.ts';
import { Permissions } from '../../state/auth/entry-permissions.ts';
import type { LoggedRequest } from '../../state/entry/request-envelope.ts';
import { MemberMeasures } from '../../state/member-measures.ts';
import { MemberState } from '../../state/member-state.ts';
import type { StateOptions } from '../../state/state-options.ts';
import { EntryApplier, type EntryApplierOptions } from './entry-applier.ts';

export interface DetachedStateOptions
  extends Pick<StateOptions, 'clock' | 'random' | 'disk'>,
    Pick<EntryApplierOptions, 'onMemberChanged'> {
  readonly sharing: Sharing;
  /** Called when a request has been applied, or refused with an error. */
  readonly onRequest: (logged: LoggedRequest, index: number, error?: unknown) => void;
  /** Writing the database failed. */
  readonly fail: (error: unknown) => void;
}

/** A member's state and applier, outside any cluster. */
export interface DetachedState {
  readonly state: MemberState;
  readonly permissions: Permissions;
  readonly applier: Pick<EntryApplier, 'apply' | 'wait'>;
}

const unlimited = Number.POSITIVE_INFINITY;
const nothing = () => undefined;

/**
 * Opens a database to apply another member's entries to it. It is never synced, its leases expire only through entries,
 * and the limits that are flags of that member do not apply.
 */
export async function openDetachedState(path: string, options: DetachedStateOptions): Promise<DetachedState> {
  const { sharing, random, onRequest, fail } = options;
  const basics = { ...options, memberId: 1n, logger: silentLogger, measures: new MemberMeasures() };
  // Since etcd 3.5, entries contain the hashes of passwords.
  const passwords = { hash: async () => '', matches: async () => false, hashNow: () => '' };
  const state = await MemberState.open(
    path,
    {
      ...basics,
      auth: { tokens: { simpleTtlMs: 1000 }, passwords, passwordChecksMax: 1 },
      electionMs: 0,
      learnersMax: unlimited,
      databaseCacheBytes: sharing.bytesMax(limits.pageCache),
      unsafeNoFsync: true,
    },
    { expired: nothing, checkpoint: async () => {}, usesCheckpoints: () => true, writeAhead: nothing, fail },
  );
  const { index, term } = state.consistentIndex;
  const voters = state.membership.voters().map(({ id }) => id);
  const confState = state.consistentIndex.confState ?? ConfState.create({ voters });
  const storage = new MemoryStorage();
  storage.applySnapshot({ data: new Uint8Array(0), metadata: { index, term, confState } });
  const permissions = new Permissions(state.auth, state.lessor);
  const quota = new SpaceQuota({ ...basics, quotaBytes: unlimited, state });
  const proposeAlarm = () => Promise.resolve();
  const requests = new Applier({ ...basics, state, permissions, quota, proposeAlarm, onClusterVersion: nothing });
  const applier = new EntryApplier({
    ...basics,
    state,
    // It only keeps the configuration: it gets neither ticks nor messages.
    node: new RawNode({
      id: basics.memberId,
      electionTicks: 2,
      heartbeatTicks: 1,
      inflightMessagesMax: 1,
      storage,
      random,
    }),
    applier: {
      get wait() {
        return requests.wait;
      },
      apply(logged, entryIndex, isAwaited) {
        try {
          const result = requests.apply(logged, entryIndex, isAwaited);
          if (result !== undefined) onRequest(logged, entryIndex);
          return result;
        } catch (error) {
          onRequest(logged, entryIndex, error);
          throw error;
        }
      },
    },
    joinedIds: [],
    writes: { find: nothing, findConfChange: nothing, applied: nothing, failed: nothing },
    slowApplies: new SlowApplies(unlimited, silentLogger, basics.measures),
    onApplied: undefined,
    onTermBegun: nothing,
    onClusterVersion: nothing,
  });
  return { state, permissions, applier };
}
