import { BackupError, type Catalog, type PointQuery, reachableSpans, readCatalogs } from '@quorate/backup';
import {
  branchOf,
  isBefore,
  newestKnown,
  pointId,
  shortIdOf,
  spansOf,
  type Window,
  windowsOf,
  writerOfBase,
} from '@quorate/backup/catalog';
import type { SeededRandom } from '@quorate/ports/simulated';
import { differenceOf, endRevisionOf, type RestoredContent, restoreContent } from '../checks/restored-content.ts';
import { Violation } from '../checks/violation.ts';
import { dayMs, periodMs } from './calendar.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { World } from './world.ts';

/** A restore by time may leave out the changes of this many milliseconds without saying so. */
const exactMs = 3000;
/** What operators raise revisions by. It is small, so that restores of restores need multiples of it. */
const bumpRevision = 1000;
/** A verification has read the objects at most this many milliseconds before it ends. */
const verifyingMsMax = 2 * periodMs;

/** A window that the listing shows, and the entries of its cluster that it stands for. */
export interface Promised {
  readonly catalog: Catalog;
  readonly timeline: string;
  readonly window: Window;
  readonly model: ClusterModel;
  readonly first: number;
  readonly last: number;
  /** Whether clones have written to it side by side. For all but the first, `timeline` is the id of a writer. */
  readonly isForked: boolean;
  /** Whether it begins with the base backup of a clone, which the branch does not continue. */
  readonly isMixed: boolean;
}

/** A restore that was found right, and the entry that it stands for. */
export interface Checked extends RestoredContent {
  readonly model: ClusterModel;
  readonly index: number;
  /** False if it may have a wrong value, and says so or cannot know yet. */
  readonly isSound: boolean;
  /** Set if the request was refused, and this is the point before it: the revision of the point after it. */
  readonly offeredUpTo?: number;
}

const listings = new WeakMap<World, { readonly version: number; readonly all: Promise<readonly Promised[]> }>();

export function readPromises(world: World): Promise<readonly Promised[]> {
  const [last, { version }] = [listings.get(world), world.target];
  const listing = last?.version === version ? last : { version, all: listPromises(world) };
  listings.set(world, listing);
  return listing.all;
}

async function listPromises({ target, writers }: World): Promise<readonly Promised[]> {
  const modelOf = (writer: string) => writers.get(writer) as ClusterModel;
  return (await readCatalogs(target)).flatMap((catalog) =>
    windowsOf(catalog).flatMap((window) => {
      const tip = branchOf(window).at(-1);
      const model = modelOf(tip?.writer ?? writerOfBase(window.copies[0]));
      const isOfClone = (writer: string, end: Window['to']) =>
        modelOf(writer) !== model && modelOf(writer).indexOf(end) > model.lastSharedWith(modelOf(writer));
      const others = window.changes.filter(({ writer, end }) => isOfClone(writer, end));
      const promised = (each: ClusterModel, timeline: string, to: Window['to']): Promised => {
        const indexes = { first: each.indexOf(window.from), last: each.indexOf(to) };
        const isMixed = modelOf(writerOfBase(window.copies[0])).lastSharedWith(each) < indexes.first;
        const forks = { isForked: others.length > 0, isMixed };
        return { catalog, timeline, window: { ...window, to }, model: each, ...indexes, ...forks };
      };
      const tips = [...new Map(others.map((each) => [each.writer, each])).values()];
      const branches = tips.map(({ writer, end }) => promised(modelOf(writer), writer, end));
      return [promised(model, shortIdOf(catalog.timeline), window.to), ...branches];
    }),
  );
}

/** Restores what a listing promises, and compares it with the model. Its methods throw a Violation. */
export class RestoreCheck {
  readonly #world: World;
  readonly #random: SeededRandom;

  constructor(world: World) {
    this.#world = world;
    this.#random = world.random.fork('restores');
  }

  /** Restores something by its point, its revision or its time. Undefined if that was rightly refused. */
  async any(all: readonly Promised[]): Promise<Checked | undefined> {
    if (all.length === 0) return undefined;
    const promised = this.#world.pick(all, this.#random);
    const { first, last } = promised;
    // Faults have left their traces in the last entries.
    const index = last - this.#random.below(Math.min(last - first, this.#random.oneIn(3) ? last : 100) + 1);
    const way = this.#random.below(4);
    if (way === 0 || promised.isForked) return this.byPoint(promised, index);
    return way === 1 ? this.#byRevision(promised, index, all) : this.#byTime(promised, index, all);
  }

