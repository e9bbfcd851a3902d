import type { Clock, Logger } from '@quorate/ports';
import type { ObjectFormat } from '../object/encoding.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import type { TimeMarks } from './time-marks.ts';
import type { WriterMemory } from './writer-memory.ts';

/** What all jobs of a writer work with. */
export interface WriterContext {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly format: ObjectFormat;
  readonly marks: TimeMarks;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly memory: WriterMemory;
  readonly isResponsible: () => boolean;
  /** The writer's id of 8 digits, and the first of them, which stand for the member. */
  readonly writer: string;
  readonly tag: string;
  /** The folders of all base backups that this process has begun. */
  readonly begunBases: Set<string>;
  readonly host: string | undefined;
}
