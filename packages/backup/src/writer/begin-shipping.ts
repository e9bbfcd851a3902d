import { assert } from '@quorate/ports';
import {
  findOwnTimeline,
  hasApplied,
  isSameCluster,
  readEnd,
  readSegmentEnd,
  relationTo,
  type SegmentEnd,
  type TimelineEnd,
} from '../ancestry/own-timeline.ts';
import { type Earlier, type Lineage, lineageAfter } from '../ancestry/rivals.ts';
import { ignoreUnlessMissing, ignoreUnreadable } from '../backup-error.ts';
import { type Catalog, isSuspect, newestKnown, newestRunMs } from '../catalog/catalog.ts';
import { chosenNoteName, isFormat1, newTimeline, notesPrefix, numberOf, type Timeline } from '../catalog/names.ts';
import { reportDamage } from '../catalog/notes.ts';
import { clockSkewMsMax, currentTimelines } from '../catalog/spans.ts';
import { readHeads, timelinesMax } from '../object/head.ts';
import { hasNextTimeline } from './latest-objects.ts';
import { tailOf } from './read-batch.ts';
import { Shipping } from './shipping.ts';
import type { WriterContext } from './writer-context.ts';

/** A former leader's objects may arrive late again. What goes on after this many new timelines is a clone. */
const overlapsMax = 2;

export interface Begun {
  readonly shipping: Shipping;
  /**
   * Why it has a new timeline, if that is worth a warning. `unrelated`: the newest one in the target does not lead to
   * the source's data, and one of them has keys. `suspect`: a member whose data differs has written to its own.
   */
  readonly reason?: 'unrelated' | 'suspect' | undefined;
}

/** A timeline that the writer has left. It continues only later ones. */
export interface Left extends Pick<Lineage, 'restoredFrom'> {
  readonly timeline: Timeline;
  /** Whether it did so because another cluster has written to it. */
  readonly isForked: boolean;
  /** The timeline whose cluster an operator has chosen over `timeline` and all before it. */
  readonly asked?: Timeline;
  /** How often in a row it has left one because another timeline overlapped with it. */
  readonly overlaps?: number;
}

/** Continues the cluster's timeline, or else begins one. With `mayWait`, it rejects if a silent member is needed. */
export async function beginShipping(
  context: WriterContext,
  catalogs: readonly Catalog[],
  left: Left | undefined,
  mayWait: boolean,
): Promise<Begun> {
  const { source, target, format, clock } = context;
  const runMs = newestRunMs(catalogs);
  const later = catalogs.filter(({ timeline }) => isLater(timeline, left));
  const end = await findOwnTimeline(later, context);
  const hasSuspects = end !== undefined && isSuspect(end.catalog);
  if (end?.summary !== undefined && !hasSuspects) {
    await reportDamage(target, end.timeline, end.damaged).catch(() => {});
    return { shipping: shippingAfter(context, end, runMs, end.catalog === catalogs[0]) };
  }
  const [newest] = catalogs;
  const number = (newest === undefined ? 0 : numberOf(newest.timeline)) + 1;
  const random = Buffer.from(format.random.bytes(4)).toString('hex');
  const timeline = newTimeline(source.clusterId, number, clock.wallMs(), random);
  // The operator has not seen a timeline that was begun since.
  const asked = left?.timeline.id === newest?.timeline.id ? left?.asked : undefined;
  if (asked) await target.put(chosenNoteName(asked, timeline), new Uint8Array(0));
  const lineage: Lineage = asked
    ? { rivals: [], chosen: timeline.id }
    : await lineageOf(context, catalogs, end, left, mayWait);
  const before = lineage.restoredFrom ?? left?.restoredFrom;
  // The operator has also chosen it over what the clusters that it was restored from have written so far.
  const restoredFrom =
    asked && before ? Object.fromEntries(Object.keys(before).map((id) => [id, timeline.begunMs])) : before;
  const shipping = await shippingFromNow(context, { timeline, runMs, tail: { ...lineage, restoredFrom } });
  // Nothing proves whose an empty base backup is. The writes between it and the next one cannot be restored.
  const leavesGap = newest !== undefined && newest.copies.length > 0 && shipping.position.revision > 1;
  const isUnrelated = end === undefined && newest !== undefined && (leavesGap || newestKnown(newest).end.revision > 1);
  return { shipping, reason: hasSuspects ? 'suspect' : isUnrelated && !left ? 'unrelated' : undefined };
}

