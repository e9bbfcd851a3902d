import type { EtcdClient } from '@quorate/client';
import type { Progress, Report } from './report.ts';
import type { ScratchFolder } from './scratch-folder.ts';
import type { OnUnsafeWrite } from './unsafe-write-finder.ts';

/** What all followers of one run share. */
export interface Run {
  readonly client: EtcdClient;
  readonly endpoint: string;
  readonly databasePath: string;
  readonly walDirectory: string;
  readonly scratch: ScratchFolder;
  readonly intervalMs: number;
  readonly memoryBytesMax: number;
  readonly report: Report;
  readonly progress: Progress;
  /** Asks for a last comparison. */
  readonly stopping: AbortSignal;
  /** Ends everything at once. */
  readonly ended: AbortSignal;
  /** Rejects unless the member responds, owns the files and runs etcd. */
  readonly checkMember: () => Promise<{ readonly dbSize: number; readonly hasLeader: boolean }>;
  readonly giveUp: (reason: string) => void;
  readonly say: (line: string) => void;
  readonly onUnsafeWrite: OnUnsafeWrite;
}
