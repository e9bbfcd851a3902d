import type { SeededRandom } from '../seeded-random.ts';

/** The unit in bytes that a drive writes completely or not at all. */
export const sectorBytes = 512;
const pageBytes = 4_096;
const zeroPage = new Uint8Array(pageBytes);

/** How much unsynced data survives a power cut. */
export type Survival =
  /** nothing: the disk is as the last syncs left it */
  | 'none'
  /** everything, as if the cache had been written back just in time */
  | 'all'
  /** some of it: each sector may be old or new, each size and directory entry too */
  | 'some'
  /** a part from the beginning: the writes to each file are torn between two of their sectors */
  | 'torn';

/** For each sector that a series of writes has changed, its page as it was before; undefined means zeros. */
interface Unsynced {
  sizeBefore: number;
  readonly sectors: Map<number, Uint8Array | undefined>;
}

/** The content of one file, and the data needed to restore what a crash may leave of it. */
export class FileNode {
  readonly kind = 'file';
  size = 0;
  birth = 0n;
  /** The handle that holds the lock. */
  lockedBy: object | undefined;
  /** A page is replaced instead of changed, so that old versions and copies of the file can share it. */
  #pages = new Map<number, Uint8Array>();
  /** Oldest first. The last one covers the current writes; earlier ones are being synced. */
  #unsynced: Unsynced[] = [{ sizeBefore: 0, sectors: new Map() }];
  /**
   * Sectors whose state is unknown after a failed sync. Later syncs do not make them durable; they must be written
   * again.
   */
  #doubtful = new Map<number, Uint8Array | undefined>();

  read(target: Uint8Array, position: number): number {
    const count = Math.max(0, Math.min(target.length, this.size - position));
    for (let done = 0; done < count;) {
      const at = position + done;
      const within = at % pageBytes;
      const take = Math.min(count - done, pageBytes - within);
      const page = this.#pages.get(at - within);
      if (page === undefined) target.fill(0, done, done + take);
      else target.set(page.subarray(within, within + take), done);
      done += take;
    }
    return count;
  }

  write(source: Uint8Array, position: number): void {
    for (let done = 0; done < source.length;) {
      const at = position + done;
      const take = Math.min(source.length - done, pageBytes - (at % pageBytes));
      this.#writeInPage(at, source.subarray(done, done + take));
      done += take;
    }
    this.size = Math.max(this.size, position + source.length);
  }

