import { type Http2Timer, systemClock } from '@quorate/http2';
import { emptyBytes, FilterType, isOpenEnd, type WatchCreateRequest, type WatchRequest } from '@quorate/protocol';
import type { PackedEvents, StreamedEvents, WatchSink, WatchSource } from '@quorate/protocol/conventions';
import { limits, type Place, type Slices } from '@quorate/scheduler';
import { accountOf } from '../../rpc/account-of.ts';
import type { StreamCall } from '../../rpc/call.ts';
import type { StreamReceiver } from '../../rpc/method.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode } from '../../status/status-code.ts';
import type { MemberView } from '../backend.ts';
import { etcdError } from '../etcd-errors.ts';
import { headerAt } from '../response-header.ts';
import { type EtcdServiceOptions, GRPC_OVERHEAD_BYTES } from '../service-options.ts';
import {
  noMemory,
  noMemoryReason,
  permissionDenied,
  reasonOf,
  revokedReason,
  tooLargeReason,
} from './cancel-reasons.ts';
import { ProgressTimer } from './progress-timer.ts';
import { RequestOrder } from './request-order.ts';
import type { WatchBackend } from './watch-backend.ts';
import type { WatchMeasures } from './watch-measures.ts';
import { WatchOutput } from './watch-output.ts';
import { type EventsEncoder, encodeWatchResponse, type WatchResponseHead } from './watch-response.ts';
import { bytesOfWatcher, WatcherMemory } from './watcher-memory.ts';

/** The id in responses that concern no single watcher, or a watcher that could not be created. */
const noWatcher = -1n;

/**
 * Requests that are answered while the client does not read, as in etcd. Further ones wait in the stream's flow-control
 * window. Without a limit, such a client could create any number of watchers.
 */
const unreadResponsesMax = 16;

/** With fewer watchers, progress requests are answered at once, which takes microseconds. */
const fewWatchers = 100;

/** Watchers that are checked for progress in a millisecond. */
const checkedPerMs = 20_000;

/** How long the end of a revoked watcher waits for the stream's others to be revoked too, in milliseconds. */
const revocationMs = 500;

/** The largest message that gRPC clients can receive, in bytes, less the other fields of a response. */
const eventsBytesMax = 2 ** 31 - 1024;

const zeroKey = Uint8Array.of(0);

interface Watcher {
  readonly fragment: boolean;
  readonly progressNotify: boolean;
  /** What it is charged. */
  readonly bytes: number;
  /** No events have been sent since the current progress interval began. */
  idle: boolean;
}

/**
 * One Watch call. Keeps the client's watchers by id and turns the store's reports into responses. A create request is
 * answered before any of its watcher's events are sent, because the store never calls back from within `add`.
 */
export class WatchStream implements StreamReceiver<WatchRequest>, WatchSink {
  readonly #member: MemberView;
  readonly #call: StreamCall;
  readonly #output: WatchOutput;
  readonly #memory: WatcherMemory | undefined;
  readonly #source: WatchSource;
  readonly #permit: NonNullable<WatchBackend['permit']>;
  readonly #options: EtcdServiceOptions;
  readonly #watchers = new Map<bigint, Watcher>();
  readonly #progress: ProgressTimer;
  readonly #events: EventsEncoder;
  readonly #measures: WatchMeasures;
  readonly #order: RequestOrder;
  /** Watchers that have lost their right, and whose client has not been told; see `#revoke`. */
  readonly #revoked = new Set<bigint>();
  #revocation: Http2Timer | undefined;
  #progressCheck: Promise<void> | undefined;
  #nextId = 0n;
  #paused = false;
  /** Its place among the busy streams, while it is paused, and the bytes that it may queue once it has that. */
  #busy: Place | undefined;
  #busyBytesMax = 0;
  /** Answers written since the stream was paused. */
  #unreadResponses = 0;
  /** Events that a failpoint holds back. */
  #held: Promise<void> | undefined;

  constructor(
    member: MemberView,
    backend: WatchBackend,
    call: StreamCall,
    options: EtcdServiceOptions,
    events: EventsEncoder,
    measures: WatchMeasures,
  ) {
    this.#measures = measures;
    this.#member = member;
    this.#call = call;
    this.#options = options;
    this.#events = events;
    this.#output = new WatchOutput(call, options.maxRequestBytes + GRPC_OVERHEAD_BYTES, options.clock ?? systemClock);
    this.#memory = options.sharing && new WatcherMemory(options.sharing, accountOf(call));
    this.#source = backend.open(this, call);
    this.#permit = (range, caller) => backend.permit?.(range, caller);
    this.#progress = new ProgressTimer(options, () => this.#notifyProgress());
    this.#order = new RequestOrder(options.clock ?? systemClock, (error) => call.fail(error));
    call.onEnd(() => {
      this.#order.close();
      this.#revocation?.cancel();
      this.#progress.stop();
      this.#source.close();
      this.#output.close();
      this.#memory?.close();
    });
  }

