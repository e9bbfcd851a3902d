import { BackupError, type BackupTarget, type StoredObject } from '@quorate/backup';
import { type Clock, pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';

export type Damage = 'flip' | 'truncate' | 'remove';

/** What a process wants to know of its own requests. */
export interface TargetObserver {
  onPut?(name: string): void;
  onGet?(name: string): Promise<void>;
  onRemove?(names: readonly string[]): void;
  /** `prefix` was listed from that true time on. */
  onList?(prefix: string, atMs: number): void;
}

/** A backup target in memory. Its own methods respond at once. Processes reach it through `reachedBy`, with faults. */
export class TroubledTarget implements BackupTarget {
  readonly url = 'memory://backups';
  readonly objects: Map<string, { readonly content: Uint8Array; readonly storedMs: number }> = new Map();
  /** Objects with a changed byte, which no listing shows. */
  readonly flipped: Set<string> = new Set();
  /** The last true time at which something was damaged, or was found to be. */
  damagedMs: number = Number.NEGATIVE_INFINITY;
  /** Counts the changes of `objects`. */
  version = 0;
  /** The longest time that a request takes, the share of requests or responses that get lost, and the room. */
  latencyMsMax = 0;
  lossPercent = 0;
  capacityBytes: number = Number.POSITIVE_INFINITY;
  readonly #clock: Clock;
  readonly #random: SeededRandom;
  /** Decides in which order a listing has its names, and when it passes each. */
  readonly #scans: SeededRandom;

  constructor(clock: Clock, random: SeededRandom) {
    this.#clock = clock;
    this.#random = random;
    this.#scans = random.fork('scans');
  }

  get sizeBytes(): number {
    return [...this.objects.values()].reduce((sum, { content }) => sum + content.length, 0);
  }

  get isHealthy(): boolean {
    return this.latencyMsMax === 0 && this.lossPercent === 0 && this.capacityBytes === Number.POSITIVE_INFINITY;
  }

  heal(): void {
    [this.latencyMsMax, this.lossPercent, this.capacityBytes] = [0, 0, Number.POSITIVE_INFINITY];
  }

  damage(name: string, how: Damage): void {
    const object = this.objects.get(name);
    if (object === undefined || object.content.length === 0 || this.flipped.has(name)) return;
    this.damagedMs = this.#clock.monotonicMs();
    this.version++;
    const at = this.#random.below(object.content.length);
    const content = Uint8Array.from(object.content.subarray(0, how === 'truncate' ? at : undefined));
    if (how === 'flip') content[at] = (content[at] ?? 0) ^ (1 << this.#random.below(8));
    if (how === 'flip') this.flipped.add(name);
    if (how === 'remove') this.objects.delete(name);
    else this.objects.set(name, { ...object, content });
  }

  removeTimelinesExcept(ids: readonly (string | undefined)[]): void {
    this.damagedMs = this.#clock.monotonicMs();
    void this.remove([...this.objects.keys()].filter((name) => !ids.includes(name.split('/')[1])));
  }

  async put(name: string, content: Uint8Array): Promise<void> {
    const storedMs = this.#clock.monotonicMs();
    if (name.includes('/notes/damaged-')) this.damagedMs = storedMs;
    this.version++;
    this.flipped.delete(name);
    this.objects.set(name, { content, storedMs });
  }

  async get(name: string): Promise<Uint8Array> {
    const object = this.objects.get(name);
    if (object === undefined) throw new BackupError('missing', `${name} does not exist`);
    return object.content;
  }

  async has(name: string): Promise<boolean> {
    return this.objects.has(name);
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    const listed: StoredObject[] = [];
    for (const [name, { content }] of this.objects) {
      if (!name.startsWith(prefix)) continue;
      const [object, at] = [{ name, sizeBytes: content.length }, this.#scans.below(listed.length + 1)];
      listed.push(listed[at] ?? object);
      listed[at] = object;
    }
    return listed;
  }

  /** Whether a head is intact, and was stored after all segments of its timeline. */
  isAnnounced(head: string): boolean {
    const { storedMs = Number.NEGATIVE_INFINITY } = this.objects.get(head) ?? {};
    const prefix = `${head.replace('.heads', '')}/segments/`;
    const isEarlier = [...this.objects].every(([name, each]) => !name.startsWith(prefix) || each.storedMs <= storedMs);
    return storedMs > this.damagedMs && isEarlier;
  }

  /**
   * The target for a reader whose first listing overlaps with a merge, and misses the newest segments of a timeline.
   */
  duringMerge(timelineId: string): BackupTarget {
    const segments = [...this.objects.keys()].filter((name) => name.includes(`/${timelineId}/segments/`));
    let missed = segments.slice(-1 - this.#scans.below(8));
    const list = async (prefix: string) => {
      const listed = (await this.list(prefix)).filter(({ name }) => !missed.includes(name));
      missed = [];
      return listed;
    };
    return {
      url: this.url,
      put: this.put.bind(this),
      get: this.get.bind(this),
      has: this.has.bind(this),
      remove: this.remove.bind(this),
      list,
    };
  }

  async remove(names: readonly string[]): Promise<void> {
    this.version++;
    for (const name of names) {
      this.objects.delete(name);
      this.flipped.delete(name);
    }
  }

  /** The target as a process reaches it. A request may still arrive after the process has died. */
  reachedBy(process: { readonly isDead: boolean }, observer: TargetObserver = {}): BackupTarget {
    const reach = async <Result>(work: () => Promise<Result>): Promise<Result> => {
      if (process.isDead) await new Promise(() => {});
      try {
        await this.#travel();
        const result = await work();
        await this.#travel();
        return result;
      } finally {
        if (process.isDead) await new Promise(() => {});
      }
    };
    const put = async (name: string, content: Uint8Array): Promise<void> => {
      const isFull = Number.isFinite(this.capacityBytes) && this.sizeBytes + content.length > this.capacityBytes;
      if (isFull) throw new BackupError('target', 'no space left on device');
      observer.onPut?.(name);
      await this.put(name, content);
    };
    // An interrupted removal leaves the rest.
    const remove = async (names: readonly string[]): Promise<void> => {
      const isCut = this.#random.below(100) < this.lossPercent;
      const removed = isCut ? names.slice(0, this.#random.below(names.length + 1)) : names;
      observer.onRemove?.(removed);
      await this.remove(removed);
      if (isCut) throw new BackupError('target', 'the removal was interrupted');
    };
    const list = async (prefix: string): Promise<readonly StoredObject[]> => {
      const scan = async () => [await this.list(prefix), this.#clock.monotonicMs(), this.version] as const;
      const [first, atMs, version] = await reach(scan);
      observer.onList?.(prefix, atMs);
      if (version === this.version) return first;
      // Each name is passed before or after the changes that were made meanwhile.
      const last = await this.list(prefix);
      const late = new Set(
        [...new Set([...first, ...last].map(({ name }) => name))].filter(() => this.#scans.oneIn(2)),
      );
      return [...first.filter(({ name }) => !late.has(name)), ...last.filter(({ name }) => late.has(name))];
    };
    return {
      url: this.url,
      put: (name, content) => reach(() => put(name, content)),
      get: (name) => reach(() => this.get(name)).finally(() => observer.onGet?.(name)),
      has: (name) => reach(() => this.has(name)),
      remove: (names) => reach(() => remove(names)),
      list,
    };
  }

  async #travel(): Promise<void> {
    if (this.latencyMsMax > 0) await pause(this.#clock, this.#random.below(this.latencyMsMax / 2));
    if (this.#random.below(100) < this.lossPercent) throw new BackupError('target', 'the target did not respond');
  }
}