  truncate(size: number): void {
    for (const page of [...this.#pages.keys()]) {
      const [from, to] = [Math.max(page, size), Math.min(page + pageBytes, this.size)];
      if (from < to) this.#writeInPage(from, zeroPage.subarray(0, to - from));
    }
    this.size = size;
  }

  /** Starts a sync and returns the writes that it covers. Pass them to `endSync` or `failSync`. */
  beginSync(): Unsynced {
    const covered = this.#open();
    this.#unsynced.push({ sizeBefore: this.size, sectors: new Map() });
    return covered;
  }

  endSync(covered: Unsynced): void {
    const index = this.#unsynced.indexOf(covered);
    for (const done of this.#unsynced.splice(0, index + 1)) {
      for (const sector of done.sectors.keys()) this.#doubtful.delete(sector);
    }
  }

  /** Ends a sync that covers only the bytes from `start` to `end`, like a write with `O_DSYNC`. */
  endSyncOf(covered: Unsynced, start: number, end: number): void {
    for (const series of this.#unsynced.slice(0, this.#unsynced.indexOf(covered) + 1)) {
      series.sizeBefore = Math.max(series.sizeBefore, end);
      for (let sector = start - (start % sectorBytes); sector < end; sector += sectorBytes) {
        series.sectors.delete(sector);
        this.#doubtful.delete(sector);
      }
    }
    const [first, next] = this.#unsynced;
    if (first === covered && covered.sectors.size === 0 && covered.sizeBefore === next?.sizeBefore) {
      this.#unsynced.shift();
    }
  }

  failSync(covered: Unsynced): void {
    const index = this.#unsynced.indexOf(covered);
    const lost = this.#unsynced.splice(0, index + 1);
    for (const { sectors } of lost) {
      for (const [sector, before] of sectors) if (!this.#doubtful.has(sector)) this.#doubtful.set(sector, before);
    }
    // The size is as uncertain as the data, so the first remaining series now starts from the size before the failed
    // one.
    const next = this.#unsynced[0];
    if (lost[0] && next) this.#unsynced[0] = { sizeBefore: lost[0].sizeBefore, sectors: next.sectors };
  }

  /**
   * Simulates a power cut: decides for each unsynced sector, and for the size, whether the old or the new state
   * survives.
   */
  crash(survival: Survival, random: SeededRandom | undefined): void {
    const before = new Map<number, Uint8Array | undefined>(this.#doubtful);
    for (const { sectors } of this.#unsynced) {
      for (const [sector, content] of sectors) if (!before.has(sector)) before.set(sector, content);
    }
    const sizeBefore = this.#unsynced[0]?.sizeBefore ?? this.size;
    const changed = [...before]
      .map(([sector, page]) => [sector, sectorIn(page, sector)] as const)
      .filter(
        ([sector, old]) => Buffer.compare(old, sectorIn(this.#pages.get(sector - (sector % pageBytes)), sector)) !== 0,
      )
      .sort(([a], [b]) => a - b);
    const keeps = chooser(survival, random, changed.length);
    if (!keeps()) this.size = sizeBefore;
    for (const [sector, old] of changed) if (!keeps()) this.#replacePage(sector).set(old, sector % pageBytes);
    this.#forgetBeyondSize();
    this.#unsynced = [{ sizeBefore: this.size, sectors: new Map() }];
    this.#doubtful = new Map();
    this.lockedBy = undefined;
  }

  /** An independent file with the same content, of which the same parts are unsynced. */
  copy(): FileNode {
    const copy = new FileNode();
    copy.size = this.size;
    copy.birth = this.birth;
    copy.#pages = new Map(this.#pages);
    copy.#unsynced = this.#unsynced.map(({ sizeBefore, sectors }) => ({ sizeBefore, sectors: new Map(sectors) }));
    copy.#doubtful = new Map(this.#doubtful);
    return copy;
  }

  /** Flips a bit on the medium, to simulate damage. */
  flipBit(position: number, bit: number): void {
    const page = this.#replacePage(position);
    const within = position % pageBytes;
    page[within] = (page[within] ?? 0) ^ (1 << bit);
  }

  /** Replaces bytes on the medium, to simulate damage. They must lie within one page. */
  overwrite(position: number, bytes: Uint8Array): void {
    this.#replacePage(position).set(bytes, position % pageBytes);
  }

  /** Makes the current content durable. */
  settle(): void {
    this.#unsynced = [{ sizeBefore: this.size, sectors: new Map() }];
  }

  #writeInPage(position: number, source: Uint8Array): void {
    const within = position % pageBytes;
    const before = this.#pages.get(position - within);
    if (before === undefined && Buffer.compare(source, zeroPage.subarray(0, source.length)) === 0) return;
    const { sectors } = this.#open();
    for (let sector = position - (position % sectorBytes); sector < position + source.length; sector += sectorBytes) {
      if (!sectors.has(sector)) sectors.set(sector, before);
    }
    this.#replacePage(position).set(source, within);
  }

  /** Replaces the page around a position with a copy, which the caller changes. */
  #replacePage(position: number): Uint8Array {
    const start = position - (position % pageBytes);
    const page = (this.#pages.get(start) ?? zeroPage).slice();
    this.#pages.set(start, page);
    return page;
  }

  #open(): Unsynced {
    const last = this.#unsynced.at(-1);
    if (last === undefined) throw new Error('a file always has an open stretch of writes');
    return last;
  }

  #forgetBeyondSize(): void {
    for (const start of this.#pages.keys()) {
      if (start >= this.size) this.#pages.delete(start);
      else if (start + pageBytes > this.size) this.#replacePage(start).fill(0, this.size - start);
    }
  }
}

function sectorIn(page: Uint8Array | undefined, sector: number): Uint8Array {
  return (page ?? zeroPage).subarray(sector % pageBytes, (sector % pageBytes) + sectorBytes);
}

/**
 * Returns a function that decides what survives a crash. It is called once for the size, then for each of the `count`
 * sectors in file order.
 */
function chooser(survival: Survival, random: SeededRandom | undefined, count: number): () => boolean {
  if (survival === 'all' || survival === 'none') return () => survival === 'all';
  if (random === undefined) throw new Error('what survives a crash in part takes a random');
  // Independent random choices would almost never produce the most common outcomes for long writes: everything,
  // nothing, or everything up to or from some point.
  const style = survival === 'torn' ? 3 : random.below(5);
  if (style === 0) return () => false;
  if (style === 1) return () => true;
  if (style === 2) return () => random.below(2) === 0;
  let left = survival === 'torn' ? 2 + random.below(Math.max(1, count - 1)) : random.below(count + 2);
  return () => left-- > 0 === (style === 3);
}
