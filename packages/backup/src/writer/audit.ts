import { Gate } from '@quorate/sharing';
import { type Catalog, type Copy, readCatalogs, sizeOf } from '../catalog/catalog.ts';
import { baseRequestPrefix, notesPrefix } from '../catalog/names.ts';
import { isBefore, type Position } from '../catalog/position.ts';
import { windowsOf } from '../catalog/spans.ts';
import type { Shipping, WriterContext } from './shipping.ts';

/** How often the timeline's notes are read, which is one request, in milliseconds. */
const notesEveryMs = 15_000;
/** The whole target is listed again after this time for each of its segments, within these bounds. */
const listMsPerSegment = 100;
const listMsMin = 30_000;
const listMsMax = 3600_000;

/** What a listing of the target says about the timeline that is being written. */
export interface Coverage {
  /** Whether everything that was shipped can be restored. */
  readonly isComplete: boolean;
  /** The newest position that can be restored, and when it was the newest. */
  readonly restorable: { readonly to: Position; readonly runMs: number; readonly atMs: number } | undefined;
  /** The newest intact base backup, and the bytes of changes after it. */
  readonly base: Copy | undefined;
  readonly changesBytes: number;
  /** What had been shipped at the time of the listing. */
  readonly shippedBytes: number;
  /** Whether something newer than that base backup is damaged. */
  readonly hasNewDamage: boolean;
  /** All notes, and those that ask for a base backup. */
  readonly notes: readonly string[];
  readonly requests: readonly string[];
  /** Of all timelines of the cluster. */
  readonly sizeBytes: number;
}

/** `hasBroken`: whether this listing is the first to show damage. */
type OnListed = (catalogs: readonly Catalog[], hasBroken: boolean) => void;

/** Lists the target from time to time. Only what a listing shows counts as restorable. */
export class Audit {
  readonly shipping: Shipping;
  coverage: Coverage;
  readonly #context: WriterContext;
  readonly #onListed: OnListed;
  /** One listing at a time, so that an older one never replaces a newer one. */
  readonly #gate = new Gate({ sizeMax: 1 });
  #notesAtMs = 0;
  #listAtMs = 0;

  constructor(context: WriterContext, shipping: Shipping, coverage: Coverage, onListed: OnListed) {
    this.#context = context;
    this.shipping = shipping;
    this.coverage = coverage;
    this.#onListed = onListed;
  }

  /** Whether everything that was shipped can be restored, with its users and roles. */
  get isCovered(): boolean {
    return this.coverage.isComplete && this.coverage.base?.authRevision === this.shipping.tail.authRevision;
  }

  get isDue(): boolean {
    return this.#context.clock.monotonicMs() >= this.#notesAtMs;
  }

  /** Lists the target if that is due, or if the verifier or an operator has left a note. */
  async run(): Promise<void> {
    const { target, clock } = this.#context;
    if (clock.monotonicMs() < this.#listAtMs) {
      const notes = await target.list(notesPrefix(this.shipping.history));
      this.#notesAtMs = clock.monotonicMs() + notesEveryMs;
      if (notes.every(({ name }) => this.coverage.notes.includes(name))) return;
    }
    await this.list();
  }

  list(): Promise<readonly Catalog[]> {
    const { source, target, clock } = this.#context;
    const list = async (): Promise<readonly Catalog[]> => {
      const { history, position, shippedBytes } = this.shipping;
      const catalogs = await readCatalogs(target, source.clusterId, clock);
      const segmentCount = catalogs.reduce((sum, { changes }) => sum + changes.length, 0);
      const wasWhole = isWhole(this.coverage);
      this.coverage = coverageOf(catalogs, { history, position, shippedBytes });
      this.#notesAtMs = clock.monotonicMs() + notesEveryMs;
      this.#listAtMs = clock.monotonicMs() + Math.min(listMsMax, Math.max(listMsMin, listMsPerSegment * segmentCount));
      // An emptied target is reported when the next segment is shipped.
      this.#onListed(catalogs, wasWhole && !isWhole(this.coverage) && catalogs.length > 0);
      return catalogs;
    };
    return this.#gate.run(() => this.shipping.withoutMerges(list));
  }
}

function isWhole({ isComplete, hasNewDamage }: Coverage): boolean {
  return isComplete && !hasNewDamage;
}

/** `shipped` must be from before the listing. */
export function coverageOf(
  catalogs: readonly Catalog[],
  shipped: Pick<Shipping, 'history' | 'position' | 'shippedBytes'>,
): Coverage {
  const own = catalogs.find(({ history }) => history.id === shipped.history.id);
  const { notes = [], damaged = [] } = own ?? {};
  const last = own && windowsOf(own).at(-1);
  const base = last?.copies.at(-1);
  const since = last?.changes.filter(({ end }) => base !== undefined && isBefore(base.position, end)) ?? [];
  return {
    isComplete: last !== undefined && !isBefore(last.to, shipped.position),
    restorable: last && { to: last.to, runMs: last.runMs, atMs: last.atMs },
    base,
    changesBytes: since.reduce((sum, { rawBytes }) => sum + rawBytes, 0),
    shippedBytes: shipped.shippedBytes,
    hasNewDamage: damaged.some(({ runMs }) => runMs >= (base?.runMs ?? 0)),
    notes,
    requests: notes.filter((name) => name.startsWith(baseRequestPrefix(shipped.history))),
    sizeBytes: catalogs.reduce((sum, catalog) => sum + sizeOf(catalog), 0),
  };
}
