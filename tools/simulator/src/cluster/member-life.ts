import type { Damage, Member } from '@quorate/member';
import type { ProcessClock } from './process-clock.ts';
import type { NetworkProcess } from './simulated-network.ts';

/** One run of a member's process, from start to end. */
export interface Life {
  readonly clock: ProcessClock;
  readonly number: number;
  /** In true milliseconds. */
  readonly startedMs: number;
  member: Member | undefined;
  /** Takes the place of `member` once it accepts no more calls. It still finishes those that it has. */
  stopping?: Member;
  endpoint: NetworkProcess | undefined;
  /** Calls waiting for an answer from this process. They are notified if it dies. */
  readonly callers: Set<(error: Error) => void>;
  /** Whether its disk has had a fault during this run, so that the process may end by itself. */
  hadDiskFault: boolean;
  /** Why the member has ended before, if it is started again in the same process. */
  readonly damage?: Damage | undefined;
}