/**
 * Continues the cluster's timeline without a listing, if its head says where. `isCovered` is what the last writer knew
 * of it.
 */
export async function shippingFromHead(
  context: WriterContext,
  left: Left | undefined,
): Promise<{ readonly shipping: Shipping; readonly isCovered: boolean } | undefined> {
  let runMs = 0;
  let newest: Timeline | undefined;
  for await (const { timeline, segment, isCovered } of readHeads(context, context.source.clusterId)) {
    runMs = Math.max(runMs, segment.runMs);
    newest ??= timeline;
    const end = await readSegmentEnd(timeline, segment, context).catch(ignoreUnreadable);
    if (end === undefined || !isLater(timeline, left)) return undefined;
    if ((await relationTo(context, end)) !== 'own') continue;
    // The source may be a clone with a timeline of its own, unless it remembers this one.
    if (end.summary?.chosen !== undefined && context.memory.value.timelineId !== timeline.id) return undefined;
    const notes = (await context.target.list(notesPrefix(timeline))).map(({ name }) => name);
    if (isSuspect({ timeline, notes })) return undefined;
    // A restore would take a later timeline that has no head. Only a listing shows the running time to outlast.
    if (await hasNextTimeline(context.target, newest)) return undefined;
    const shipping = shippingAfter(context, end, runMs, timeline === newest);
    return { shipping, isCovered: isCovered && notes.length === 0 };
  }
  return undefined;
}

/** Ships what follows the source's newest position. None of it can be restored until there is a base backup. */
export async function shippingFromNow(
  context: WriterContext,
  { timeline, runMs, tail: before }: Pick<Shipping, 'timeline' | 'runMs'> & { readonly tail: Lineage },
): Promise<Shipping> {
  const { source } = context;
  const view = await source.open();
  const { revision, step = 0, compactRevision = source.compactRevision } = view;
  view.close();
  const tail = { end: { revision, step }, compactRevision, hasState: true, authRevision: source.authRevision ?? 0 };
  const { rivals, chosen, restoredFrom } = before;
  const first = { ...tail, rivals, chosen, restoredFrom, mark: undefined, lastRecord: undefined };
  return new Shipping(context, { timeline, runMs, tail: first, last: undefined });
}

function shippingAfter(context: WriterContext, end: SegmentEnd, knownRunMs: number, isNewest: boolean): Shipping {
  const { timeline, segment, summary, lastRecord } = end;
  assert(summary !== undefined, 'only a timeline of format 2 is continued');
  const { source, memory } = context;
  const isBehind = source.step !== undefined && source.revision < segment.end.revision;
  assert(
    timeline.clusterId === source.clusterId && !isBehind,
    'one cluster: a member has the timeline that it continues',
  );
  const tail = tailOf(summary, lastRecord, segment.authRevision);
  // The same last record says nothing about users, roles and leases. The stamp proves that they are the source's. Under
  // load the log keeps only a few seconds, so it is enough that this process has followed the timeline.
  const hasFollowed = memory.confirmedTimelineId === timeline.id;
  const isProven = tail.stamp ? (hasApplied(context, tail.stamp) ?? hasFollowed) : source.stamp?.() === undefined;
  const hasState = tail.hasState && isProven;
  // A restore passes over an earlier timeline unless it has clearly outlasted the beginning of the newest one.
  const runMs = knownRunMs + (isNewest ? 0 : clockSkewMsMax);
  return new Shipping(context, { timeline, runMs, tail: { ...tail, hasState }, last: segment });
}

function isLater(timeline: Timeline, than: Left | undefined): boolean {
  return than === undefined || numberOf(timeline) > numberOf(than.timeline);
}

/**
 * Whether a restore would take other timelines of this very cluster for those of a clone. That happens when a former
 * leader's objects arrive after the next one has listed the target. Only a new timeline settles it. Undefined while
 * only a silent member could tell, or neither timeline has keys.
 */
export async function overlapsWithItself(
  context: WriterContext,
  catalogs: readonly Catalog[],
  shipping: Shipping,
  left: Left | undefined,
): Promise<boolean | undefined> {
  const { timeline, tail, hasStored } = shipping;
  const settled = (left?.overlaps ?? overlapsMax) < overlapsMax ? undefined : left;
  const others = currentTimelines(catalogs).filter((each) => each.timeline.id !== timeline.id);
  if (!hasStored || !others.some((each) => isLater(each.timeline, settled))) return false;
  for (const catalog of others) {
    const end = await readEnd(catalog, context).catch(ignoreUnreadable);
    if (end === undefined || end.summary?.rivals?.some((id) => !tail.rivals?.includes(id))) return false;
    if (isBlank(end) && !tail.rivals?.includes(catalog.timeline.id)) {
      // Two clusters without keys would pass over each other in turn.
      if (tail.end.revision === 1) return undefined;
      continue;
    }
    const isAncestor = await descends(context, end, tail, false);
    if (!isAncestor) return isAncestor;
  }
  return true;
}

