import { newestKnown, readCatalogs } from '../catalog/catalog.ts';
import { isFormat1 } from '../catalog/names.ts';
import { endOfRevision, isBefore, type Position } from '../catalog/position.ts';
import { windowsOf } from '../catalog/spans.ts';
import { findOwnTimeline } from './own-timeline.ts';
import type { WriterContext } from './shipping.ts';

/**
 * A position that is not restorable after this long is missing, in milliseconds. Large targets are listed less often.
 */
const patienceMsMin = 120_000;
const patienceMsPerSegment = 100;

/**
 * Lets a follower notice that the leader does not back up, because it lacks the flag, is etcd, or has another target.
 * No gauge of that leader would tell.
 */
export class LeaderWatch {
  /** Since when a position has been missing, by the monotonic clock; undefined if none is known to be. */
  missingSinceMs: number | undefined;
  readonly #context: WriterContext;
  /** The position that the next listing must show, and since when this member has had it. */
  #awaited: (Position & { readonly sinceMs: number }) | undefined;
  #restorable: Position = { revision: 0, step: 0 };
  #listAtMs = 0;
  #patienceMs = patienceMsMin;

  constructor(context: WriterContext) {
    this.#context = context;
  }

  /** Call it regularly while another member leads. An idle cluster costs no requests. */
  tick(): void {
    const { source, clock, logger } = this.#context;
    const [position, nowMs] = [{ revision: source.revision, step: source.step ?? 0 }, clock.monotonicMs()];
    if (this.#awaited === undefined && isBefore(this.#restorable, position)) {
      this.#awaited = { ...position, sinceMs: nowMs };
      this.#listAtMs = nowMs + this.#patienceMs;
    }
    if (this.#awaited === undefined || nowMs < this.#listAtMs) return;
    // A target that does not respond is asked only once.
    this.#listAtMs = Number.POSITIVE_INFINITY;
    this.#list()
      .catch((error) => logger.debug('the newest recovery point is unknown', { error }))
      .finally(() => {
        this.#listAtMs =
          clock.monotonicMs() + (this.missingSinceMs === undefined ? this.#patienceMs : this.#patienceMs / 4);
      });
  }

  /** This member leads, and knows better. */
  reset(): void {
    this.#awaited = undefined;
    this.missingSinceMs = undefined;
  }

  async #list(): Promise<void> {
    const { source, target, clock, logger } = this.#context;
    const awaited = this.#awaited;
    const catalogs = await readCatalogs(target, source.clusterId, clock);
    // This member may have no proof at hand. A timeline that is ahead of it is certainly another cluster's.
    const plausible = catalogs.slice(0, 1).find((each) => newestKnown(each).end.revision <= source.revision);
    const own = (await findOwnTimeline(catalogs, this.#context))?.catalog ?? plausible;
    if (awaited === undefined || awaited !== this.#awaited) return;
    const to = own && windowsOf(own).at(-1)?.to;
    // A leader of an earlier release stores no steps.
    if (own && to) this.#restorable = isFormat1(own.history) ? endOfRevision(to.revision) : to;
    this.#patienceMs = Math.max(patienceMsMin, patienceMsPerSegment * (own?.changes.length ?? 0));
    if (!isBefore(this.#restorable, awaited)) return this.reset();
    if (this.missingSinceMs === undefined) {
      logger.warn('the leader has not backed up the last few minutes', {
        'backup-to': target.url,
        'what-to-do': "read the leader's log, and check that it has --backup-to with the same target",
      });
    }
    this.missingSinceMs = awaited.sinceMs;
  }
}
