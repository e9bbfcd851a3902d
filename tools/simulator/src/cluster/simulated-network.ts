import { ownMessage } from '@quorate/member';
import type { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { type Entry, MessageType, RaftMessage } from '@quorate/protocol';
import type { PeerHandler, SnapshotBody } from '@quorate/protocol/conventions';
import { arrivals, fairWeather, type Weather } from './link-weather.ts';
import type { ProcessClock } from './process-clock.ts';

export type EntryKinds = ReadonlySet<string> | 'etcd';

/** A process on the network. A restarted member is a new endpoint. */
export interface NetworkProcess {
  readonly id: bigint;
  readonly clock: ProcessClock;
  readonly handler: PeerHandler;
  /** The newer kinds of log entries that the process can apply. It announces them when it connects. */
  readonly entryKinds: EntryKinds;
  /**
   * Called with the sender of each message, because a member that is behind must be able to answer one that joined
   * later.
   */
  readonly onSender?: (id: bigint) => void;
}

/** Sees every message and whether it was sent, lost or blocked. */
export type Wiretap = (message: RaftMessage, fate: 'sent' | 'lost' | 'blocked') => void;

/** How long a snapshot may take to arrive before its connection counts as broken, in milliseconds. */
const snapshotTimeoutMs = 10_000;
const snapshotChunkMs = 0.5;
const snapshotRepeatMsMax = 3_000;

/**
 * A link with this many appends under way loses further ones, as a transport does whose queue is full. If appends
 * overtake each other, each stale response can make the leader send its whole window again.
 */
const appendsUnderWayMax = 1024;

/** Carries messages between members as bytes. They may arrive late, twice, out of order, or not at all. */
export class SimulatedNetwork {
  weather: Weather = fairWeather;
  /**
   * Whether messages keep their order in fair weather, as on one connection. Otherwise long runs of appends never do.
   */
  isOrdered = false;
  /** Added to the delay of every message, in milliseconds. */
  distanceMs = 0;
  /** Replaces what the members announce. */
  announced: EntryKinds | undefined;
  /** Added to the delay of a message, in milliseconds. Undefined if it is lost. */
  streamDelayMs: (message: RaftMessage) => number | undefined = () => 0;
  /** Returns a message that arrives in the same turn as this one. */
  pipelined: ((message: RaftMessage) => RaftMessage | undefined) | undefined;
  /** After how many milliseconds a message arrives once more; undefined for never. */
  echoMs: ((message: RaftMessage) => number | undefined) | undefined;
  /** Sees every message just before its receiver. */
  onArrival: (message: RaftMessage) => void = () => {};
  /** Replaces the weather for forwarded proposals. */
  proposalWeather: Weather | undefined;
  /** If set, the requests of all other members for votes are lost. */
  onlyCandidate: bigint | undefined;
  /** Called once, when a member has started to receive a snapshot. */
  onSnapshotArriving: ((receiver: bigint) => void) | undefined;
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;
  readonly #wiretap: Wiretap;
  readonly #endpoints = new Map<bigint, NetworkProcess>();
  /** What each member announced last. It remains known while the member is down. */
  readonly #entryKinds = new Map<bigint, EntryKinds>();
  /** How many faults block each direction, by `from>to`. */
  readonly #blocks = new Map<string, number>();
  /** When the members of a pair were last unable to reach each other, in true milliseconds. */
  readonly #brokenMs = new Map<string, number>();
  /** When the last message to each member arrives that keeps its order, in true milliseconds. */
  readonly #lastArrivalsMs = new WeakMap<NetworkProcess, Map<bigint, number>>();
  readonly #stalledUntilMs = new Map<string, number>();
  readonly #appendsUnderWay = new Map<string, number>();
  #delivered = 0;

  constructor(clock: VirtualClock, random: SeededRandom, wiretap: Wiretap) {
    this.#clock = clock;
    this.#random = random;
    this.#wiretap = (message, fate) => wiretap(lasting(message), fate);
  }

  /** How many messages have arrived. */
  get delivered(): number {
    return this.#delivered;
  }

  attach(endpoint: NetworkProcess): void {
    this.#endpoints.set(endpoint.id, endpoint);
    this.#entryKinds.set(endpoint.id, endpoint.entryKinds);
    this.#breakAll(endpoint.id);
  }

  detach(endpoint: NetworkProcess): void {
    if (this.#endpoints.get(endpoint.id) !== endpoint) return;
    this.#endpoints.delete(endpoint.id);
    this.#breakAll(endpoint.id);
  }

  entryKindsOf(id: bigint): EntryKinds | undefined {
    return this.announced ?? this.#entryKinds.get(id);
  }

  /** Blocks one direction until the returned function is called. */
  block(from: bigint, to: bigint): () => void {
    const key = `${from}>${to}`;
    this.#blocks.set(key, (this.#blocks.get(key) ?? 0) + 1);
    this.#break(from, to);
    return () => {
      this.#blocks.set(key, (this.#blocks.get(key) ?? 0) - 1);
      this.#break(from, to);
    };
  }

  /** Holds back the messages in one direction for a while, as a connection does after it has lost a packet. */
  stall(from: bigint, to: bigint, ms: number): void {
    this.#stalledUntilMs.set(`${from}>${to}`, this.#clock.monotonicMs() + ms);
  }

  isBlocked(from: bigint, to: bigint): boolean {
    return Boolean(this.#blocks.get(`${from}>${to}`));
  }

  /** Whether messages currently get from one member to the other. A paused process still receives them. */
  reaches(from: bigint, to: bigint): boolean {
    return this.#endpoints.has(from) && this.#endpoints.has(to) && !this.#blocks.get(`${from}>${to}`);
  }

  /** Whether no fault blocks either direction. The members need not be running. */
  isOpen(a: bigint, b: bigint): boolean {
    return !this.#blocks.get(`${a}>${b}`) && !this.#blocks.get(`${b}>${a}`);
  }

  /** Since when both directions have been open, in true milliseconds. Undefined if either is blocked. */
  connectedSinceMs(a: bigint, b: bigint): number | undefined {
    if (!this.reaches(a, b) || !this.reaches(b, a)) return undefined;
    return this.#brokenMs.get(pairOf(a, b)) ?? 0;
  }

  send(from: NetworkProcess, message: RaftMessage): void {
    const { to } = message;
    if (!this.reaches(from.id, to)) {
      this.#wiretap(message, 'blocked');
      if (this.#random.below(2) === 0) this.#clock.setTimer(1, () => this.#tellUnreachable(from, to));
      return;
    }
    // A stream never repeats a message. Proposals without a number, which are membership changes, rely on that.
    const isProposal = message.type === MessageType.MsgProp;
    const weather = (isProposal && this.proposalWeather) || this.weather;
    const asksForVote = message.type === MessageType.MsgVote || message.type === MessageType.MsgPreVote;
    const streamMs =
      asksForVote && from.id !== (this.onlyCandidate ?? from.id) ? undefined : this.streamDelayMs(message);
    const link = `${from.id}>${to}`;
    const isAppend = message.type === MessageType.MsgApp;
    const isLost = streamMs === undefined || (isAppend && this.#countAppends(link, 0) >= appendsUnderWayMax);
    const times = isLost ? [] : arrivals(weather, this.#random, !isProposal || message.index > 0);
    this.#wiretap(message, times.length > 0 ? 'sent' : 'lost');
    if (times.length === 0) return;
    const bytes = RaftMessage.encode(message);
    const stalledMs = Math.max(0, (this.#stalledUntilMs.get(link) ?? 0) - this.#clock.monotonicMs());
    const leastMs = this.distanceMs + (streamMs ?? 0) + stalledMs;
    const echoMs = isProposal ? undefined : this.echoMs?.(message);
    const isOrdered = this.isOrdered && weather === fairWeather && streamMs === 0;
    const delays = times.map((ms) => (isOrdered ? this.#inOrder(from, to, leastMs + ms) : leastMs + ms));
    for (const delayMs of echoMs === undefined ? delays : [...delays, leastMs + echoMs]) {
      if (isAppend) this.#countAppends(link, 1);
      this.#clock.setTimer(delayMs, () => {
        if (isAppend) this.#countAppends(link, -1);
        this.#arrive(from, to, bytes);
        if (isAppend) this.#pipeline(from, bytes);
      });
    }
  }

  #countAppends(link: string, change: number): number {
    const count = (this.#appendsUnderWay.get(link) ?? 0) + change;
    this.#appendsUnderWay.set(link, count);
    return count;
  }

  #inOrder(from: NetworkProcess, to: bigint, delayMs: number): number {
    const arrivalsMs = this.#lastArrivalsMs.get(from) ?? new Map<bigint, number>();
    const nowMs = this.#clock.monotonicMs();
    const arrivalMs = Math.max(nowMs + delayMs, (arrivalsMs.get(to) ?? 0) + 1e-6);
    this.#lastArrivalsMs.set(from, arrivalsMs.set(to, arrivalMs));
    return arrivalMs - nowMs;
  }

  /** Sends a MsgSnap with its database. Both members and the connection must last until it is complete. */
  async sendSnapshot(from: NetworkProcess, message: RaftMessage, body: SnapshotBody): Promise<void> {
    const { to } = message;
    const encoded = RaftMessage.encode(message);
    let isTold = false;
    const tell = (delivered: boolean) => {
      if (isTold) return;
      isTold = true;
      from.clock.run(() => from.handler.reportSnapshot(to, delivered));
    };
    try {
      const chunks: Uint8Array[] = [];
      for await (const chunk of body.chunks) chunks.push(chunk.slice());
      await this.#travel(from.id, to);
      if (this.streamDelayMs(message) === undefined) throw new Error('lost');
      const receiver = this.#endpoints.get(to);
      this.#wiretap(message, 'sent');
      this.#clock.setTimer(snapshotTimeoutMs, () => tell(false));
      const arrive = (answered: (delivered: boolean) => void) =>
        receiver?.clock.run(() => {
          receiver.onSender?.(from.id);
          this.#snapshotArrives(receiver.id);
          receiver.handler.receiveSnapshot(RaftMessage.decode(encoded), this.#inTransit(from, receiver, chunks)).then(
            () => {
              this.#pipeline(from, encoded);
              answered(true);
            },
            () => answered(false),
          );
        });
      arrive(tell);
      // The snapshot may arrive a second time. While the first is still being received, the second is refused, which
      // says nothing about the first.
      if (this.#random.below(5) === 0) {
        this.#clock.setTimer(this.#random.below(snapshotRepeatMsMax), () => arrive(() => {}));
      }
    } catch {
      this.#wiretap(message, 'lost');
      tell(false);
    } finally {
      body.close();
    }
  }

  #snapshotArrives(receiver: bigint): void {
    const listener = this.onSnapshotArriving;
    this.onSnapshotArriving = undefined;
    listener?.(receiver);
  }

  async *#inTransit(
    from: NetworkProcess,
    to: NetworkProcess,
    chunks: readonly Uint8Array[],
  ): AsyncGenerator<Uint8Array> {
    for (const chunk of chunks) {
      await new Promise<void>((resolve) => to.clock.setTimer(snapshotChunkMs, resolve));
      if (this.#endpoints.get(from.id) !== from || !this.reaches(from.id, to.id)) throw new Error('connection lost');
      yield chunk;
    }
  }

  async #travel(from: bigint, to: bigint): Promise<void> {
    const [delayMs] = arrivals(this.weather, this.#random, false);
    await new Promise<void>((resolve) => this.#clock.setTimer(delayMs ?? 100, resolve));
    if (delayMs === undefined || !this.reaches(from, to)) throw new Error('unreachable');
  }

  #arrive(from: NetworkProcess, to: bigint, bytes: Uint8Array): void {
    if (!this.reaches(from.id, to)) return;
    const receiver = this.#endpoints.get(to);
    receiver?.clock.run(() => {
      this.#delivered++;
      receiver.onSender?.(from.id);
      const message = ownMessage(RaftMessage.decode(bytes));
      this.onArrival(lasting(message));
      if (receiver.handler.isRemoved(from.id)) this.#tellRemoved(from, to);
      else receiver.handler.receive(message);
    });
  }

  #pipeline(from: NetworkProcess, bytes: Uint8Array): void {
    const next = this.pipelined?.(RaftMessage.decode(bytes));
    if (next) this.#arrive(from, next.to, RaftMessage.encode(next));
  }

  #tellRemoved(to: NetworkProcess, from: bigint): void {
    this.#clock.setTimer(1, () => {
      if (this.reaches(from, to.id)) to.clock.run(() => to.handler.removedFromCluster(from));
    });
  }

  #tellUnreachable(from: NetworkProcess, to: bigint): void {
    from.clock.run(() => from.handler.reportUnreachable(to));
  }

  #breakAll(id: bigint): void {
    for (const other of this.#endpoints.keys()) this.#break(id, other);
  }

  #break(a: bigint, b: bigint): void {
    this.#brokenMs.set(pairOf(a, b), this.#clock.monotonicMs());
  }
}

function pairOf(a: bigint, b: bigint): string {
  return a < b ? `${a}-${b}` : `${b}-${a}`;
}

/** For the checks, which keep entries for longer than a member does. */
function lasting(message: RaftMessage): RaftMessage {
  return { ...message, entries: message.entries.map(lastingEntry) };
}

export function lastingEntry(entry: Entry): Entry {
  return entry.data.length === 0 ? entry : { ...entry, data: new Uint8Array(entry.data) };
}
