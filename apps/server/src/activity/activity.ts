import type { Call, CallObserver, SlowCall, StreamCall } from '@quorate/grpc-server';
import type { Clock, Timer } from '@quorate/ports';
import type { ActivityCaller, ActivitySlowRequest } from '@quorate/protocol';
import type { WatchSource } from '@quorate/protocol/conventions';
import { prefixLength, weightOf } from '@quorate/protocol/conventions';
import { ClientHistory } from './client-history.ts';
import { ClientTable, type MeteredConnection } from './client-table.ts';
import { LeaseHolders, type LeaseKeyCount } from './lease-holders.ts';
import { Load } from './load.ts';
import { PrefixTable } from './prefix-table.ts';
import { noKey, RequestKeys } from './request-keys.ts';

/** Reports cover the current period and the one before: long enough to be steady, short enough to follow a change. */
export const periodMs = 5000;

/**
 * Reading its key adds 3 % to the cost of a small put. So after this many messages in a period, only a sample is read,
 * and stands for the rest. Large messages, and the first ones of each connection, are always read.
 */
const exactMessages = 2048;
const exactMessagesOfConnection = 2;
const exactBytesMin = 32 * 1024;
const sampleRate = 16;

/** Slow requests that are remembered: a screenful. */
const slowRequestsMax = 20;

/** Those with the same operation and prefix. A slow list must not vanish behind all the writes that it delayed. */
const slowRequestsOfKindMax = 3;

/** Users that are remembered for one connection, such as a proxy's. */
const usersOfConnectionMax = 64;

/** Characters that are kept of a name. A certificate's has at most 64. */
const nameLengthMax = 128;

/** Calls that are slow because they wait for another client. */
const waitingPaths: ReadonlySet<string> = new Set(['/v3lockpb.Lock/Lock', '/v3electionpb.Election/Campaign']);

/** The counts of some seconds. */
export class Period {
  startedMs = 0;
  messages = 0;
  clients: ClientTable = new ClientTable();
  readonly prefixes: PrefixTable = new PrefixTable();
  /** One level further down. Apart, so that their number cannot displace the outer ones. */
  readonly innerPrefixes: PrefixTable = new PrefixTable();
}

/** Keeps count of what a member's clients do, in bounded memory. It allocates per connection, not per request. */
export class Activity implements CallObserver {
  current: Period = new Period();
  previous: Period = new Period();
  periodNumber = 0;
  readonly watchStreams = new Map<StreamCall, WatchSource>();
  /** The newest first. */
  readonly slowRequests: { readonly kind: string; readonly request: ActivitySlowRequest }[] = [];
  /** Called with each period when it is over. */
  onPeriod: ((period: Period) => void) | undefined = undefined;
  readonly history: ClientHistory = new ClientHistory();
  readonly leases: LeaseHolders;
  readonly clock: Clock;
  readonly #keys = new RequestKeys();
  /** The state of a linear congruential generator. */
  #random = 1;
  #timer: Timer | undefined;

  constructor(clock: Clock, leaseKeyCount: LeaseKeyCount = () => undefined) {
    this.leases = new LeaseHolders(leaseKeyCount);
    this.clock = clock;
    this.current.startedMs = this.previous.startedMs = clock.monotonicMs();
  }

