import { rivalsOf } from '../ancestry/rivals.ts';
import type { Catalog } from '../catalog/catalog.ts';
import { shortIdOf } from '../catalog/names.ts';
import type { Shipping } from './shipping.ts';
import type { WriterContext } from './writer-context.ts';

/** Tells a writer whether other timelines keep a restore that names nothing from taking its own. */
export class RivalWatch {
  /** How many did so in the last listing. */
  count = 0;
  readonly #context: WriterContext;
  /** By the monotonic clock. */
  #sinceMs = 0;

  constructor(context: WriterContext) {
    this.#context = context;
  }

  /** For how long that has been so, in milliseconds; undefined if it is not. */
  get ageMs(): number | undefined {
    return this.count === 0 ? undefined : this.#context.clock.monotonicMs() - this.#sinceMs;
  }

  rivalsIn(catalogs: readonly Catalog[], { history, tail }: Shipping): readonly Catalog[] {
    const own = catalogs.find((each) => each.history.id === history.id);
    const descent = own?.changes.length ? { ...tail, isPolled: this.#context.source.step === undefined } : undefined;
    return own === undefined ? [] : rivalsOf(own, descent, catalogs);
  }

  onListed(catalogs: readonly Catalog[], shipping: Shipping): void {
    const { clock, logger, target } = this.#context;
    const { history } = shipping;
    const [newest] = catalogs;
    const own = catalogs.find((each) => each.history.id === history.id);
    // Without a base backup, the gauge counts anyway.
    if (!own?.copies.length || newest === undefined) return;
    const rivals = this.rivalsIn(catalogs, shipping);
    const count = rivals.length;
    // That an earlier one was written beside this one shows only until the first objects of this one expire.
    const earlier = rivals.filter((each) => catalogs.indexOf(each) > catalogs.indexOf(own));
    shipping.addRivals(earlier.map((each) => each.history.id));
    // Each leader counts from the same time, unless the clock that named the timeline was ahead.
    if (this.count === 0) this.#sinceMs = clock.monotonicMs() - Math.max(1, clock.wallMs() - newest.history.begunMs);
    if (count > this.count) {
      logger.warn('another cluster with this id may have a timeline in the backup target, so a restore needs --point', {
        'backup-to': target.url,
        'what-to-do': `if this cluster has lost its data, restore the earlier timeline; give a clone its own target; if this cluster has the right data, run quoratectl backup base --make-default ${shortIdOf(history)}`,
      });
    }
    this.count = count;
  }
}
