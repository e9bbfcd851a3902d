import { type Http2Clock, type Http2Timer, systemClock } from '@quorate/http2';
import {
  FilterType,
  isOpenEnd,
  type PackedEvents,
  type ResponseHeader,
  type WatchCreateRequest,
  type WatchRequest,
  type WatchSink,
  type WatchSource,
} from '@quorate/protocol';
import type { Slices } from '@quorate/sharing';
import { accountOf } from '../../rpc/account-of.ts';
import type { StreamCall } from '../../rpc/call.ts';
import type { StreamReceiver } from '../../rpc/method.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode, statusCodeNames } from '../../status/status-code.ts';
import type { MemberView } from '../backend.ts';
import { etcdError, toEtcdError } from '../etcd-errors.ts';
import { headerAt } from '../response-header.ts';
import { type EtcdServiceOptions, GRPC_OVERHEAD_BYTES } from '../service-options.ts';
import { RequestOrder } from './request-order.ts';
import type { WatchBackend } from './watch-backend.ts';
import type { WatchMeasures } from './watch-measures.ts';
import { type EventsEncoder, encodeWatchResponse, splitEvents, type WatchResponseHead } from './watch-response.ts';

/** The id in responses that concern no single watcher, or a watcher that could not be created. */
const noWatcher = -1n;

/**
 * Requests that are answered while the client does not read, as in etcd. Further ones wait in the stream's flow-control
 * window. Without a limit, such a client could create any number of watchers.
 */
const unreadAnswersMax = 16;

/** With fewer watchers, progress requests are answered at once, which takes microseconds. */
const fewWatchers = 100;

/** Watchers that are checked for progress in a millisecond. */
const checkedPerMs = 20_000;

/** How long the end of a revoked watcher waits for the stream's others to be revoked too, in milliseconds. */
const revocationMs = 500;

const zeroKey = Uint8Array.of(0);