  start(): void {
    this.#timer = this.clock.setTimer(periodMs, () => {
      this.#nextPeriod();
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** The time that both periods cover. */
  get windowMs(): number {
    return this.clock.monotonicMs() - this.previous.startedMs;
  }

  count(call: Call, request: unknown, requests: number, receivedBytes: number, sentBytes: number): void {
    const load = this.meterOf(call)?.currentLoad();
    const bytes = receivedBytes + sentBytes;
    const isAmongFirst = load !== undefined && load.messages < exactMessagesOfConnection;
    load?.count(requests, receivedBytes, sentBytes);
    if (++this.current.messages <= exactMessages || bytes >= exactBytesMin || isAmongFirst) {
      this.#countKeys(call, request, load, requests, receivedBytes, sentBytes);
      return;
    }
    // At random, because every sixteenth request could always be the same step of a client's loop.
    this.#random = (Math.imul(this.#random, 1664525) + 1013904223) & 0x3fffffff;
    if (this.#random >= 0x40000000 / sampleRate) return;
    this.#countKeys(call, request, load, sampleRate * requests, sampleRate * receivedBytes, sampleRate * sentBytes);
  }

  #countKeys(
    call: Call,
    request: unknown,
    load: Load | undefined,
    requests: number,
    received: number,
    sent: number,
  ): void {
    const keys = this.#keys.read(call.method, request);
    load?.countSubject(keys, weightOf(requests, received + sent));
    if (keys.access === undefined) return;
    const { key, prefixLength: outer } = keys;
    const isWrite = keys.access === 'write';
    this.current.prefixes.count(key, outer, isWrite, requests, received, sent);
    const inner = outer === 0 ? 0 : prefixLength(key, 0, keys.length, outer);
    if (inner > 0) this.current.innerPrefixes.count(key, inner, isWrite, requests, received, sent);
    // The key is a view into the whole request.
    keys.key = noKey;
  }

  /** Follows the watches of a call until it ends. */
  addWatchStream(call: StreamCall, source: WatchSource): void {
    this.watchStreams.set(call, source);
    call.onEnd(() => this.watchStreams.delete(call));
  }

  /** Remembers who was granted a lease. */
  addLease(call: Call, id: bigint): void {
    const caller = this.meterOf(call)?.caller;
    if (caller !== undefined) this.leases.add(id, caller, this.clock.monotonicMs());
  }

  addSlowCall({ call, path, request, durationMs, response, responseBytes }: SlowCall): void {
    const caller = call && this.meterOf(call)?.caller;
    if (call === undefined || caller === undefined || waitingPaths.has(path)) return;
    const { operation, key, length, prefixLength: outer } = new RequestKeys().read(call.method, request);
    const kind = `${operation} ${String.fromCharCode(...key.subarray(0, outer))}`;
    const oldest = this.slowRequests.filter((each) => each.kind === kind)[slowRequestsOfKindMax - 1];
    if (oldest !== undefined) this.slowRequests.splice(this.slowRequests.indexOf(oldest), 1);
    const slow = {
      caller,
      atMs: Math.round(this.clock.wallMs()),
      durationMs: Math.round(durationMs),
      operation,
      key: Uint8Array.from(key.subarray(0, length)),
      sentBytes: responseBytes,
      failed: response === undefined,
    };
    this.slowRequests.unshift({ kind, request: slow });
    this.slowRequests.splice(slowRequestsMax);
  }

  /** The meter of a call's connection and user. Calls of the member itself have none. */
  meterOf({ peer, user }: Call): Meter | undefined {
    const { account } = peer;
    if (account === undefined) return undefined;
    const known = account.meter as Meter | undefined;
    if (known !== undefined && (user === undefined || user === known.user)) return known;
    if (known !== undefined && user !== undefined) {
      const ofUser = known.forUser(user);
      account.meter = ofUser;
      return ofUser;
    }
    const meter = new Meter(this, user, { user: '', commonName: shortened(peer.commonName), address: peer.address });
    // The handshake, and the first request so far.
    if (account.usedMs > 0) meter.addTime(account.usedMs);
    account.meter = meter;
    return meter;
  }

  #nextPeriod(): void {
    const next = this.previous;
    this.previous = this.current;
    this.current = next;
    this.periodNumber++;
    next.startedMs = this.clock.monotonicMs();
    next.messages = 0;
    next.clients = new ClientTable();
    next.prefixes.clear();
    next.innerPrefixes.clear();
    this.history.add(this.previous.clients, this.previous.startedMs, next.startedMs);
    this.leases.forgetEnded();
    this.onPeriod?.(this.previous);
  }
}

/** Stands in until a meter has counted something. */
const noLoad = new Load();

/** Counts for one user of one connection. The connection's time goes to the user whose call was counted last. */
class Meter implements MeteredConnection {
  user: string | undefined;
  caller: ActivityCaller;
  load: Load = noLoad;
  readonly #activity: Activity;
  #periodNumber = -1;
  /** Shared by the meters of a connection, once it has had several users. */
  #byUser: Map<string, Meter> | undefined = undefined;

  constructor(activity: Activity, user: string | undefined, connection: ActivityCaller) {
    this.#activity = activity;
    this.user = user;
    this.caller = { ...connection, user: shortened(user) };
  }

  currentLoad(): Load {
    const activity = this.#activity;
    if (this.#periodNumber !== activity.periodNumber) {
      this.#periodNumber = activity.periodNumber;
      activity.current.clients.add(this);
    }
    return this.load;
  }

  addTime(ms: number): void {
    this.currentLoad().timeMs += ms;
  }

  forUser(user: string): Meter {
    if (this.user === undefined) {
      // What came before, such as the login, counts for the first user.
      this.user = user;
      this.caller = { ...this.caller, user: shortened(user) };
      return this;
    }
    this.#byUser ??= new Map([[this.user, this]]);
    const known = this.#byUser.get(user);
    if (known !== undefined) return known;
    const meter = new Meter(this.#activity, user, this.caller);
    if (this.#byUser.size >= usersOfConnectionMax) this.#byUser.clear();
    meter.#byUser = this.#byUser.set(user, meter);
    return meter;
  }
}

function shortened(name = ''): string {
  return name.length <= nameLengthMax ? name : `${name.slice(0, nameLengthMax)}…`;
}
