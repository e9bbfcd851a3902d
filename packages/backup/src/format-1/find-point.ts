import type { Catalog, Segment } from '../catalog/catalog.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import type { RestorePlan } from '../catalog/plan.ts';
import { exactMs, type PointAtTime, reachableSpans, type Unobserved } from '../catalog/spans.ts';
import { decodeObject } from '../object/encoding.ts';
import { entryKind, readEntries, readNumber } from '../object/entry.ts';
import type { Reading } from '../object/segment.ts';

/**
 * The recovery point at a time. Format 1 has no positions for users, roles and leases, only the times of its segments.
 * So the step of a point is the time up to which those count, or 0 for all at its revision.
 */
export async function format1PointAt(catalog: Catalog, reading: Reading, atMs: number): Promise<PointAtTime[]> {
  const span = reachableSpans(catalog).find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
  if (span === undefined) return [];
  let newest = span.fromRevision;
  const segments = catalog.changes.filter(({ fromMs, after, to }) => fromMs <= atMs && to > after);
  // Those that end before this time need not be read.
  for (const { name, to, toMs } of segments) {
    if (toMs <= atMs) newest = Math.max(newest, to);
    else
      for (const { ms, revision } of await marksIn(name, reading)) if (ms <= atMs) newest = Math.max(newest, revision);
  }
  const revision = Math.min(newest, span.toRevision);
  const unobserved = await untimedAfter(catalog, reading, revision, atMs);
  return [{ position: { revision, step: Math.trunc(atMs) }, unobserved }];
}

/** The changes that follow a revision, if they may be from before a time although no mark says so. */
async function untimedAfter(
  { changes }: Catalog,
  reading: Reading,
  revision: number,
  atMs: number,
): Promise<Unobserved | undefined> {
  const segment = changes.find(({ after, to }) => after <= revision && revision < to);
  if (segment === undefined) return undefined;
  // The point does not need this segment, so it must not fail because of it. But then all of it is in doubt.
  const stored = await marksIn(segment.name, reading).catch(() => undefined);
  if (!stored) return { fromMs: atMs, toMs: segment.toMs, next: { revision: segment.to, step: 0 } };
  const inDoubt = stored.filter(
    ({ revision: its, untimedSinceMs = atMs }) => its > revision && untimedSinceMs + exactMs < atMs,
  );
  const [fromMs, last] = [inDoubt[0]?.untimedSinceMs, inDoubt.at(-1)];
  if (fromMs === undefined || last === undefined) return undefined;
  return { fromMs, toMs: last.ms, next: { revision: last.revision, step: 0 } };
}

/** Finds the newest base backup that leads to a revision, and the segments after it; undefined if there is none. */
export function planFormat1(catalog: Catalog, revision: number, step: number): RestorePlan | undefined {
  const untilMs = step || Number.POSITIVE_INFINITY;
  // A later base backup at the same revision has later users and leases.
  const bases = catalog.copies.filter((base) => base.revision <= revision).toReversed();
  for (const base of [...bases.filter(({ atMs }) => atMs <= untilMs), ...bases]) {
    const changes = chain(catalog, base, revision, untilMs);
    if (Math.max(base.revision, changes.at(-1)?.to ?? 0) >= revision) return { copy: base, changes };
  }
  return undefined;
}

/**
 * The segments from a base backup up to a revision, or as far as they go. Those without a new revision have changes of
 * leases and users, and count only if they were stored between the base backup and `untilMs`.
 */
function chain(
  { changes }: Catalog,
  { revision: from, atMs }: BaseBackup,
  to: number,
  untilMs: number,
): readonly Segment[] {
  const chosen: Segment[] = [];
  const sorted = changes.toSorted((a, b) => a.after - b.after || a.fromMs - b.fromMs);
  for (let [at, reached] = [0, from]; ;) {
    let best: Segment | undefined;
    for (let next = sorted[at]; next !== undefined && next.after <= reached; next = sorted[++at]) {
      if (next.to > (best?.to ?? reached)) best = next;
      const isNews = next.fromMs >= atMs && next.fromMs <= untilMs;
      if (next.after === reached && next.to === reached && isNews) chosen.push(next);
    }
    if (best === undefined || reached >= to) return chosen;
    chosen.push(best);
    reached = best.to;
  }
}

/** The revision up to which history was compacted at a revision; 0 if the plan's segments do not tell. */
export async function format1Compaction({ changes }: RestorePlan, reading: Reading, revision: number): Promise<number> {
  for (const { name } of changes.toReversed()) {
    const mark = (await marksIn(name, reading)).findLast((each) => each.revision <= revision);
    if (mark !== undefined) return mark.compactRevision;
  }
  return 0;
}

/** `untimedSinceMs` is set if the revisions since the last mark were made at unknown times after it. */
async function marksIn(name: string, { target, format }: Reading) {
  const marks = [];
  for await (const block of decodeObject(await target.get(name), format, name)) {
    for (const { kind, key, value } of readEntries(block)) {
      if (kind !== entryKind.mark) continue;
      const untimedSinceMs = value.length > 16 ? readNumber(value, 16) : undefined;
      const [ms, revision, compactRevision] = [readNumber(key, 0), readNumber(value, 0), readNumber(value, 8)];
      marks.push({ ms, revision, compactRevision, untimedSinceMs });
    }
  }
  return marks;
}