  async byPoint({ model, timeline, window, last }: Promised, index: number): Promise<Checked | undefined> {
    // A segment that was split ends with the records of an entry, at step 0.
    const step = index === last && window.to.step === 0 ? 0 : index;
    const point = pointId({ timeline, revision: model.at(index).revision, step });
    const found = await this.#restore({ point }, false);
    if (found !== undefined) this.#compare(found, index, point);
    return found;
  }

  /** Restores without naming anything. Of several clusters that write, none may be chosen silently. */
  async newest(model: ClusterModel, index: number, hasRivals: boolean, mustBe = false): Promise<void> {
    const found = await this.#restore({}, hasRivals, false, hasRivals ? undefined : model);
    if (found === undefined) return;
    this.#world.count('default restores');
    if (mustBe)
      throw new Violation('a lost disk makes the operator choose', `${found.point} of ${model.name} was taken`);
    if (found.isSuspect) throw new Violation('the newest state is restored', `${found.point} is suspect`);
    if (found.model.lastSharedWith(model) < index)
      throw new Violation('the newest state is restored', `${found.point} is not of ${model.name}`);
    this.#compare(found, index, 'the newest state');
  }

  /** Restores another member with what the first restore has printed. */
  async otherMember(first: Checked): Promise<RestoredContent> {
    const { target, format } = this.#world;
    const point = `${first.point}+${first.raise}`;
    const other = await restoreContent({ ...format, target, point, allowsSuspect: true, name: 'default' });
    if (other.digest === first.digest) return other;
    const difference = differenceOf([...first.keys, ...first.state], [...other.keys, ...other.state]);
    const compactions = `is compacted to ${other.compactRevision}, the first to ${first.compactRevision}`;
    throw new Violation('all members are restored alike', `${point} ${difference ?? compactions}`);
  }

