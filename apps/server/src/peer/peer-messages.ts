import { MessageType, type RaftMessage } from '@quorate/protocol';
import { isLocalKind } from '@quorate/protocol/conventions';

/** Ids from here on are not members: raft uses them for a node's own storage threads. */
const localThreadMin = 0xffff_ffff_ffff_fffen;

/**
 * Whether one member may send this message to another. Raft would treat any other message as one that a node sends to
 * itself, and a member that accepted it would fail.
 */
export function isBetweenMembers({ type, from, to, term, entries }: RaftMessage): boolean {
  if (isLocalKind(type) || from >= localThreadMin || to >= localThreadMin) return false;
  // These are forwarded to the leader, need no term, and may return to the member that sent them.
  if (type === MessageType.MsgProp) return entries.length > 0;
  if (type === MessageType.MsgReadIndex) return true;
  return term > 0 && from !== to;
}

/** Members running etcd up to 3.5 always include a snapshot; one at index 0 means that there is none. */
export function normalised(message: RaftMessage): RaftMessage {
  if (message.snapshot?.metadata.index === 0) message.snapshot = undefined;
  return message;
}