interface Watcher {
  readonly fragment: boolean;
  readonly progressNotify: boolean;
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
  /** Answers written since the stream was paused. */
  #unreadAnswers = 0;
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
    this.#source = backend.open(this, call);
    this.#permit = (range, caller) => backend.permit?.(range, caller);
    this.#progress = new ProgressTimer(options, () => this.#notifyProgress());
    this.#order = new RequestOrder(options.clock ?? systemClock, (error) => call.fail(error));
    call.onEnd(() => {
      this.#order.close();
      this.#revocation?.cancel();
      this.#progress.stop();
      this.#source.close();
    });
  }

  message(request: WatchRequest): void | Promise<void> {
    const done = this.#answer(request) ?? this.#order.untilRoom();
    if (done !== undefined) return done.then(() => this.#untilRead());
    return this.#untilRead();
  }

  /** Resolves when the client has read enough to send the next request; undefined if it may do so now. */
  #untilRead(): Promise<void> | undefined {
    return this.#unreadAnswers < unreadAnswersMax ? undefined : this.#call.drained();
  }

  #answer({ requestUnion }: WatchRequest): void | Promise<void> {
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
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) return !this.#paused;
    const held = this.#options.beforeWatchEvents?.();
    if (held === undefined) return this.#sendEvents(watcher, watchId, revision, events);
    this.#hold(held, () => {
      // The id may belong to a different watcher by now.
      if (this.#watchers.get(watchId) === watcher) this.#sendEvents(watcher, watchId, revision, events);
    });
    return false;
  }

  #sendEvents(watcher: Watcher, watchId: bigint, revision: number, events: PackedEvents): boolean {
    const startedMs = performance.now();
    watcher.idle = false;
    const header = headerAt(this.#member, revision);
    const bytesMax = this.#options.maxRequestBytes + GRPC_OVERHEAD_BYTES;
    const writable =
      watcher.fragment && events.byteLength >= bytesMax
        ? this.#sendFragments(header, watchId, splitEvents(events.parts, bytesMax))
        : this.#call.write([this.#events.head(header, watchId), ...events.parts]);
    const seconds = (performance.now() - startedMs) / 1000;
    this.#measures.events.observe(seconds);
    this.#measures.perEvent.observe(seconds / events.count);
    if (!writable) this.#pause();
    return writable;
  }

  #sendFragments(header: ResponseHeader, watchId: bigint, pieces: readonly (readonly Uint8Array[])[]): boolean {
    let writable = true;
    for (const [index, piece] of pieces.entries()) {
      const head = encodeWatchResponse({ header, watchId, fragment: index < pieces.length - 1 });
      writable = this.#call.write([head, ...piece]);
    }
    return writable;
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
    if (!this.#watchers.delete(watchId)) return;
    this.#send({ header: headerAt(this.#member, 0), watchId, canceled: true, compactRevision });
  }

  /** etcd would end the whole stream here. Its clients treat an unknown cancel reason as the end of this watch only. */
  failed(watchId: bigint, error: Error): void {
    if (!this.#watchers.delete(watchId)) return;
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
    const key = received.key.length === 0 ? zeroKey : Uint8Array.from(received.key);
    const request = { ...received, key, rangeEnd: Uint8Array.from(received.rangeEnd) };
    const decision = this.#decide(request);
    if (typeof decision === 'function' && this.#order.isEmpty) decision();
    else this.#order.addCreation(key.length + request.rangeEnd.length, Promise.resolve(decision));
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
    const reason = this.#reasonAgainst(request);
    if (reason !== undefined) {
      this.#refuse(reason);
      return;
    }
    const watchId = request.watchId === 0n ? this.#freeId() : request.watchId;
    if (this.#revoked.has(watchId)) this.#cancelRevoked();
    this.#watchers.set(watchId, { fragment, progressNotify, idle: true });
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

  #freeId(): bigint {
    while (this.#watchers.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  /** Returns false if there is no such watcher. */
  #cancel(watchId: bigint): boolean {
    if (!this.#watchers.delete(watchId)) return false;
    this.#source.remove(watchId);
    this.#sendCanceled(watchId);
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
    return (takesLong ? turns.run(accountOf(this.#call), this.#checkInTurn()) : this.#answerProgress()) ?? undefined;
  }

  *#checkInTurn(): Slices<void> {
    const expectedMs = this.#watchers.size / checkedPerMs;
    if (expectedMs > 1) yield expectedMs;
    this.#answerProgress();
  }

  /** If some watcher has not caught up, etcd does not answer, so neither do we. */
  #answerProgress(): void {
    // The call may have ended while the request waited for its turn.
    if (this.#held || this.#call.ended) return;
    if (this.#watchers.size === 0) return;
    const revision = this.#source.progressRevision();
    if (revision !== undefined) this.progressed(revision);
  }

  #notifyProgress(): void {
    if (this.#held) return;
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
    if (!this.#call.write(encodeWatchResponse(head))) {
      this.#pause();
      this.#unreadAnswers++;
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
    void this.#call.drained().then(() => {
      this.#paused = false;
      this.#unreadAnswers = 0;
      this.#resume();
    });
  }

  /** Resumes the store unless there is another reason to keep it paused. */
  #resume(): void {
    if (!this.#call.ended && !this.#paused && this.#held === undefined) this.#source.resume();
  }
}

const permissionDenied = etcdError('permission-denied').message;

/** Authentication errors that a cancelled watch reports by name, like damage. All others become "permission denied". */
const namedReasons = new Set<string>([
  etcdError('invalid-auth-token').message,
  etcdError('auth-revision-old').message,
  etcdError('user-empty').message,
]);

/** The reason for refusing a watch, in the format that etcd's clients look for. */
function reasonOf(error: unknown): string {
  const given = toEtcdError(error);
  const isNamed = namedReasons.has(given.message) || given.code === etcdError('store-damaged').code;
  const { code, message } = isNamed ? given : etcdError('permission-denied');
  return `rpc error: code = ${statusCodeNames[code]} desc = ${message}`;
}

const revokedReason = reasonOf(etcdError('permission-denied'));

/** etcd's shortest interval of progress notifications, in milliseconds. */
const intervalMsMin = 100;

/** Calls back at an interval, plus up to a tenth of it at random, so that many streams do not all send at once. */
class ProgressTimer {
  readonly #intervalMs: number;
  readonly #clock: Http2Clock;
  readonly #callback: () => void;
  #timer: Http2Timer | undefined;

  constructor({ watchProgressIntervalMs, clock = systemClock, random }: EtcdServiceOptions, callback: () => void) {
    const share = random ? random.below(1000) / 1000 : Math.random();
    this.#intervalMs = Math.max(intervalMsMin, watchProgressIntervalMs) * (1 + share / 10);
    this.#clock = clock;
    this.#callback = callback;
  }

  /**
   * Starts the timer unless it is already running. It does not keep the process alive. An infinite interval never
   * fires.
   */
  start(): void {
    if (this.#intervalMs === Number.POSITIVE_INFINITY) return;
    this.#timer ??= this.#clock.setTimer(this.#intervalMs, () => {
      this.#timer = undefined;
      this.start();
      this.#callback();
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