  async #byRevision(promised: Promised, index: number, all: readonly Promised[]): Promise<Checked | undefined> {
    const { model, timeline } = promised;
    const { revision } = model.at(index);
    const first = Math.max(promised.first, model.indexOf({ revision, step: 0 }));
    const last = Math.min(promised.last, model.indexOf({ revision: revision + 1, step: 0 }) - 1);
    const query = this.#random.oneIn(2) ? { revision } : { revision, timeline };
    const having = all.filter(({ window: { from, to }, ...each }) => {
      return (
        from.revision <= revision && revision <= to.revision && each.timeline === (query.timeline ?? each.timeline)
      );
    });
    const found = await this.#restore(query, having.length > 1);
    if (found === undefined) return undefined;
    if (found.offeredUpTo !== undefined) {
      const isAround = found.revision < revision && revision < found.offeredUpTo;
      if (isAround && found.model.isInDoubt(found.index, found.index + 1)) return found;
      throw new Violation('only what may lack changes is refused', `revision ${revision} is offered ${found.point}`);
    }
    const isHidden = model.isInDoubt(first, last) || this.#world.target.flipped.size > 0;
    if (found.revision !== revision || (!isHidden && having.length > 1)) {
      throw new Violation('an ambiguous revision is refused', `revision ${revision} gave ${found.point}`);
    }
    if (!isHidden) this.#compare(found, last, `the latest point of revision ${revision}`);
    return found;
  }

  async #byTime(promised: Promised, index: number, all: readonly Promised[]): Promise<Checked | undefined> {
    const { calendar, target } = this.#world;
    const spans = spansOf(promised.window);
    const span = this.#world.pick(spans, this.#random);
    const nearMs = calendar.wallMsAt(promised.model.at(index).atMs + this.#random.below(8000));
    const isPromised = spans.some(({ fromMs, toMs }) => fromMs <= nearMs && nearMs <= toMs);
    const atMs = isPromised
      ? nearMs
      : Math.round(span.fromMs + ((span.toMs - span.fromMs) * this.#random.below(9)) / 8);
    const query = this.#random.oneIn(2) ? { atMs } : { atMs, timeline: promised.timeline };
    const trueTimes = calendar.trueTimesOf(atMs, exactMs);
    // Another cluster may have been running then, even if it has not stored that time.
    const isRival = ({ timeline, catalog }: Promised) =>
      timeline !== promised.timeline &&
      [
        ...reachableSpans(catalog),
        ...catalog.changes.map(({ fromMs, mostMs }) => ({ fromMs, toMs: mostMs })),
        { fromMs: catalog.timeline.begunMs, toMs: newestKnown(catalog).atMs + periodMs },
      ].some(({ fromMs, toMs }) => fromMs - exactMs <= atMs && atMs <= toMs + exactMs);
    // A time that nobody saw looks skipped if the clock was later set back to shortly before it.
    const seemsSkipped = trueTimes.some((trueMs) => {
      const at = promised.model.indexAt(trueMs);
      const isUnseen = calendar.wasCalm(trueMs, trueMs) || promised.model.isInDoubt(at) || trueTimes.length > 1;
      return isUnseen && calendar.hasReturned(trueMs, atMs - dayMs, atMs);
    });
    const mayBeAmbiguous = trueTimes.length > 1 || (!query.timeline && all.some(isRival));
    const found = await this.#restore(query, mayBeAmbiguous, seemsSkipped);
    if (found === undefined) return undefined;
    const { model, offeredUpTo } = found;
    const isRight = (trueMs: number): boolean => {
      const [least, most] = [model.indexAt(trueMs - exactMs), model.indexAt(trueMs + 1)];
      const isUnseen = calendar.wasCalm(trueMs, trueMs) || model.isInDoubt(found.index, most);
      if (found.index > most) return false;
      const { revision } = model.at(least);
      if (offeredUpTo !== undefined) {
        return (isUnseen || calendar.hasStepped(trueMs - exactMs, trueMs + exactMs)) && revision <= offeredUpTo;
      }
      const isLeftOut = model.entries.slice(found.index + 1, least + 1).some(({ changesState }) => changesState);
      return revision <= found.revision && !isLeftOut;
    };
    if (offeredUpTo !== undefined) this.#world.count('refused times');
    // A segment that cannot be read takes its times with it.
    if (trueTimes.some(isRight) || target.flipped.size > 0) return found;
    const wanted = trueTimes.map((trueMs) => `entry ${model.indexAt(trueMs)} at ${trueMs}`).join(' or ');
    const detail = `${JSON.stringify(query)} gave ${found.point}, offered up to ${offeredUpTo}, not ${wanted}`;
    throw new Violation('a time gives the state of that time', detail);
  }

  /**
   * Restores a member, and checks that it has what the model has at the point that the restore names. If the gauge of a
   * cluster is `green`, only what nobody can know yet excuses a refusal.
   */
  async #restore(
    query: PointQuery,
    mayBeAmbiguous: boolean,
    mayBeUnreachable = false,
    green?: ClusterModel,
  ): Promise<Checked | undefined> {
    const world = this.#world;
    const { target, format, tainted, unmarked } = world;
    const all = await readPromises(world);
    const candidates = all.filter(
      ({ timeline }) => (query.point?.slice(0, 8) ?? query.timeline ?? timeline) === timeline,
    );
    const isTainted = candidates.some(({ catalog }) => tainted.has(catalog.timeline.id));
    // No listing shows a changed byte, and the segment may be the only one that rules out another cluster.
    const hidesClone = candidates.some(({ catalog }) => catalog.changes.some(({ name }) => target.flipped.has(name)));
    const namesWriter = candidates.every(({ timeline, catalog }) => timeline !== shortIdOf(catalog.timeline));
    const what = JSON.stringify(query);
    const bump = this.#random.oneIn(2) ? { bumpRevision } : {};
    let hasReadFlipped = false;
    const onDamage = (error: BackupError, name: string): void => {
      if (!target.flipped.has(name)) throw new Violation('only damaged objects are called so', error.message);
      hasReadFlipped = true;
    };
    // Only a head can show that a listing is incomplete.
    const { timeline } = all[0]?.catalog ?? {};
    const head = `${timeline?.clusterId}.heads/${timeline?.id}`;
    const hasHead = target.isAnnounced(head);
    const listed = green && timeline && hasHead ? target.duringMerge(timeline.id) : target;
    if (listed !== target) world.count('restores during a merge');
    const common = { ...format, ...bump, target: listed, onDamage };
    let offer: Pick<Checked, 'offeredUpTo'> = {};
    // An operator who names a state takes the way on that its refusal names.
    const asOperator = async (asked: PointQuery): Promise<RestoredContent> => {
      const content = await restoreContent({ ...common, ...asked }).catch((error) => {
        if (!(error instanceof BackupError) || Object.keys(query).length === 0) throw error;
        if (error.message.endsWith('--allow-suspect')) return { ...asked, allowsSuspect: true };
        const [, point, revision] = /before it with --point (\S+).* \(revision (\d+)/.exec(error.message) ?? [];
        if (error.code !== 'uncertain' || point === undefined) throw error;
        offer = { offeredUpTo: Number(revision) };
        return { point };
      });
      if (!('digest' in content)) return asOperator(content);
      if (content.isSuspect && !asked.allowsSuspect) throw new Violation('suspect points are refused', what);
      return content;
    };
    const content = await asOperator(query).catch((error) => {
      if (!(error instanceof BackupError)) throw error;
      const excuses: Partial<Record<string, boolean>> = {
        ambiguous:
          mayBeAmbiguous ||
          (!query.point && hidesClone) ||
          (!namesWriter && (isTainted || candidates.some(({ isForked }) => isForked))),
        unreachable: mayBeUnreachable,
        damaged: hasReadFlipped || isTainted || candidates.some(({ isMixed }) => isMixed),
      };
      if (green !== undefined) {
        const isUnread = target.damagedMs > (world.verifiedMs.get(green) ?? 0) - verifyingMsMax;
        const wrong = [...unmarked, ...world.overlapping];
        const isUncompared = wrong.some((name) => world.writers.get(name.slice(-8)) === green);
        const isUnknown = (isUnread && (hasReadFlipped || hidesClone)) || (isUncompared && error.code === 'damaged');
        if (!isUnknown) throw new Violation('the gauge is true', `it is green, but ${error.message}`);
        world.count('refused before anybody could know');
      }
      if (!excuses[error.code]) throw new Violation('what is promised can be restored', `${what}: ${error.message}`);
      world.count(`refused as ${error.code}`);
    });
    world.trace.tell('check', () => `${what} gives ${content?.point} ${content?.digest}`);
    if (content === undefined) return undefined;
    const [, revision = 0, step = 0] = content.point.split('-').map(Number);
    const position = { revision, step };
    const own = all.filter(({ timeline }) => timeline === content.point.slice(0, 8));
    const { model } = own.find(({ window }) => !isBefore(window.to, position)) ?? (own.at(-1) as Promised);
    const isUnmarked = [...unmarked].some((name) => name.includes(content.timeline.id));
    const isSound = !isUnmarked && !((content.isSuspect || content.isUnconfirmed) && tainted.has(content.timeline.id));
    const found = { ...content, ...offer, model, isSound, index: model.indexOf(position) };
    this.#compare(found, found.index, what);
    this.#checkRaise(found);
    if (!hasReadFlipped && this.#random.oneIn(3)) await this.otherMember(found);
    world.count(found.hasExactState ? 'exact restores' : 'restores without exact state');
    return found;
  }

  #compare(found: Checked, index: number, what: string): void {
    const { model, point, hasExactState, missingLeases, raise } = found;
    const { revision, compactRevision } = model.at(index);
    const fail = (promise: string, detail: string) => new Violation(promise, `${what} gave ${point}, which ${detail}`);
    const keys = found.revision === revision ? differenceOf(model.keysAt(index), found.keys) : `is not ${revision}`;
    if (keys !== undefined && found.isSound) throw fail('a recovery point has its keys', keys);
    if (keys !== undefined)
      this.#world.count(found.isSuspect ? 'wrong and marked as suspect' : 'wrong before it is known');
    if (missingLeases.length > 0) throw fail('no key outlives its lease', `lacks lease ${missingLeases.join()}`);
    if (!hasExactState && !model.isInDoubt(index)) throw fail('states are exact unless nobody saw them', 'is not');
    if (!hasExactState) return;
    const state = differenceOf(model.stateAt(index), found.state);
    if (state !== undefined) throw fail('a recovery point has its users, roles and leases', state);
    if (raise === 0 && found.compactRevision !== compactRevision && !model.isInDoubt(index)) {
      throw fail(
        'a recovery point has its history',
        `is compacted to ${found.compactRevision}, not ${compactRevision}`,
      );
    }
  }

  #checkRaise({ point, revision, raise, startRevision }: Checked): void {
    const highest = raise === 0 ? 0 : Math.max(0, ...[...this.#world.target.objects.keys()].map(endRevisionOf));
    if (startRevision === revision + raise && startRevision > highest) return;
    throw new Violation(
      'raised revisions never go back',
      `${point}+${raise} starts at ${startRevision}, of ${highest}`,
    );
  }
}
