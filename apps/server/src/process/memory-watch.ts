import { getHeapStatistics } from 'node:v8';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { type Clock, type Logger, RepeatedWarning } from '@quorate/ports';
import { limits, type Sharing } from '@quorate/scheduler';
import { collectGarbage } from './collect-garbage.ts';

const mebibyte = 1024 ** 2;

/**
 * Time between measurements, in milliseconds: as long as memory would take to become tight if it filled at this rate.
 * Long lists ask for more of them, because they leave much garbage.
 */
const periodMsMin = 100;
const periodMsMax = 1000;
const filledBytesPerMs = mebibyte;

const fullShare = limits.data.percent / 100;
const relaxedShare = limits.dataToResume.percent / 100;

/** While memory is full, garbage is collected this often, in milliseconds, and whenever it may take this share. */
const collectEveryMs = 10_000;
const garbageShare = 0.05;

/** From this share on, garbage is collected once it may take twice its share: a long list soon fills the rest. */
const tightShare = 0.65;

/** After a collection, the member works this many times as long before the next one, unless memory is fuller. */
const restPerCollection = 4;
const urgentShare = 0.85;

/** The memory of a client that was dropped is in use until its calls have ended, in milliseconds. */
const releaseMs = 200;

/**
 * A response keeps more memory in use than is counted for it, such as the part of a chunk that was sent. Writes are
 * refused only if the data is too large even with as much again for clients, up to this many bytes.
 */
const uncountedBytesMax = 24 * mebibyte;

/** What Node takes besides the heap and buffers, in bytes. */
const runtimeBytes = 100 * mebibyte;

/** What a key takes in memory after it was written, in bytes, and what a member without keys takes. */
const keyBytes = 160;
const emptyBytes = 78 * mebibyte;

const heapAdvice = "Node's heap is full, and was sized by the memory at the start: restart the member.";

/** The memory of a process, in bytes. */
export interface MemoryUse {
  readonly residentBytes: number;
  readonly heapBytes: number;
  readonly heapBytesMax: number;
  readonly bufferBytes: number;
}

/** Throws if the process may open no more files, because the system reports memory in one. */
function ofThisProcess(): MemoryUse {
  const { rss, external } = process.memoryUsage();
  const { used_heap_size: heapBytes, heap_size_limit: heapBytesMax } = getHeapStatistics();
  return { residentBytes: rss, heapBytes, heapBytesMax, bufferBytes: external };
}

/** The memory of a member in a host. No measurement of the process can tell the two apart, so this is calculated. */
export function calculatedUse(keys: number, bufferBytes: number): MemoryUse {
  const [heapBytes, heapBytesMax] = [keys * keyBytes, getHeapStatistics().heap_size_limit];
  return { residentBytes: emptyBytes + heapBytes + bufferBytes, heapBytes, heapBytesMax, bufferBytes };
}

export interface MemoryWatchOptions {
  /** Learns when memory is short, so that the member refuses to store more. */
  readonly sharing: Sharing;
  readonly logger: Logger;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly measure?: () => MemoryUse;
  readonly collect?: () => void;
}

/**
 * Keeps a member within its memory, or else the system would kill it without a word. When memory is almost full, it
 * collects garbage, leaves clients what the data does not need, and refuses writes if the data takes it all.
 */
export class MemoryWatch {
  readonly #sharing: Sharing;
  readonly #logger: Logger;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #measure: () => MemoryUse;
  readonly #collect: () => void;
  readonly #refusals: RepeatedWarning;
  #collected = { atMs: Number.NEGATIVE_INFINITY, tookMs: 0 };
  /** What the data took after the last collection. */
  #dataShare = 0;
  #dropped = { drops: 0, atMs: Number.NEGATIVE_INFINITY };
  #timer: NodeJS.Timeout | undefined;

