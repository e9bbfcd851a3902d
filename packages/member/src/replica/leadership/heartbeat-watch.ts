import { formatGoDuration } from '@quorate/go-text';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { MemberOptions } from '../member-options.ts';

export type HeartbeatWatchOptions = Pick<MemberOptions, 'clock' | 'logger' | 'measures' | 'heartbeatMs'>;

/**
 * Detects when this member, as the leader, sends heartbeats late, at least twice their interval apart. Its followers
 * may then elect another leader.
 */
export class HeartbeatWatch {
  readonly #options: HeartbeatWatchOptions;
  /** When a heartbeat was last sent to each follower; monotonic milliseconds. */
  readonly #sentMs = new Map<bigint, number>();

  constructor(options: HeartbeatWatchOptions) {
    this.#options = options;
  }

  /** Checks messages that are about to be sent. */
  sending(messages: readonly RaftMessage[]): void {
    for (const { type, to } of messages) if (type === MessageType.MsgHeartbeat) this.#heartbeat(to);
  }

  /** The leader changed: earlier heartbeats do not count. */
  reset(): void {
    this.#sentMs.clear();
  }

  #heartbeat(to: bigint): void {
    const { clock, logger, measures, heartbeatMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const lateMs = nowMs - (this.#sentMs.get(to) ?? nowMs) - 2 * heartbeatMs;
    this.#sentMs.set(to, nowMs);
    if (lateMs <= 0) return;
    measures.lateHeartbeats++;
    logger.warn(
      'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
      {
        to: hexId(to),
        'heartbeat-interval': formatGoDuration(heartbeatMs),
        'expected-duration': formatGoDuration(2 * heartbeatMs),
        'exceeded-duration': formatGoDuration(lateMs),
      },
    );
  }
}
