import type { StateOptions } from '../state/state-options.ts';
import type { Joiner, MemberBootstrap } from './join/joiner.ts';
import type { RepairOptions } from './repair/repair-options.ts';

/** The options of a member that its start uses. */
export interface BootOptions extends StateOptions {
  /** `--data-dir` */
  readonly dataDirectory: string;
  /** `--wal-dir`, if the log is stored elsewhere. */
  readonly walDirectory?: string | undefined;
  readonly bootstrap: MemberBootstrap;
  /** `--force-new-cluster`: continue as the only member of the cluster. */
  readonly forceNewCluster?: boolean;
  /** `--auto-repair`: how a damaged database is replaced with that of another member. Undefined if it is not. */
  readonly repair: RepairOptions | undefined;
  /** `--auto-replace` */
  readonly autoReplace?: boolean | undefined;
  /** `--max-request-bytes`: the largest encoded request in the log. */
  readonly requestBytesMax: number;
  /** Bytes of a log segment; for tests. */
  readonly walSegmentBytes?: number | undefined;
  /** How a member without a usable log finds its identity. */
  readonly joiner: Joiner;
  /** Cancels a start that waits for other members, between two of its steps. */
  readonly signal: AbortSignal;
}
