import { BackupError } from '../backup-error.ts';
import type { Catalog, Changes, Copy } from './catalog.ts';

/** What has to be read to restore a revision. */
export interface RestorePlan {
  readonly copy: Copy;
  /** In order; each continues where the one before ended, or overlaps with it. */
  readonly changes: readonly Changes[];
}

/** A span of revisions and time to which a cluster can be restored. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  readonly fromRevision: number;
  readonly toRevision: number;
}

/** Finds the newest copy from which a revision can be reached, and the changes after it; undefined if there is none. */
export function planRevision(catalog: Catalog, revision: number, untilMs?: number): RestorePlan | undefined {
  for (const copy of catalog.copies.toReversed()) {
    if (copy.revision > revision) continue;
    const changes = chain(catalog, copy, revision, untilMs);
    if (endOf(copy, changes) >= revision) return { copy, changes };
  }
  return undefined;
}

/** Adds the changes after those of a plan, up to a time. */
export function extendPlan(catalog: Catalog, { copy }: RestorePlan, untilMs: number): RestorePlan {
  const changes = chain(catalog, copy, Number.POSITIVE_INFINITY, untilMs);
  return { copy, changes: changes.filter(({ fromMs }) => fromMs <= untilMs) };
}

/** The revision that a plan can restore at most. */
export function planEnd({ copy, changes }: RestorePlan): number {
  return endOf(copy, changes);
}

/** The spans of a history that can be restored, oldest first. Between two of them there is a gap. */
export function reachableSpans(catalog: Catalog): readonly Span[] {
  const spans: Span[] = [];
  for (const copy of catalog.copies) {
    const toRevision = endOf(copy, chain(catalog, copy, Number.POSITIVE_INFINITY));
    // Pieces without changes say that there were none until then.
    const seenMs = catalog.changes.filter(({ to }) => to === toRevision).map(({ toMs }) => toMs);
    const toMs = Math.max(copy.atMs, ...seenMs);
    const previous = spans.at(-1);
    if (previous === undefined || previous.toRevision < copy.revision) {
      spans.push({ fromMs: copy.atMs, toMs, fromRevision: copy.revision, toRevision });
    } else {
      spans[spans.length - 1] = { ...previous, toMs, toRevision };
    }
  }
  return spans;
}

/** Why something cannot be restored, with what can. */
export function unreachable(what: string, catalogs: readonly Catalog[]): BackupError {
  const spans = catalogs.toReversed().flatMap(reachableSpans);
  const texts = spans.map(
    ({ fromMs, toMs, fromRevision, toRevision }) =>
      `${timeText(fromMs)} to ${timeText(toMs)} (revisions ${fromRevision} to ${toRevision})`,
  );
  const lack =
    catalogs.length === 0
      ? 'there are none; if there were some, check that their disk is mounted'
      : 'there is no complete copy of the database yet';
  const reach = texts.length === 0 ? lack : `they reach ${texts.join(', ')}`;
  return new BackupError('unreachable', `no backup has ${what}: ${reach}`);
}

/** A time as messages and tables show it. */
export function timeText(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}

/**
 * The changes that continue from a copy as far as a revision, or as far as they go. Pieces without a new revision have
 * changes of leases and users. Those from before the copy are left out, and so are those from after `untilMs`.
 */
function chain(
  { changes }: Catalog,
  { revision: from, atMs }: Copy,
  to: number,
  untilMs = Number.POSITIVE_INFINITY,
): readonly Changes[] {
  const chosen: Changes[] = [];
  let reached = from;
  for (let at = 0; ; ) {
    let best: Changes | undefined;
    for (let next = changes[at]; next !== undefined && next.after <= reached; next = changes[++at]) {
      if (next.to > (best?.to ?? reached)) best = next;
      const isNews = next.fromMs >= atMs && next.fromMs <= untilMs;
      if (next.after === reached && next.to === reached && isNews) chosen.push(next);
    }
    if (best === undefined || reached >= to) return chosen;
    chosen.push(best);
    reached = best.to;
  }
}

/** The revision that a chain reaches. */
function endOf(copy: Copy, changes: readonly Changes[]): number {
  return Math.max(copy.revision, changes.at(-1)?.to ?? 0);
}
