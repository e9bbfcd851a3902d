import type { Segment } from '../catalog/catalog.ts';
import { firstNameAt, nextTimelinePrefix, parseName, type Timeline } from '../catalog/names.ts';
import { comparePositions } from '../catalog/position.ts';
import { type BackupTarget, pagesOf } from '../target/backup-target.ts';

/** What a timeline has from a revision on. */
export interface LatestObjects {
  /** In the order of their first positions. */
  readonly segments: readonly Segment[];
  /** The names of the last parts of base backups. */
  readonly bases: readonly string[];
  /** How many objects were listed. */
  readonly count: number;
}

/** Lists only the end of a timeline. A clone that has died before it stored the head shows nowhere else. */
export async function listLatest(target: BackupTarget, timeline: Timeline, revision: number): Promise<LatestObjects> {
  const [segments, bases]: [Segment[], string[]] = [[], []];
  let count = 0;
  for (const folder of ['bases', 'segments'] as const) {
    const after = firstNameAt(timeline, folder, revision);
    for await (const page of pagesOf(target, after.slice(0, after.lastIndexOf('/') + 1), after)) {
      for (const object of page.filter(({ name }) => name > after)) {
        const parsed = parseName(object.name);
        if (parsed?.is === 'segment') segments.push({ ...parsed.facts, ...object });
        else if (parsed?.is === 'part' && parsed.isLast) bases.push(object.name);
        count++;
      }
    }
  }
  return { segments: segments.sort((a, b) => comparePositions(a.start, b.start) || a.runMs - b.runMs), bases, count };
}

/** Whether a timeline has been begun after this one, even if it has no head. */
export async function hasNextTimeline(target: BackupTarget, timeline: Timeline): Promise<boolean> {
  for await (const page of pagesOf(target, nextTimelinePrefix(timeline)))
    if (page.some(({ name }) => parseName(name))) return true;
  return false;
}