  constructor({ sharing, logger, clock, measure = ofThisProcess, collect = collectGarbage }: MemoryWatchOptions) {
    this.#sharing = sharing;
    this.#logger = logger;
    this.#clock = clock;
    this.#measure = measure;
    this.#collect = collect;
    this.#refusals = new RepeatedWarning((_count, fields) =>
      logger.error('the data takes almost all memory of this member; refusing writes that add to it', fields),
    );
  }

  start(): void {
    const lookAfter = (ms: number) => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => lookAfter(this.look()), Math.min(ms, periodMsMax)).unref();
    };
    lookAfter(periodMsMin);
    this.#sharing.onGrowth = () => lookAfter(this.look());
    this.#sharing.beforeLargeResponse = (bytes) => this.#checkRoomFor(bytes);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#sharing.onGrowth = undefined;
    this.#sharing.beforeLargeResponse = undefined;
  }

  /** Until memory is tight, the clients' budget ignores the data. But nothing can stop a write once it is allowed. */
  #checkRoomFor(bytes: number): void {
    const use = this.#measured();
    if (use === undefined || usedBytes(use) + bytes <= this.#sharing.processBytes * fullShare) return;
    this.#collect();
    this.#judge();
  }

  /** What the data may still take before writes are refused, in bytes. Garbage counts as data. */
  get leftBytes(): number {
    return this.#sharing.processBytes * fullShare - usedBytes(this.#measure()) + this.#sharing.clients.bytes;
  }

  /** Returns how long the next look can wait, in milliseconds. */
  look(): number {
    const sharing = this.#sharing;
    const use = this.#measured();
    this.#noteDrops();
    if (use === undefined) return periodMsMin;
    const share = this.#shareOf(use, sharing.clients.bytes);
    const usedShare = this.#shareOf(use, 0);
    const isFull = usedShare > relaxedShare;
    const hasMuchGarbage = usedShare > tightShare && share > this.#dataShare + 2 * garbageShare;
    if ((isFull || hasMuchGarbage) && this.#collects(share, usedShare)) this.#judge();
    // With garbage, it is not known how much the data takes, but it is at most this much.
    else if (!isFull && share < this.#dataShare) this.#note(use);
    const roomBytes = (tightShare - usedShare) * Math.min(sharing.processBytes, use.heapBytesMax);
    return Math.round(Math.max(periodMsMin, roomBytes / filledBytesPerMs));
  }

  /** Collects garbage if there may be much of it. */
  #collects(share: number, usedShare: number): boolean {
    const startedMs = this.#clock.monotonicMs();
    const sinceMs = startedMs - this.#collected.atMs;
    if (sinceMs < collectEveryMs && share < this.#dataShare + garbageShare) return false;
    if (sinceMs < this.#collected.tookMs * restPerCollection && usedShare < urgentShare) return false;
    this.#collect();
    const atMs = this.#clock.monotonicMs();
    this.#collected = { atMs, tookMs: atMs - startedMs };
    return true;
  }

  /** Right after a collection, everything that clients do not hold is data, unless one was just dropped. */
  #judge(): void {
    this.#sharing.unread.recount();
    this.#noteDrops();
    if (this.#clock.monotonicMs() - this.#dropped.atMs < releaseMs) return;
    const use = this.#measured();
    if (use !== undefined) this.#note(use);
  }

  #noteDrops(): void {
    const { drops } = this.#sharing.clients;
    if (drops !== this.#dropped.drops) this.#dropped = { drops, atMs: this.#clock.monotonicMs() };
  }

  #note(use: MemoryUse): void {
    const sharing = this.#sharing;
    const share = this.#shareOf(use, sharing.clients.bytes);
    const dataBytes = usedBytes(use) - sharing.clients.bytes;
    const wasShort = sharing.isShortOfMemory;
    this.#dataShare = share;
    sharing.leaveRoomFor(dataBytes);
    const leastShare = this.#shareOf(use, sharing.clients.bytes + Math.min(sharing.clients.bytes, uncountedBytesMax));
    sharing.isShortOfMemory = wasShort ? share > relaxedShare : leastShare > fullShare;
    if (wasShort && !sharing.isShortOfMemory) this.#logger.info('this member has memory again, and takes writes');
    if (!sharing.isShortOfMemory || wasShort) return;
    const { heapBytes, heapBytesMax } = use;
    const fields = { ...this.#fields(dataBytes), 'heap-bytes': heapBytes, 'heap-limit-bytes': heapBytesMax };
    if (heapBytes > heapBytesMax * fullShare) fields['what-to-do'] += ` ${heapAdvice}`;
    this.#refusals.add(fields);
  }

  /** The share of the process's memory or of its heap that is in use, whichever is more. */
  #shareOf(use: MemoryUse, exceptBytes: number): number {
    return Math.max((usedBytes(use) - exceptBytes) / this.#sharing.processBytes, use.heapBytes / use.heapBytesMax);
  }

  #measured(): MemoryUse | undefined {
    try {
      return this.#measure();
    } catch {
      return undefined;
    }
  }

  /** Warns if the member has too little memory for its keys, even if they have fitted in so far. */
  checkKeys(keys: number): void {
    const neededBytes = emptyBytes + keys * keyBytes;
    if (neededBytes <= this.#sharing.processBytes * fullShare) return;
    this.#logger.warn('this member has too little memory for its keys', { keys, ...this.#fields(neededBytes) });
  }

  #fields(neededBytes: number) {
    return {
      'needed-bytes': neededBytes,
      'memory-limit-bytes': this.#sharing.processBytes,
      'what-to-do': adviceOf('memory-short'),
    };
  }
}

function usedBytes({ residentBytes, heapBytes, bufferBytes }: MemoryUse): number {
  // Memory that was freed may stay with the process, and is used again.
  return Math.min(residentBytes, heapBytes + bufferBytes + runtimeBytes);
}
