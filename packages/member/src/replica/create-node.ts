import { RawNode } from '@quorate/raft';
import { limits } from '@quorate/scheduler';
import type { MemberBootstrap } from '../boot/join/joiner.ts';
import type { BootedMember } from '../boot/open-state.ts';
import type { MemberOptions } from './member-options.ts';

type Options = Pick<MemberOptions, 'heartbeatMs' | 'electionMs' | 'preVote' | 'random'>;

/** Creates the raft node of a member from its files. */
export function createNode(id: bigint, booted: BootedMember, options: Options): RawNode {
  const { heartbeatMs, electionMs, preVote, random } = options;
  const { sharing } = booted.state.store;
  return new RawNode({
    id,
    electionTicks: Math.max(2, Math.round(electionMs / heartbeatMs)),
    heartbeatTicks: 1,
    storage: booted.storage,
    random,
    appliedIndex: booted.state.consistentIndex.index,
    asyncStorageWrites: true,
    applyUnstable: true,
    thrifty: true,
    readsConfirmLeader: true,
    messageBytesMax: limits.append.max,
    inflightMessagesMax: limits.appends.max,
    inflightBytesMax: Math.max(limits.append.max, sharing.bytesMax(limits.appendBytes)),
    // Further ones wait at the member that received them.
    uncommittedBytesMax: sharing.bytesMax(limits.proposals),
    checkQuorum: true,
    preVote,
  });
}

/** Whether this member can elect itself. Until a founder has applied its first entries, its flags decide. */
export function isOnlyVoter(id: bigint, node: RawNode, bootstrap: MemberBootstrap): boolean {
  const { voters, votersOutgoing } = node.status().confState;
  const founders = bootstrap.state === 'new' ? bootstrap.members.map((member) => member.id) : [];
  const known = voters.length > 0 ? voters : founders;
  return known.length === 1 && known[0] === id && votersOutgoing.length === 0;
}
