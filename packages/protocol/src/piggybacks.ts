import { foundingTerm } from './founding-entries.ts';
import { MessageType, RaftMessage } from './gen/raftpb.ts';

// What members tell each other in fields that raft does not use in that type of message. etcd ignores it.

/** A heartbeat's response says how well its sender is suited to lead. etcd sends 0. */
export function setStanding(heartbeatResponse: RaftMessage, standing: number): void {
  heartbeatResponse.rejectHint = standing < 0 ? -2 * standing - 1 : 2 * standing;
}

export function standingIn({ rejectHint }: RaftMessage): number {
  return rejectHint % 2 === 1 ? -(rejectHint + 1) / 2 : rejectHint / 2;
}

/** Tells a forwarded proposal from a duplicate. `sender` is drawn at each start, and `number` counts from 1. */
export interface ProposalId {
  readonly sender: number;
  readonly number: number;
}

export function setProposalId(proposal: RaftMessage, { sender, number }: ProposalId): void {
  proposal.logTerm = sender;
  proposal.index = number;
}

/** Undefined for the proposals of etcd. */
export function proposalIdIn({ logTerm: sender, index: number }: RaftMessage): ProposalId | undefined {
  return number === 0 ? undefined : { sender, number };
}

/** The last entry of a log. */
export type LogEnd = Pick<RaftMessage, 'logTerm' | 'index'>;

/** Names the end of the sender's log, as a refused vote in the founders' term, in which nobody is a candidate. */
export function logEndAnnouncement(from: bigint, to: bigint, { logTerm, index }: LogEnd): RaftMessage {
  const refusal = { type: MessageType.MsgVoteResp, reject: true, term: foundingTerm };
  return RaftMessage.create({ ...refusal, from, to, logTerm, index });
}

export function announcedLogEnd({ type, reject, term, logTerm, index }: RaftMessage): LogEnd | undefined {
  const isAnnouncement = type === MessageType.MsgVoteResp && reject && term === foundingTerm && index > 0;
  return isAnnouncement ? { logTerm, index } : undefined;
}
