import { MessageType, type RaftMessage } from '@quorate/protocol';

/**
 * Leaves out a follower's responses to commit notices, which repeat its last acknowledgement. At a low rate they are
 * a quarter of all messages, and each one wakes the leader.
 *
 * Raft tolerates the loss of any message. If the last acknowledgement was itself lost, the leader asks again after the
 * next heartbeat, with an append that has entries, no newer commit index, or one beyond the entries that it has sent.
 * Those always get a response.
 */
export class RepeatedAcks {
  #last: RaftMessage | undefined;

  /** Call this with each message from another member, and the commit index before it. */
  received({ type, entries, index, commit }: RaftMessage, committedIndex: number): void {
    const isNotice = entries.length === 0 && committedIndex < commit && commit <= index;
    if ((type === MessageType.MsgApp && !isNotice) || type === MessageType.MsgSnap) this.#last = undefined;
  }

  /** Whether a response should be sent. If so, it counts as sent. */
  admits(response: RaftMessage): boolean {
    if (response.type !== MessageType.MsgAppResp) return true;
    const last = this.#last;
    this.#last = response.reject ? undefined : response;
    return response.reject || last?.index !== response.index || last.term !== response.term;
  }
}
