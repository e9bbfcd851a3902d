import type { Clock } from '@quorate/ports';
import { Budget } from './budget.ts';
import { Gate } from './gate.ts';
import { bytesAllowed, limits, type MemoryLimit } from './limits.ts';
import { Reads } from './reads.ts';
import { StreamedReads } from './streamed-reads.ts';
import { Turns } from './turns.ts';
import { setSystemTimer, UnreadResponses } from './unread-responses.ts';

/** Room for small requests beside what clients hold, as a share of the process's memory. */
const spareShare = 0.005;
/** What the response to a write may take, whatever other clients hold. Enough for a few of the largest values. */
const smallResponseBytes = 16 * 1024 ** 2;
/** How long the room for a larger one is kept, in milliseconds: longer than a write may take by default. */
const reservedMs = 10_000;

/** Room for the response to a write that was allowed. Nothing counts that response until it is built. */
interface Reservation {
  readonly bytes: number;
  readonly untilMs: number;
}

export interface SharingOptions {
  /** Without `setTimer`, the system's timers are used. */
  readonly clock: Pick<Clock, 'monotonicMs' | 'nextTurn'> & Partial<Pick<Clock, 'setTimer'>>;
  /** The memory that the process may use, in bytes. Default: as much as it likes. */
  readonly processBytes?: number;
}

/** Everything that the clients and the upkeep of one member share. */
export class Sharing {
  readonly turns: Turns;
  /** For requests of other members, which never wait behind clients. */
  readonly turnsOfPeers: Turns;
  readonly snapshots: Gate = new Gate({ sizeMax: limits.snapshots.max });
  readonly forwarded: Gate = new Gate({ sizeMax: limits.forwarded.max });
  readonly busyStreams: Gate = new Gate({ sizeMax: limits.busyStreams.max });
  /** Everything that clients make the member hold; includes the budgets below. */
  readonly clients: Budget;
  readonly requests: Budget;
  readonly jsonRequests: Budget;
  readonly responses: Budget;
  readonly stalledResponses: Budget;
  readonly watchers: Budget;
  /** Streaming calls, without their messages. Ask for room first, so that the new one is refused. */
  readonly openStreams: Budget;
  /** Fills the two budgets of responses with those that are complete. */
  readonly unread: UnreadResponses;
  readonly reads: Reads;
  readonly streams: StreamedReads;
  /** Set while the data takes almost all of it. The member then refuses to store more. */
  isShortOfMemory = false;
  /** Called whenever a response has grown by a few megabytes, and left as much garbage. */
  onGrowth: (() => void) | undefined = undefined;
  /** Called before a write with a large response is allowed. It may call {@link leaveRoomFor}. */
  beforeLargeResponse: ((bytes: number) => void) | undefined = undefined;
  readonly #clock: SharingOptions['clock'];
  #processBytes: number;
  #reservations: readonly Reservation[] = [];
  /** The part of the clients' budget that is only kept for a reservation, and so is not free. */
  #keptBytes = 0;
  readonly #followers: (() => void)[] = [];

  constructor({ clock, processBytes = Number.POSITIVE_INFINITY }: SharingOptions) {
    this.#clock = clock;
    this.#processBytes = processBytes;
    this.turns = new Turns(clock);
    this.turnsOfPeers = new Turns(clock);
    this.clients = this.#budget('memory', limits.clients);
    this.requests = this.#budget('unfinished_messages', limits.requests, this.clients);
    this.jsonRequests = this.#budget('unconverted_messages', limits.jsonRequests, this.clients);
    this.responses = this.#budget('unread_answers', limits.responses, this.clients);
    this.stalledResponses = this.#budget('unread_answers', limits.stalledResponses, this.responses);
    this.watchers = this.#budget('watchers', limits.watchers, this.responses);
    this.openStreams = this.#budget('open_streams', limits.openStreams, this.responses);
    const setTimer = clock.setTimer?.bind(clock) ?? setSystemTimer;
    this.unread = new UnreadResponses(this, setTimer);
    this.streams = new StreamedReads(this, setTimer, this.bytesMax(limits.chunks));
    this.reads = new Reads(this.turns, this.bytesMax(limits.reads), this);
    this.follow(limits.chunks, (bytes) => this.streams.resize(bytes));
    this.follow(limits.reads, (bytes) => this.reads.resize(bytes));
  }