/** Whether a member's timeline has neither keys that a restore could miss, nor a stamp that could prove whose it is. */
function isBlank({ catalog, segment, summary, damaged }: TimelineEnd): boolean {
  if (summary === undefined || segment.kind === 'polled' || damaged.length + catalog.damaged.length > 0) return false;
  return newestKnown(catalog).end.revision === 1 && !summary.stamp && !summary.chosen;
}

/**
 * What a timeline that the source begins says about the others. `own` is one that it continues, but must not write to.
 */
async function lineageOf(
  context: WriterContext,
  catalogs: readonly Catalog[],
  own: TimelineEnd | undefined,
  left: Left | undefined,
  mayWait: boolean,
): Promise<Lineage> {
  const restorable = catalogs.filter((each) => each.copies.length > 0 || each === own?.catalog);
  const forkedId = catalogs.find(({ timeline }) => left?.isForked && timeline.id === left.timeline.id)?.timeline.id;
  if (forkedId === undefined && (await isNewlyRestored(context, restorable))) {
    const before = (restorable[0] && (await readAnyEnd(context, restorable[0])))?.summary?.restoredFrom;
    return { rivals: [], restoredFrom: { ...before, ...(await context.memory.restoredFrom(context.clock.wallMs())) } };
  }
  const current: Earlier[] = [];
  const candidates = currentTimelines(restorable);
  for (const catalog of candidates) {
    const end = await readAnyEnd(context, catalog);
    const isAncestor = end ? await descends(context, end, own?.summary, candidates.length === 1) : false;
    if (mayWait && isAncestor === undefined) {
      throw new Error('a member that may know whether the last timeline is of this cluster does not respond');
    }
    current.push({ catalog, lineage: end?.summary, isAncestor: isAncestor ?? false });
  }
  return lineageAfter(current, catalogs, forkedId);
}

/** Whoever has restored a cluster has chosen it, but only over the timelines before its first. */
async function isNewlyRestored(context: WriterContext, restorable: readonly Catalog[]): Promise<boolean> {
  const { origin, originId } = context.source;
  if (origin === undefined) return false;
  for (const [index, catalog] of restorable.slice(0, timelinesMax).entries()) {
    const end = await readAnyEnd(context, catalog);
    const stamp = end?.summary?.stamp;
    // The same data counts under any id: a chart restores its old snapshot by itself when all volumes are lost.
    const isOwn = stamp?.origin === origin || (originId !== undefined && stamp?.originId === originId);
    if (end ? isOwn : index === 0 && !isFormat1(catalog.timeline)) return false;
  }
  return true;
}

/** The key may have been set since. */
function readAnyEnd({ target, format }: WriterContext, catalog: Catalog): Promise<TimelineEnd | undefined> {
  return readEnd(catalog, { target, format: { ...format, allowsUnencrypted: true } }).catch(ignoreUnlessMissing);
}

/**
 * Whether the source has all changes of a timeline, so that a restore may pass over that one; undefined while only a
 * silent member could tell. `own` is of a timeline that the source continues, if there is one. `isAlone` says that no
 * other timeline was written at the same time.
 */
async function descends(
  context: WriterContext,
  end: SegmentEnd,
  own: Lineage | undefined,
  isAlone: boolean,
): Promise<boolean | undefined> {
  const { rivals = [], chosen } = end.summary ?? {};
  // The operator chooses an idle original over its clone. The clone still has the original's last entry, and its next
  // timeline would undo the choice.
  if (own !== undefined && chosen !== undefined && chosen !== own.chosen) return false;
  const relation = await relationTo(context, end);
  if (relation === 'pending') return undefined;
  if (relation !== 'unknown') return isSameCluster(relation);
  // etcd shows no log, so no proof outlasts a compaction, and each long pause of `backup run` would make restores ask.
  const isPolled = end.segment.kind === 'polled' && context.source.step === undefined;
  const isContested = rivals.length > 0 || chosen !== own?.chosen;
  return isPolled && isAlone && (!isContested || context.memory.value.timelineId === end.timeline.id);
}
