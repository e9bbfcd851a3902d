import type { EtcdBackend, GrpcServer } from '@quorate/grpc-server';
import type { Defragmenter, Member, PeerGate, Services } from '@quorate/member';
import type { Logger, Random } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import type { Violations } from '../checks/violation.ts';
import type { ProcessClock } from './process-clock.ts';
import type { NetworkProcess } from './simulated-network.ts';

/** One run of a member. After a repair, the next one is in the same process and has the same clock. */
export interface Life {
  readonly clock: ProcessClock;
  readonly number: number;
  /** In true milliseconds. */
  readonly startedMs: number;
  member: Member | undefined;
  /** Takes the place of `member` once it accepts no more calls. It still finishes those that it has. */
  stopping?: Member;
  endpoint: NetworkProcess | undefined;
  /** Calls waiting for a response from this process. They are notified if it dies. */
  readonly callers: Set<(error: Error) => void>;
  /** Whether its disk has had a fault during this run, so that the process may end by itself. */
  hadDiskFault: boolean;
  /** The entry that is to fail after its changes, before it counts as applied, and the same once it has. */
  failingIndex?: number;
  failedIndex?: number;
  /** Whether the member has published itself. Until then it answers no client. */
  isServing?: boolean;
  /** The voters without which it last refused to vote. */
  waitsFor?: readonly bigint[];
  defragmenter?: Defragmenter;
  /** What `serverOf` needs, and what it has created. */
  ports?: { sharing: Sharing; random: Random; logger: Logger; violations: Violations; quotaBytes: number };
  server?: { readonly backend: EtcdBackend; readonly grpc: GrpcServer };
  backups?: Services['backups'];
  /** Whether it has no data, and waits to found the cluster. */
  isFounding?: boolean;
  /** Of the data that its log begins with. */
  fingerprint?: string | undefined;
  gate?: PeerGate;
}
