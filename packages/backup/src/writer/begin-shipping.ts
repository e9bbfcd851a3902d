import { assert } from '@quorate/ports';
import { type Catalog, isSuspect, newestKnown } from '../catalog/catalog.ts';
import { type History, isFormat1, newTimeline, notesPrefix, numberOf } from '../catalog/names.ts';
import { currentTimelines } from '../catalog/spans.ts';
import type { Milestones } from '../piece/segment.ts';
import { descentOf, rivalsNamedBy } from '../restore/rivals.ts';
import { reportDamage } from '../verify/checks.ts';
import { readHeads } from './heads.ts';
import {
  findOwnTimeline,
  ignoreUnreadable,
  readEnd,
  readSegmentEnd,
  relationTo,
  type SegmentEnd,
} from './own-timeline.ts';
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
export interface Left {
  readonly history: History;
  /** Whether it did so because another cluster has written to it. */
  readonly isForked: boolean;
  /** Whether an operator has chosen this cluster over that timeline and all before it. */
  readonly isChosen?: boolean;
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
  const end = await findOwnTimeline(
    catalogs.filter(({ history }) => isLater(history, left)),
    context,
  );
  const hasSuspects = end !== undefined && isSuspect(end.catalog);
  if (end?.summary !== undefined && !hasSuspects) {
    await reportDamage(target, end.history, end.damaged).catch(() => {});
    return { shipping: shippingAfter(context, end, runMs) };
  }
  const [newest] = catalogs;
  const number = (newest === undefined ? 0 : numberOf(newest.history)) + 1;
  const random = Buffer.from(format.random.bytes(4)).toString('hex');
  const forked = left?.isForked ? left.history : undefined;
  const isChosen = left?.isChosen && left.history.id === newest?.history.id;
  const rivals = isChosen
    ? []
    : end
      ? inheritedRivals(catalogs, end.catalog, end)
      : await rivalsOf(context, catalogs, forked, mayWait);
  const history = newTimeline(source.clusterId, number, clock.wallMs(), random);
  const shipping = await shippingFromNow(context, { history, runMs, rivals });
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
  for await (const { history, segment, isCovered } of readHeads(context)) {
    runMs = Math.max(runMs, segment.runMs);
    const end = await readSegmentEnd(history, segment, context).catch(ignoreUnreadable);
    if (end === undefined || !isLater(history, left)) return undefined;
    if ((await relationTo(context.source, end)) !== 'own') continue;
    const notes = (await context.target.list(notesPrefix(history))).map(({ name }) => name);
    if (isSuspect({ history, notes })) return undefined;
    return { shipping: shippingAfter(context, end, runMs), isCovered: isCovered && notes.length === 0 };
  }
  return undefined;
}

/** Ships what follows the source's newest position. None of it can be restored until there is a base backup. */
export async function shippingFromNow(
  context: WriterContext,
  { history, runMs, rivals }: Pick<Shipping, 'history' | 'runMs' | 'rivals'>,
): Promise<Shipping> {
  const { source } = context;
  const view = await source.open();
  const { revision, step = 0, compactRevision = source.compactRevision } = view;
  view.close();
  const tail = { end: { revision, step }, compactRevision, hasState: true, authRevision: source.authRevision ?? 0 };
  const start = { history, runMs, tail: { ...tail, rivals, mark: undefined, lastRecord: undefined }, last: undefined };
  return new Shipping(context, start);
}

/** For how long writers have run so far. */
export function newestRunMs(catalogs: readonly Catalog[]): number {
  return catalogs.reduce((ms, each) => (isFormat1(each.history) ? ms : Math.max(ms, newestKnown(each).runMs)), 0);
}

function shippingAfter(context: WriterContext, end: SegmentEnd, runMs: number): Shipping {
  const { history, segment, summary, lastRecord } = end;
  assert(summary !== undefined, 'only a timeline of format 2 is continued');
  void rememberMilestones(context, summary.milestones);
  return new Shipping(context, {
    history,
    runMs,
    tail: tailOf(summary, lastRecord, segment.authRevision),
    last: segment,
  });
}

function isLater(history: History, than: Left | undefined): boolean {
  return than === undefined || numberOf(history) > numberOf(than.history);
}

/** Adds those that the source has seen, and those of a segment that it continues. */
export async function rememberMilestones({ source, memory }: WriterContext, inherited?: Milestones): Promise<void> {
  await memory.settled;
  const all = Object.entries({ ...inherited, ...memory.value.milestones, ...source.milestones?.() });
  // The file may have outlived the member's data.
  const reached = all.filter(([index]) => Number(index) <= (source.step ?? 0));
  if (all.length > 0) memory.update({ milestones: Object.fromEntries(reached) });
}

/**
 * Whether the milestones show that a segment's cluster began as this one did; undefined if they have none in common.
 * A member that has caught up by snapshot lacks them, and asks the others.
 */
