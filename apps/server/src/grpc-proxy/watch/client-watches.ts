import { backoffMs, codeOfReason, pause, wantsToken } from '@quorate/client-core';
import { type Call, isRpcError, RpcError, StatusCode, type StreamCall, type WatchBackend } from '@quorate/grpc-server';
import { NoResponseError } from '@quorate/grpc-server/client';
import type { HeaderField } from '@quorate/http2';
import { Compare, CompareResult, CompareTarget, RangeRequest, RequestOp, services } from '@quorate/protocol';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
import { callerOf, headersOf, meaningOf } from '../../upstream/upstream.ts';
import { headerOf } from '../cluster-view.ts';
import type { FollowedWatch, Follower, WatchedRange } from './follower.ts';
import type { SharedWatches } from './shared-watches.ts';
import { StreamProgress } from './stream-progress.ts';

/** The backend of a client's watch stream; its events come from the watches shared in the hub. */
export function clientWatches(hub: SharedWatches, call: StreamCall): WatchBackend {
  return {
    open: (sink) => new ClientWatches(hub, sink, call),
    permit: (range) => permit(hub, range, call),
  };
}

/** Returns the headers of a call that identify the caller. */
export function credentialsOf(call: Call): readonly HeaderField[] {
  return headersOf(call, ['token', 'authorization']);
}

/**
 * Asks a member whether the caller may read a range, through a transaction that reads nothing: members check the
 * permissions for all branches, but the condition is never true. The response also provides the current revision, from
 * which a new watch starts.
 */
async function permit(
  hub: SharedWatches,
  range: Pick<WatchedRange, 'key' | 'rangeEnd'>,
  call: StreamCall,
): Promise<number> {
  const keys = hub.enter({ key: range.key, rangeEnd: range.rangeEnd });
  const read = RangeRequest.create({ ...keys, limit: 1, keysOnly: true, serializable: true });
  const never = Compare.create({
    key: keys.key,
    target: CompareTarget.Version,
    result: CompareResult.Less,
    targetUnion: { case: 'version', value: 0 },
  });
  const { Txn } = services['etcdserverpb.KV'];
  const request = Txn.request.create({
    compare: [never],
    success: [RequestOp.create({ request: { case: 'requestRange', value: read } })],
  });
  for (let failures = 1; ; failures++) {
    try {
      const response = await hub.upstream.unary(Txn, Txn.request.encode(request), callerOf(call));
      hub.view.learn(response);
      return headerOf(response)?.revision ?? 0;
    } catch (error) {
      if (!isRpcError(error) || concernsCaller(error)) throw error;
      // As if the member had failed: the client reopens its stream and continues where it was.
      if (!isWorthWaiting(error)) call.fail(error);
    }
    const { clock, random } = hub.upstream.runtime;
    if (!call.ended) await pause(backoffMs(failures, random), call.signal, clock);
    if (call.ended) return 0;
  }
}

/** A member or the quorum is lost. A client that reopens its stream then may fail to log in, and lose its watches. */
function isWorthWaiting(error: RpcError): boolean {
  return error instanceof NoResponseError || meaningOf(error).startsWith('request-timed-out');
}

/** Whether a refusal is caused by the caller and not by the member. */
function concernsCaller(error: RpcError): boolean {
  const meaning = meaningOf(error);
  return meaning === 'permission-denied' || wantsToken(meaning);
}

/** The watchers of one client stream. */
class ClientWatches implements WatchSource {
  readonly #hub: SharedWatches;
  readonly #sink: WatchSink;
  readonly #call: StreamCall;
  readonly #credentials: readonly HeaderField[];
  readonly #owner: string;
  readonly #watchers = new Map<bigint, ClientWatcher>();
  /** The watchers that have to be resumed, in the order in which they stalled. */
  readonly stalled = new Set<ClientWatcher>();
  readonly progress: StreamProgress;
  /** Whether the client is reading. */
  isOpen = true;

