import type { Member, MemberOptions } from '@quorate/member';
import { bootMember } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { type SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import type { Entry, HardState } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { noNetwork } from '../cluster/run-alone.ts';
import { outcome } from './backup-check.ts';
import type { LogPosition } from './raft-safety.ts';
import { contentOf } from './restored-content.ts';

/** What a member starts with. */
export interface RecoveredDisk {
  readonly memberId: bigint;
  /** Whether there was no log, so that the start has made one. */
  readonly isNew: boolean;
  /** Whether it waits for all voters before it votes. */
  readonly hasDoubt: boolean;
  readonly hardState: HardState;
  /** Where the log begins. */
  readonly snapshot: LogPosition;
  readonly entries: readonly Entry[];
  readonly last: LogPosition;
  /** The last entry in the database. */
  readonly appliedIndex: number;
  readonly revision: number;
  /** The live keys, as `keyLine` writes them. */
  readonly keys: readonly string[];
}

/** Opens a member's files as its start does, without a repair, and kills it. Rejects if the member would not start. */
export async function recoverDisk(
  disk: SimulatedDisk,
  usual: MemberOptions,
  inspect?: (state: Member['state']) => void,
): Promise<RecoveredDisk> {
  const clock = new VirtualClock();
  const options: MemberOptions = {
    ...usual,
    disk,
    clock,
    sharing: new Sharing({ clock }),
    logger: silentLogger,
    joiner: alone(usual),
    signal: new AbortController().signal,
    repair: undefined,
    autoReplace: false,
    failpoints: undefined,
  };
  const failure = Promise.withResolvers<never>();
  const booting = bootMember(options, {
    expired() {},
    async checkpoint() {},
    usesCheckpoints: () => true,
    writeAhead: () => undefined,
    fail: failure.reject,
  });
  const { log, state, storage, isRestart, recovery } = await outcome(Promise.race([booting, failure.promise]), clock);
  const [first, index] = [storage.firstIndex(), storage.lastIndex()];
  const recovered = {
    memberId: log.memberId,
    isNew: !isRestart,
    hasDoubt: recovery.notes.doubt !== undefined,
    hardState: storage.initialState().hardState,
    snapshot: { index: first - 1, term: storage.term(first - 1) ?? 0 },
    entries: storage.entries(first, index + 1, Number.POSITIVE_INFINITY),
    last: { index, term: storage.term(index) ?? 0 },
    appliedIndex: state.consistentIndex.index,
    revision: state.store.revision,
    keys: contentOf(state.backend.database).keys,
  };
  inspect?.(state);
  disk.kill();
  return recovered;
}

/** It reaches no other member, and without a log it takes the identity of the last start. */
function alone({ name, bootstrap }: MemberOptions): MemberOptions['joiner'] {
  return {
    ...noNetwork,
    name,
    wasRemoved: false,
    peerUrls: [],
    mounts: { isMounted: async () => false, findWitness: async () => undefined },
    logger: silentLogger,
    initialCluster: async () => ({ members: new Map(), founding: bootstrap }),
  };
}

/** Whether the log has this entry, or begins after it. */
export function includes({ snapshot, entries }: RecoveredDisk, { index, term }: LogPosition): boolean {
  if (index <= snapshot.index) return index < snapshot.index || term === snapshot.term;
  return entries[index - snapshot.index - 1]?.term === term;
}

export function describeLog({
  hardState: { term, vote, commit },
  snapshot,
  last,
  appliedIndex,
}: RecoveredDisk): string {
  const log = `entries after ${snapshot.term}/${snapshot.index} up to ${last.term}/${last.index}`;
  return `term ${term}, vote ${vote}, commit ${commit}, ${log}, database at ${appliedIndex}`;
}