async function hasSameMilestones(
  context: WriterContext,
  { summary }: SegmentEnd,
  mayWait = false,
): Promise<boolean | undefined> {
  await rememberMilestones(context);
  const stored = Object.entries(summary?.milestones ?? {});
  const compare = (known: Milestones = {}) => stored.flatMap(([at, crc]) => (at in known ? [known[at] === crc] : []));
  const own = compare(context.memory.value.milestones);
  const answers = own.length === 0 && stored.length > 0 ? ((await context.source.othersMilestones?.()) ?? []) : [];
  const matches = [...own, ...answers.flatMap((answer) => compare(answer))];
  if (matches.length > 0) return !matches.includes(false);
  if (!mayWait || !answers.includes(undefined)) return undefined;
  throw new Error('a member that may know whether the last timeline is of this cluster does not respond');
}

/**
 * Whether a restore would take other timelines of this very cluster for those of a clone. That happens when a former
 * leader's objects arrive after the next one has listed the target. Only a new timeline settles it.
 */
export async function overlapsWithItself(
  context: WriterContext,
  catalogs: readonly Catalog[],
  shipping: Shipping,
  left: Left | undefined,
): Promise<boolean> {
  if (!shipping.hasStored) return false;
  const settled = (left?.overlaps ?? overlapsMax) < overlapsMax ? undefined : left;
  for (const catalog of currentTimelines(catalogs)) {
    if (catalog.history.id === shipping.history.id || !isLater(catalog.history, settled)) continue;
    const end = await readEnd(catalog, context).catch(ignoreUnreadable);
    const { stamp, rivals = [] } = end?.summary ?? {};
    if (end === undefined) continue;
    // Just after a snapshot, the log has no entry for a stamp.
    const hasStamps = stamp !== undefined && shipping.tail.stamp !== undefined;
    if (!hasStamps && !(await hasSameMilestones(context, end))) continue;
    if (rivals.some((id) => !shipping.rivals?.includes(id))) continue;
    const relation = await relationTo(context.source, end);
    if (relation === 'unknown' ? await hasSameMilestones(context, end) : relation !== 'foreign') return true;
  }
  return false;
}

/**
 * The timelines whose newest state a restore must not pass over in favour of one that the source begins: the last one
 * that can be restored, unless the source descends from it, and those that the same holds for there.
 */
async function rivalsOf(
  context: WriterContext,
  catalogs: readonly Catalog[],
  forked: History | undefined,
  mayWait: boolean,
): Promise<readonly string[]> {
  const { source, memory } = context;
  const previous = catalogs.find(({ copies }) => copies.length > 0);
  if (previous === undefined) return [];
  // The key may have been set since. An object that was merged meanwhile needs another listing.
  const end = await readEnd(previous, { ...context, format: { ...context.format, allowsUnencrypted: true } }).catch(
    (error) => (error.code === 'missing' ? Promise.reject(error) : ignoreUnreadable(error)),
  );
  const [stamp, rivals] = [end?.summary?.stamp, inheritedRivals(catalogs, previous, end)];
  const isUnreadable = end === undefined && !isFormat1(previous.history);
  const isForked = forked !== undefined && catalogs.some(({ history }) => history.id === forked.id);
  // Whoever has restored the cluster has made the choice.
  if (!isForked && !isUnreadable && source.origin !== undefined && source.origin !== stamp?.origin) return [];
  const { revision } = newestKnown(previous).end;
  const relation = end ? await relationTo(source, end) : source.revision < revision ? 'foreign' : 'unknown';
  // A member that still has its disk remembers the milestones, or the timeline. A clone has the same early milestones.
  const isRemembered = memory.value.timelineId === previous.history.id;
  const isAlike = end && (await hasSameMilestones(context, end, mayWait && relation === 'unknown' && !isRemembered));
  const isKnown = isRemembered || (isAlike === true && rivals.length === 0);
  const isStranger = isAlike === false || (!isKnown && (isUnreadable || (stamp !== undefined && memory.isDurable)));
  // A source without a log cannot say that it was restored.
  const mayBeRestored =
    !isUnreadable && stamp === undefined && end?.segment.kind !== 'polled' && source.revision >= revision;
  const isRival = revision > 1 && !mayBeRestored && (relation === 'foreign' || (relation === 'unknown' && isStranger));
  // The next leader may have only the early ones.
  if (isAlike && !isRival) await rememberMilestones(context, end?.summary?.milestones);
  const ids = [...rivals, ...(isRival ? [previous.history.id] : []), ...(isForked ? [forked.id] : [])];
  return catalogs.map(({ history }) => history.id).filter((id) => ids.includes(id));
}

function inheritedRivals(catalogs: readonly Catalog[], from: Catalog, end: SegmentEnd | undefined): readonly string[] {
  const named = rivalsNamedBy(catalogs.slice(catalogs.indexOf(from)), descentOf(end));
  return end?.summary?.rivals ?? named.map(({ history }) => history.id);
}