  constructor(hub: SharedWatches, sink: WatchSink, call: StreamCall) {
    this.#hub = hub;
    this.#sink = sink;
    this.#call = call;
    this.#credentials = credentialsOf(call);
    this.#owner = hub.logins.ownerOf(this.#credentials);
    const stream = {
      watchers: () => this.#watchers.values(),
      revision: () => hub.view.revision(),
      respond: (revision: number) => sink.progressed?.(revision),
      release: () => queueMicrotask(() => this.#feed()),
    };
    this.progress = new StreamProgress(stream, hub.upstream.runtime);
  }

  add(options: WatcherOptions): void {
    const startRevision = options.startRevision || this.#hub.view.revision() + 1;
    const range = { ...this.#hub.enter(options), owner: this.#owner };
    const watcher = new ClientWatcher(this, options.watchId, range, this.#credentials, startRevision);
    this.#watchers.set(options.watchId, watcher);
    this.progress.added(watcher);
    queueMicrotask(() => {
      if (this.#watchers.get(options.watchId) === watcher) this.#hub.resume(watcher);
      this.#guard(watcher);
    });
  }

  /**
   * Its events may come from a watch with another token of its user, and the member that `permit` has asked may lag. So
   * it also has a watch with its own token, without events. It gets nothing before a member has accepted that, and ends
   * with it.
   */
  #guard(watcher: ClientWatcher, revision = this.#hub.view.revision()): void {
    const { credentials, watchId } = watcher;
    if (credentials.length === 0 || this.#watchers.get(watchId) !== watcher) return;
    const ignore = () => {};
    watcher.guard = {
      credentials,
      watch: undefined,
      isOpen: true,
      accepted: () => {
        if (watcher.isAccepted) return;
        watcher.isAccepted = true;
        if (this.stalled.has(watcher)) queueMicrotask(() => this.#resume(watcher));
      },
      events: ignore,
      progressed: ignore,
      interrupted: ignore,
      range: { ...watcher.range, withoutPuts: true, withoutDeletes: true, owner: JSON.stringify(credentials) },
      next: revision + 1,
      compacted: (compacted) => queueMicrotask(() => this.#guard(watcher, compacted)),
      refused: (reason) => this.refused(watchId, reason),
    };
    this.#hub.join(watcher.guard);
  }

  remove(watchId: bigint): void {
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) return;
    this.#watchers.delete(watchId);
    this.stalled.delete(watcher);
    this.#hub.leave(watcher);
    if (watcher.guard) this.#hub.leave(watcher.guard);
    this.progress.reported(watcher, true);
  }

  /** Only the members know this; their response arrives through `progressed`. */
  progressRevision(watchId?: bigint): undefined {
    if (watchId === undefined) this.progress.request();
  }

  resume(): void {
    queueMicrotask(() => {
      this.isOpen = true;
      this.#feed();
    });
  }

  #feed(): void {
    // One that stalls again moves to the end, and waits for the next time.
    let left = this.stalled.size;
    for (const watcher of this.stalled) {
      if (!this.isOpen || left-- === 0) return;
      this.#resume(watcher);
    }
  }

  #resume(watcher: ClientWatcher): void {
    if (!this.isOpen) return;
    this.stalled.delete(watcher);
    if (this.#watchers.get(watcher.watchId) === watcher) this.#hub.resume(watcher);
  }

  close(): void {
    this.progress.close();
    for (const watchId of [...this.#watchers.keys()]) this.remove(watchId);
  }

  events(watchId: bigint, revision: number, events: readonly Uint8Array[]): void {
    this.progress.sent(revision);
    if (!this.#sink.events(watchId, revision, events)) this.isOpen = false;
  }

  progressed(watcher: ClientWatcher, revision: number): void {
    if (this.isOpen) this.#sink.progressed?.(revision, watcher.watchId);
    this.progress.reported(watcher);
  }

  fail(error: RpcError): void {
    this.#call.fail(error);
  }

  compacted(watchId: bigint, compactRevision: number): void {
    this.remove(watchId);
    this.#sink.compacted(watchId, compactRevision);
  }

  /**
   * A watch that a member has accepted survives the end of its token. If the member is lost, the client has to open its
   * stream again, as if it had been connected to the member. It then logs in and continues where it was. So does a
   * client that began without a token, once authentication is enabled.
   */
  refused(watchId: bigint, reason: string): void {
    this.remove(watchId);
    const code = codeOfReason(reason);
    if (wantsToken(code) || (code === 'permission-denied' && this.#credentials.length === 0)) {
      this.#call.fail(new RpcError(StatusCode.Unavailable, reason));
    } else {
      this.#sink.failed(watchId, new Error(reason));
    }
  }
}

/** One watcher of a client. */
class ClientWatcher implements Follower {
  readonly watchId: bigint;
  readonly range: WatchedRange;
  readonly credentials: readonly HeaderField[];
  readonly #client: ClientWatches;
  next: number;
  watch: FollowedWatch | undefined;
  guard: Follower | undefined;
  /** Whether a member has accepted its guard, if it needs one. */
  isAccepted: boolean;

  constructor(
    client: ClientWatches,
    watchId: bigint,
    range: WatchedRange,
    credentials: readonly HeaderField[],
    startRevision: number,
  ) {
    this.#client = client;
    this.watchId = watchId;
    this.range = range;
    this.credentials = credentials;
    this.next = startRevision;
    this.isAccepted = credentials.length === 0;
  }

  get isOpen(): boolean {
    return this.#client.isOpen && this.isAccepted;
  }

  get revisionMax(): number {
    return this.#client.progress.revisionMax;
  }

  events(revision: number, events: readonly Uint8Array[]): void {
    this.#client.events(this.watchId, revision, events);
  }

  stalled(): void {
    this.#client.stalled.add(this);
  }

  progressed(revision: number): void {
    this.#client.progressed(this, revision);
  }

  compacted(compactRevision: number): void {
    this.#client.compacted(this.watchId, compactRevision);
  }

  refused(reason: string): void {
    this.#client.refused(this.watchId, reason);
  }

  /** The watch continues by itself on another member. Without one, the client must know, and may try another proxy. */
  interrupted(cutOff?: RpcError): void {
    if (cutOff !== undefined) this.#client.fail(cutOff);
  }
}