  message(request: WatchRequest): void | Promise<void> {
    const done = this.#respond(request) ?? this.#order.untilRoom();
    if (done !== undefined) return done.then(() => this.#untilRead());
    return this.#untilRead();
  }

  /** Resolves when the client has read enough to send the next request; undefined if it may do so now. */
  #untilRead(): Promise<void> | undefined {
    return this.#unreadResponses < unreadResponsesMax ? undefined : this.#output.drained();
  }

  #respond({ requestUnion }: WatchRequest): void | Promise<void> {
    switch (requestUnion?.case) {
      case 'createRequest':
        this.#create(requestUnion.value);
        break;
      case 'cancelRequest': {
        const { watchId } = requestUnion.value;
        let isDone = false;
        const cancel = () => {
          if (!isDone) isDone = this.#cancel(watchId);
        };
        if (this.#order.isEmpty) cancel();
        else this.#order.addOther(cancel, cancel);
        break;
      }
      case 'progressRequest': {
        if (this.#order.isEmpty) return this.#checkProgress();
        // A response that overtakes a creation says nothing about that watcher, so another one follows.
        const respond = () => this.#checkProgressOnce();
        this.#order.addOther(respond, respond);
      }
    }
  }

  /** A client that has no more requests still wants its events. */
  halfClose(): void {}

  events(watchId: bigint, revision: number, events: readonly Uint8Array[]): boolean {
    return this.packedEvents(watchId, revision, this.#events.pack(events));
  }

  packedEvents(watchId: bigint, revision: number, events: PackedEvents): boolean {
    return this.#takeEvents(watchId, revision, events);
  }

  streamedEvents(watchId: bigint, revision: number, events: StreamedEvents): boolean {
    this.#output.adopt(events);
    return this.#takeEvents(watchId, revision, events);
  }

  #takeEvents(watchId: bigint, revision: number, events: PackedEvents | StreamedEvents): boolean {
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) {
      this.#output.discard(events);
      return !this.#paused;
    }
    const isTooLarge = !watcher.fragment && events.byteLength > eventsBytesMax;
    // The store is at work, so the watcher ends afterwards.
    const held = isTooLarge ? Promise.resolve() : this.#options.beforeWatchEvents?.();
    if (held === undefined) return this.#sendEvents(watcher, watchId, revision, events);
    this.#hold(held, () => {
      // The id may belong to a different watcher by now.
      const isWanted = this.#watchers.get(watchId) === watcher;
      if (isWanted && !isTooLarge) return void this.#sendEvents(watcher, watchId, revision, events);
      this.#output.discard(events);
      if (isWanted) this.#cancel(watchId, tooLargeReason);
    });
    return false;
  }

  #sendEvents(watcher: Watcher, watchId: bigint, revision: number, events: PackedEvents | StreamedEvents): boolean {
    const startedMs = performance.now();
    watcher.idle = false;
    const header = headerAt(this.#member, revision);
    const writable =
      watcher.fragment && events.byteLength >= this.#output.fragmentBytes
        ? this.#output.writeFragments(header, watchId, events)
        : this.#output.writeEvents(this.#events.head(header, watchId), events);
    const seconds = (performance.now() - startedMs) / 1000;
    this.#measures.events.observe(seconds);
    this.#measures.perEvent.observe(seconds / events.count);
    if (writable) return true;
    this.#pause();
    return this.#mayQueueMore();
  }

  /**
   * Under load, the events of one turn are more than a call queues willingly. If each such batch paused the store, a
   * prompt client would get most of its events from the history, at twice the cost and seconds late.
   */
  #mayQueueMore(): boolean {
    const { sharing } = this.#options;
    this.#busy ??= sharing?.busyStreams.request(accountOf(this.#call), 1, () => {
      this.#busyBytesMax = sharing.bytesMax(limits.busyStream);
    });
    return this.#output.queuedBytes < this.#busyBytesMax;
  }

  progressed(revision: number, watchId?: bigint): void {
    if (this.#held) return;
    if (watchId === undefined) {
      // It would be wrong for them.
      this.#cancelRevoked();
      this.#send({ header: headerAt(this.#member, revision), watchId: noWatcher });
    } else if (this.#watchers.get(watchId)?.progressNotify === true) {
      this.#send({ header: headerAt(this.#member, revision), watchId });
    }
  }

  compacted(watchId: bigint, compactRevision: number): void {
    if (!this.#forget(watchId)) return;
    this.#send({ header: headerAt(this.#member, 0), watchId, canceled: true, compactRevision });
  }

  /** etcd would end the whole stream here. Its clients treat an unknown cancel reason as the end of this watch only. */
  failed(watchId: bigint, error: Error): void {
    if (!this.#forget(watchId)) return;
    if (error.message === permissionDenied || error.message === revokedReason) this.#revoke(watchId);
    else this.#sendCanceled(watchId, error.message);
  }

  /**
   * etcd's Go client, which alone sends this header, drops the reason of a cancellation. It reports only a refused
   * creation and the end of its stream. So if no watcher is left, it is made to open the stream again, and is refused
   * then. Other watchers could be harmed by that: they need a new login, and history that may be compacted.
   */
  #revoke(watchId: bigint): void {
    this.#revoked.add(watchId);
    if (this.#call.header('client-api-version') === undefined) this.#cancelRevoked();
    else if (this.#watchers.size === 0) this.#call.fail(new RpcError(StatusCode.Unavailable, permissionDenied));
    else this.#revocation ??= (this.#options.clock ?? systemClock).setTimer(revocationMs, () => this.#cancelRevoked());
  }

  #cancelRevoked(): void {
    this.#revocation?.cancel();
    this.#revocation = undefined;
    for (const watchId of this.#revoked) this.#sendCanceled(watchId, revokedReason);
    this.#revoked.clear();
  }

  #sendCanceled(watchId: bigint, cancelReason = ''): void {
    this.#send({ header: headerAt(this.#member, this.#member.revision()), watchId, canceled: true, cancelReason });
  }

  #create(received: WatchCreateRequest): void {
    // Copies do not keep the whole received chunk alive, and the store keeps them for the watcher's lifetime.
    const key = received.key.length === 0 ? zeroKey : new Uint8Array(received.key);
    const rangeEnd = received.rangeEnd.length === 0 ? emptyBytes : new Uint8Array(received.rangeEnd);
    const request = { ...received, key, rangeEnd };
    const decision = this.#decide(request);
    if (typeof decision === 'function' && this.#order.isEmpty) decision();
    else this.#order.addCreation(key.length + rangeEnd.length, Promise.resolve(decision));
  }

  /** Returns what responds to a creation. */
  #decide(request: WatchCreateRequest): (() => void) | Promise<() => void> {
    if (request.startRevision < 0) return () => this.#refuse(etcdError('compacted').message);
    const arrivalRevision = this.#member.revision();
    const accept = (known: unknown) => () =>
      this.#add(request, typeof known === 'number' ? Math.max(known, arrivalRevision) : arrivalRevision);
    const refuse = (error: unknown) => () => this.#refuse(reasonOf(error));
    try {
      const permitted = this.#permit(request, this.#call);
      return permitted === undefined ? accept(undefined) : permitted.then(accept, refuse);
    } catch (error) {
      return refuse(error);
    }
  }

  /** Reports that a watcher was not created, and why. */
  #refuse(cancelReason: string): void {
    const header = headerAt(this.#member, this.#member.revision());
    this.#send({ header, watchId: noWatcher, created: true, canceled: true, cancelReason });
  }

  /** A watcher "from now" gets the events after `revision`. Clients resume it from the header of this response. */
  #add(request: WatchCreateRequest, revision: number): void {
    // The call may have ended during the permission check.
    if (this.#call.ended) return;
    const { key, rangeEnd, startRevision, filters, prevKv, progressNotify, fragment } = request;
    const bytes = bytesOfWatcher(key, rangeEnd);
    const reason = this.#reasonAgainst(request) ?? (this.#memory?.add(bytes) === false ? noMemoryReason : undefined);
    if (reason !== undefined) {
      this.#refuse(reason);
      // Streams that never got a watcher would take the room of those that renew leases.
      if (reason === noMemoryReason && this.#memory?.isUnused) this.#call.fail(noMemory);
      return;
    }
    // The charge may have ended it.
    if (this.#call.ended) return;
    const watchId = request.watchId === 0n ? this.#freeId() : request.watchId;
    if (this.#revoked.has(watchId)) this.#cancelRevoked();
    this.#watchers.set(watchId, { fragment, progressNotify, bytes, idle: true });
    const current = this.#member.revision();
    const isLate = startRevision === 0 && revision < current;
    this.#send({ header: headerAt(this.#member, isLate ? revision : current), watchId, created: true });
    this.#source.add({
      watchId,
      key,
      rangeEnd,
      startRevision: isLate ? revision + 1 : startRevision,
      withoutPuts: filters.includes(FilterType.Noput),
      withoutDeletes: filters.includes(FilterType.Nodelete),
      prevKv,
    });
    if (progressNotify) this.#progress.start();
  }

  /** Why a watcher cannot be created, in etcd's words. */
  #reasonAgainst({ key, rangeEnd, watchId }: WatchCreateRequest): string | undefined {
    const open = rangeEnd.length === 0 || isOpenEnd(rangeEnd);
    if (!open && Buffer.compare(key, rangeEnd) >= 0) return 'mvcc: watcher range is empty';
    if (watchId !== 0n && this.#watchers.has(watchId)) {
      return 'mvcc: duplicate watch ID provided on the WatchStream';
    }
    return undefined;
  }

  /** Returns false if there is no such watcher. */
  #forget(watchId: bigint): boolean {
    this.#memory?.remove(this.#watchers.get(watchId)?.bytes ?? 0);
    return this.#watchers.delete(watchId);
  }

  #freeId(): bigint {
    while (this.#watchers.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  /** Returns false if there is no such watcher. */
  #cancel(watchId: bigint, reason?: string): boolean {
    if (!this.#forget(watchId)) return false;
    this.#source.remove(watchId);
    this.#sendCanceled(watchId, reason);
    return true;
  }

  /** For requests that have waited, of which there can be thousands. They share a check that has to wait too. */
  #checkProgressOnce(): void {
    this.#progressCheck ??= this.#checkProgress()
      ?.catch((error) => this.#call.fail(error))
      .then(() => {
        this.#progressCheck = undefined;
      });
  }

  /** A request for progress takes seven bytes, whatever the number of watchers, so the client pays for the time. */
  #checkProgress(): Promise<void> | undefined {
    const turns = this.#options.sharing?.turns;
    const takesLong = turns && this.#watchers.size > fewWatchers;
    return (
      (takesLong ? turns.run(accountOf(this.#call), this.#checkInTurn()) : this.#respondWithProgress()) ?? undefined
    );
  }

  *#checkInTurn(): Slices<void> {
    const expectedMs = this.#watchers.size / checkedPerMs;
    if (expectedMs > 1) yield { expectedMs };
    this.#respondWithProgress();
  }

  /** If some watcher has not caught up, etcd does not answer, so neither do we. */
  #respondWithProgress(): void {
    // The call may have ended while the request waited for its turn.
    if (this.#held || this.#call.ended) return;
    if (this.#watchers.size === 0) return;
    const revision = this.#source.progressRevision();
    if (revision !== undefined) this.progressed(revision);
  }

  #notifyProgress(): void {
    if (this.#held || this.#unreadResponses >= unreadResponsesMax) return;
    const startedMs = performance.now();
    for (const [watchId, watcher] of this.#watchers) {
      if (!watcher.progressNotify) continue;
      const revision = watcher.idle ? this.#source.progressRevision(watchId) : undefined;
      if (revision !== undefined) this.#send({ header: headerAt(this.#member, revision), watchId });
      watcher.idle = true;
    }
    this.#measures.progress.observe((performance.now() - startedMs) / 1000);
  }

  #send(head: WatchResponseHead): void {
    const startedMs = performance.now();
    if (!this.#output.write(encodeWatchResponse(head))) {
      this.#pause();
      this.#unreadResponses++;
    }
    this.#measures.controls.observe((performance.now() - startedMs) / 1000);
  }

  /** Delays a batch of events. Meanwhile the store pauses, and no progress may be reported. */
  #hold(until: Promise<void>, send: () => void): void {
    this.#held = until
      .then(() => {
        if (!this.#call.ended) send();
      })
      .catch((error: unknown) => this.#call.fail(error))
      .then(() => {
        this.#held = undefined;
        this.#resume();
      });
  }

  /** Pauses the store until everything written has been sent. */
  #pause(): void {
    if (this.#paused) return;
    this.#paused = true;
    void this.#output.drained().then(() => {
      this.#paused = false;
      this.#busy?.leave();
      this.#busy = undefined;
      this.#busyBytesMax = 0;
      this.#unreadResponses = 0;
      this.#resume();
    });
  }

  /** Resumes the store unless there is another reason to keep it paused. */
  #resume(): void {
    if (!this.#call.ended && !this.#paused && this.#held === undefined) this.#source.resume();
  }
}
