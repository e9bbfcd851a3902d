import type { Clock, Logger } from '@quorate/ports';
import type { ObjectFormat } from '../object/encoding.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import type { TimeMarks } from './time-marks.ts';
import type { WriterMemory } from './writer-memory.ts';

/** A problem that an operator has to solve, by its name among the conditions of `doctor`. */
export type BackupCondition =
  | `backup-failing/${'key' | 'leader' | 'unshared'}`
  | { readonly key: 'backup-rivals/choose'; readonly timeline: string };

/** What all jobs of a writer work with. */
export interface WriterContext {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly format: ObjectFormat;
  readonly marks: TimeMarks;
  readonly clock: Clock;
  readonly logger: Logger;
  /** The fields of a log line that say what to do. */
  readonly adviceFor: (condition: BackupCondition) => { readonly 'what-to-do'?: string };
  readonly memory: WriterMemory;
  readonly isResponsible: () => boolean;
  /** The writer's id of 8 digits, and the first of them, which stand for the member. */
  readonly writer: string;
  readonly tag: string;
  /** The folders of all base backups that this process has begun. */
  readonly begunBases: Set<string>;
  readonly host: string | undefined;
}
