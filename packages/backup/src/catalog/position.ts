import { BackupError } from '../backup-error.ts';

/**
 * Orders all changes within a timeline. Only keys have revisions, so `step` orders the changes of users, roles, leases,
 * alarms and compactions between two of them. For a member it is an index in the raft log, and so the same on all.
 */
export interface Position {
  readonly revision: number;
  readonly step: number;
}

/** Names a state that can be restored. Its id is `TIMELINE-REVISION-STEP`, and `+RAISE` if it has one. */
export interface RecoveryPoint extends Position {
  /** The last 8 digits of the timeline's id. */
  readonly timeline: string;
  /** By how much a restore raises the revision. */
  readonly raise?: number | undefined;
}

export function comparePositions(a: Position, b: Position): number {
  return a.revision - b.revision || a.step - b.step;
}

export function isBefore(a: Position, b: Position): boolean {
  return comparePositions(a, b) < 0;
}

export function laterOf(a: Position, b: Position): Position {
  return isBefore(a, b) ? b : a;
}

/** The position after everything that happened at a revision. */
export function endOfRevision(revision: number): Position {
  return { revision, step: Number.MAX_SAFE_INTEGER };
}

export function pointId({ timeline, revision, step, raise }: RecoveryPoint): string {
  return `${timeline}-${revision}-${step}${raise === undefined ? '' : `+${raise}`}`;
}

/** @throws BackupError `invalid-option` */
export function parsePointId(id: string): RecoveryPoint {
  const [, timeline, revision, step, raise] =
    /^([\da-f]{8})-(\d{1,15})-(\d{1,15})(?:\+(\d{1,15}))?$/.exec(id.trim()) ?? [];
  if (timeline === undefined) {
    throw new BackupError('invalid-option', `"${id}" is not a recovery point: they look like 3fa9c2d1-2904-3120`);
  }
  const point = { timeline, revision: Number(revision), step: Number(step) };
  return raise === undefined ? point : { ...point, raise: Number(raise) };
}
