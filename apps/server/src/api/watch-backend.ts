import { type Call, RpcError, StatusCode, type StreamCall, toEtcdError, type WatchBackend } from '@quorate/grpc-server';
import { AuthError } from '@quorate/member';
import { services, WatchCreateRequest, type WatchRequest } from '@quorate/protocol';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
import { rowOf } from '@quorate/protocol/conventions';
import type { Activity } from '../activity/activity.ts';
import { mayRead } from '../auth/authorize.ts';
import { type GuardedWatcher, type Keys, WatchRights } from '../auth/watch-rights.ts';
import type { Pipeline } from './pipeline.ts';

const { Watch } = services['etcdserverpb.Watch'];

const creationOf = ({ key, rangeEnd }: Keys): WatchRequest => ({
  requestUnion: { case: 'createRequest', value: WatchCreateRequest.create({ key, rangeEnd }) },
});

/** A member's watches. Each lasts for as long as its user may read its keys, and the member is not outvoted. */
export function createWatchBackend(pipeline: Pipeline, activity: Activity | undefined): WatchBackend {
  const rights = new WatchRights(pipeline.member);
  return {
    permit: (range, call) => permit(pipeline, range, call),
    open(sink, call, waiter) {
      const source = openGuarded(pipeline, rights, sink, call, call ?? waiter);
      if (call) activity?.addWatchStream(call, source);
      return source;
    },
  };
}

/** The traced requests of watchers, by their keys. A stream may have received others by the time they are added. */
const tracedRequests = new WeakMap<Uint8Array, WatchRequest>();

/** Returns nothing if the watch is permitted at once, as it is without authentication. */
function permit(pipeline: Pipeline, range: Keys, call: Call): Promise<void> | undefined {
  const record = pipeline.records?.of(call);
  if (record?.trace) tracedRequests.set(range.key, record.request as WatchRequest);
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  let isPermitted = false;
  pipeline.enter(rowOf(Watch), creationOf(range), call, {
    handle() {},
    applied() {
      isPermitted = true;
      resolve();
    },
    failed(error) {
      // A refusal would be final. When the member stops or is outvoted, the client opens its stream again at another
      // one.
      if (toEtcdError(error).code === StatusCode.Unavailable) (call as StreamCall).fail(error);
      // A Go client with a password logs in before each stream. It takes its connections in turn, so with two of them
      // it would come back to this one for ever.
      if (pipeline.member.state.damage.isOutvoted && call.header('token')) call.peer.goAway?.();
      reject(error);
    },
  });
  return isPermitted ? undefined : promise;
}

interface Watcher extends GuardedWatcher {
  readonly options: WatcherOptions;
  readonly endSpan: (() => void) | undefined;
  /** Whether it has had its right while authentication was on. */
  wasEntitled: boolean;
  /** Whether its refusal waits for the audit log. */
  isEnding: boolean;
}

/** Watchers that get no event once an entry has taken their right away, and then end. */
function openGuarded(
  { member, records }: Pipeline,
  rights: WatchRights,
  sink: WatchSink,
  stream?: StreamCall,
  call?: Call,
): WatchSource {
  const watchers = new Map<bigint, Watcher>();
  /** Watchers that have lost their right, and are about to end. */
  const refused = new Set<Watcher>();
  const record = stream && records?.of(stream);
  const forget = (watchId: bigint) => {
    const watcher = watchers.get(watchId);
    if (watcher === undefined) return;
    watchers.delete(watchId);
    refused.delete(watcher);
    rights.remove(watcher);
    watcher.endSpan?.();
  };
  const remove = (watchId: bigint) => {
    forget(watchId);
    source.remove(watchId);
  };
  const end = (watcher: Watcher) => {
    const { options, user, wasEntitled } = watcher;
    if (watchers.get(options.watchId) !== watcher || watcher.isEnding) return;
    try {
      member.agreement.requireNotOutvoted();
    } catch (error) {
      remove(options.watchId);
      // A cancelled watch would be final. If its stream fails, the client continues at another member.
      return stream ? stream.fail(error) : sink.failed(options.watchId, error as Error);
    }
    // A client with a password logs in when it opens its stream again, whatever name its certificate has.
    const mayLogIn = user === '' || (stream && !wasEntitled);
    const refusal = new AuthError(mayLogIn ? 'user-empty' : 'permission-denied');
    const finish = () => {
      if (watchers.get(options.watchId) !== watcher) return;
      remove(options.watchId);
      if (stream && mayLogIn) stream.fail(new RpcError(StatusCode.Unavailable, refusal.message));
      else sink.failed(options.watchId, refusal);
    };
    if (stream && mayLogIn) return finish();
    const written = record?.tell(refusal, { row: rowOf(Watch), request: creationOf(options) });
    if (written === undefined) return finish();
    // Until then it gets no events, and its stream reports no progress.
    watcher.isEnding = true;
    refused.add(watcher);
    void written.then(finish);
  };
  const hasRight = (watcher: Watcher) => {
    if (refused.has(watcher) || !mayRead(member, watcher.user, watcher.options)) return false;
    watcher.wasEntitled ||= member.state.auth.isEnabled;
    return true;
  };
  /** One for all watchers, of which there can be a hundred thousand. */
  function check(this: Watcher): void {
    if (!hasRight(this)) end(this);
  }
  /** The store and the sink may be at work, so the watcher ends afterwards. */
  const refuse = (watcher: Watcher) => {
    refused.add(watcher);
    queueMicrotask(() => end(watcher));
  };
  const mayReceive = (watchId: bigint) => {
    const watcher = rights.isChecking || refused.size > 0 ? watchers.get(watchId) : undefined;
    if (watcher === undefined || hasRight(watcher)) return true;
    refuse(watcher);
    return false;
  };
  const packedEvents = sink.packedEvents?.bind(sink);
  const streamedEvents = sink.streamedEvents?.bind(sink);
  const guarded: WatchSink = {
    events: (watchId, revision, events) => !mayReceive(watchId) || sink.events(watchId, revision, events),
    ...(packedEvents && {
      packedEvents: (watchId, revision, events) => !mayReceive(watchId) || packedEvents(watchId, revision, events),
    }),
    ...(streamedEvents && {
      streamedEvents(watchId, revision, events) {
        if (mayReceive(watchId)) return streamedEvents(watchId, revision, events);
        events.close();
        return true;
      },
    }),
    progressed(revision, watchId) {
      if (refused.size === 0) sink.progressed?.(revision, watchId);
    },
    compacted(watchId, revision) {
      forget(watchId);
      sink.compacted(watchId, revision);
    },
    failed(watchId, error) {
      forget(watchId);
      sink.failed(watchId, error);
    },
  };
  const source = member.state.watchHub.open(guarded, call?.peer.account);
  return {
    add(options) {
      const watcher: Watcher = {
        options,
        user: call?.user ?? '',
        endSpan: record?.trace?.watcher(options, tracedRequests.get(options.key) ?? creationOf(options)),
        wasEntitled: member.state.auth.isEnabled,
        isEnding: false,
        check,
      };
      watchers.set(options.watchId, watcher);
      // The rules may have changed since it was authorized.
      if (!hasRight(watcher)) return refuse(watcher);
      rights.add(watcher);
      source.add(options);
    },
    remove,
    progressRevision: (watchId) => (refused.size > 0 ? undefined : source.progressRevision(watchId)),
    ...(source.lag && { lag: source.lag.bind(source) }),
    resume: () => source.resume(),
    close() {
      for (const watcher of watchers.values()) rights.remove(watcher);
      watchers.clear();
      source.close();
    },
  };
}