  /** The memory that the process may use, in bytes. */
  get processBytes(): number {
    return this.#processBytes;
  }

  /** Takes note that the process may use more or less memory from now on. Call {@link leaveRoomFor} again. */
  resize(processBytes: number): void {
    this.#processBytes = processBytes;
    for (const follower of this.#followers) follower();
  }

  /** Calls `set` with the bytes that a limit allows: now, and after every {@link resize}. It is never forgotten. */
  follow(limit: MemoryLimit, set: (bytesMax: number) => void): void {
    const follower = () => set(this.bytesMax(limit));
    this.#followers.push(follower);
    follower();
  }

  /** The most that one response may take, in bytes. It leaves room for the reads that wait meanwhile. */
  get responseBytesMax(): number {
    const bytes = Math.min(this.responses.bytesMax, this.clients.bytesMax);
    return Math.max(bytes / 2, bytes - this.bytesMax(limits.reads));
  }

  /** The share of the free memory that the response to a write would take. Above 1, the write is to be refused. */
  shareOfResponse(bytes: number): number {
    if (bytes <= smallResponseBytes) return bytes / this.responseBytesMax;
    if (this.#shareOfFree(bytes) <= 1) this.beforeLargeResponse?.(bytes);
    const share = this.#shareOfFree(bytes);
    if (share > 1) return share;
    this.#reservations = [...this.#validReservations(), { bytes, untilMs: this.#clock.monotonicMs() + reservedMs }];
    return share;
  }

  #shareOfFree(bytes: number): number {
    const { clients, responses } = this;
    this.unread.recount();
    const freeBytes = Math.min(this.responseBytesMax, responses.freeBytes, clients.freeBytes - this.#keptBytes);
    return bytes / Math.max(smallResponseBytes, freeBytes);
  }

  #validReservations(): Reservation[] {
    return this.#reservations.filter(({ untilMs }) => this.#clock.monotonicMs() < untilMs);
  }

  /** Whether watchers may take this many more bytes. They stay for long, so they leave room for requests. */
  hasRoomForWatcher(bytes: number): boolean {
    return this.watchers.bytes + bytes <= Math.min(this.watchers.bytesMax, this.clients.bytesMax / 2);
  }

  /** Takes note of how much memory the member needs without its clients, in bytes. They get what is left. */
  leaveRoomFor(dataBytes: number): void {
    const leftBytes = this.bytesMax(limits.data) - dataBytes;
    const leastBytes = this.bytesMax(limits.clientsBesideData);
    const { clients } = this;
    // What they have been allowed to take stays theirs, or else the next small request would drop one of them.
    const takenBytes = (more: number) =>
      Math.min(clients.bytesMax, clients.bytes + more + spareShare * this.processBytes);
    const bytesMax = Math.max(leastBytes, takenBytes(0), Math.min(leftBytes, this.bytesMax(limits.clients)));
    // Writes are applied in turn, so one response is built at a time.
    const reservedBytes = Math.max(0, ...this.#validReservations().map(({ bytes }) => bytes));
    this.#keptBytes = Math.max(0, takenBytes(reservedBytes) - bytesMax);
    clients.bytesMax = bytesMax + this.#keptBytes;
  }

  /** The bytes that a limit allows in this process at present. To keep the figure, use {@link follow}. */
  bytesMax(limit: MemoryLimit): number {
    return bytesAllowed(limit, this.processBytes);
  }

  #budget(what: string, limit: MemoryLimit, parent?: Budget): Budget {
    const budget = new Budget({ what, bytesMax: 0, ...(parent ? { parent } : {}) });
    this.follow(limit, (bytes) => (budget.bytesMax = bytes));
    return budget;
  }
}
