import { isSucceeded, rivalsOf } from '../ancestry/rivals.ts';
import { byCluster, type Catalog, readOutlines } from '../catalog/catalog.ts';
import { shortIdOf } from '../catalog/names.ts';
import { endedBytesOf, endedMsMin, listPauseMsOf } from './audit.ts';
import type { Shipping } from './shipping.ts';
import type { WriterContext } from './writer-context.ts';

const hourMs = 3600_000;

type Own = Pick<Shipping, 'timeline' | 'tail'>;

/** Tells a writer what other clusters have in the target, and whether they keep a restore from taking its timeline. */
export class RivalWatch {
  readonly #context: WriterContext;
  /** Those with this cluster's id, and the clusters that it was restored from and that have written since. */
  #counts = { timelines: 0, predecessors: 0 };
  /** By the monotonic clock. */
  #sinceMs = 0;
  /** What the last listing of the whole target showed, and when the next one is due at the earliest and latest. */
  #survey: { readonly abandonedBytes: number; readonly soonMs: number; readonly lateMs: number } | undefined;

  constructor(context: WriterContext) {
    this.#context = context;
  }

  get count(): number {
    return this.#counts.timelines + this.#counts.predecessors;
  }

  /** For how long there have been any, in milliseconds; undefined if there are none. */
  get ageMs(): number | undefined {
    return this.count === 0 ? undefined : this.#context.clock.monotonicMs() - this.#sinceMs;
  }

  get abandonedBytes(): number {
    return this.#survey?.abandonedBytes ?? 0;
  }

  /** Another member leads. */
  forget(): void {
    [this.#counts, this.#survey] = [{ timelines: 0, predecessors: 0 }, undefined];
  }

  /** Returns the rivals among the timelines of the cluster's id. */
  onListed(catalogs: readonly Catalog[], own: Own): readonly Catalog[] {
    const catalog = catalogs.find(({ timeline }) => timeline.id === own.timeline.id);
    const rivals = catalog ? rivalsOf(catalog, catalog.changes.length > 0 ? own.tail : undefined, catalogs) : [];
    // Without a base backup, the gauge counts anyway.
    if (!catalog?.copies.length) return rivals;
    const problem = 'another cluster with this id may have a timeline in the backup target, so a restore needs --point';
    this.#report('timelines', rivals.length, own, catalogs[0]?.timeline.begunMs, problem);
    return rivals;
  }

  /** Lists other clusters' backups too: once a day, and more often while there are any, or the target may be full. */
  surveyIfDue(own: Own, mayBeFull: boolean): void {
    const { source, target, clock, logger } = this.#context;
    const nowMs = clock.monotonicMs();
    this.#survey ??= { abandonedBytes: 0, soonMs: nowMs + endedMsMin, lateMs: nowMs + endedMsMin };
    const { abandonedBytes, soonMs, lateMs } = this.#survey;
    if (nowMs < (abandonedBytes > 0 || mayBeFull ? soonMs : lateMs)) return;
    const running = { abandonedBytes, soonMs: nowMs + hourMs, lateMs: nowMs + 24 * hourMs };
    this.#survey = running;
    const onListed = (catalogs: readonly Catalog[]): void => {
      if (this.#survey !== running) return;
      const others = byCluster(catalogs.filter(({ timeline }) => timeline.clusterId !== source.clusterId));
      // A cluster that runs expires its earlier timelines.
      const gone = others.filter((all) => all.every((each) => endedBytesOf([each], clock.wallMs()) > 0));
      const isBefore = ({ timeline, copies }: Catalog) =>
        copies.length > 0 && own.tail.restoredFrom?.[timeline.clusterId];
      const rivals = others.filter((all) => all.some(isBefore) && !isSucceeded(all, own.tail));
      const soonMs = clock.monotonicMs() + Math.max(endedMsMin, listPauseMsOf(catalogs));
      const lateMs = rivals.length > 0 ? soonMs : gone.length < others.length ? running.soonMs : running.lateMs;
      this.#survey = { abandonedBytes: endedBytesOf(gone.flat(), clock.wallMs()), soonMs, lateMs };
      const problem = 'the cluster that this one was restored from has written since, so a restore needs --cluster';
      this.#report('predecessors', rivals.length, own, own.timeline.begunMs, problem);
    };
    readOutlines(target, undefined, clock).then(onListed, (error) => {
      const soonMs = clock.monotonicMs() + endedMsMin;
      if (this.#survey === running) this.#survey = { abandonedBytes, soonMs, lateMs: soonMs };
      logger.debug('the backups of other clusters cannot be listed', { error });
    });
  }

  #report(kind: 'timelines' | 'predecessors', count: number, own: Own, sinceWallMs = 0, problem: string): void {
    const { clock, logger, target } = this.#context;
    // Each leader counts from the same time, unless the clock that named the timeline was ahead.
    if (this.count === 0) this.#sinceMs = clock.monotonicMs() - Math.max(1, clock.wallMs() - sinceWallMs);
    const advice = this.#context.adviceFor({ key: 'backup-rivals/choose', timeline: shortIdOf(own.timeline) });
    if (count > this.#counts[kind]) logger.warn(problem, { 'backup-to': target.url, ...advice });
    this.#counts[kind] = count;
  }
}
