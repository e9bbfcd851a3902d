import { AuthError } from '@quorate/auth';
import {
  type Call,
  RpcError,
  StatusCode,
  type StreamCall,
  toEtcdError,
  type WatchBackend,
  type WatcherOptions,
  type WatchSink,
  type WatchSource,
} from '@quorate/grpc-server';
import { services, WatchCreateRequest, type WatchRequest } from '@quorate/protocol';
import { rowOf } from '@quorate/protocol/internal';
import type { Activity } from '../activity/activity.ts';
import { mayRead } from './authorize.ts';
import type { Pipeline } from './pipeline.ts';

const { Watch } = services['etcdserverpb.Watch'];

const creationOf = ({ key, rangeEnd }: Pick<WatcherOptions, 'key' | 'rangeEnd'>): WatchRequest => ({
  requestUnion: { case: 'createRequest', value: WatchCreateRequest.create({ key, rangeEnd }) },
});

/** A member's watches. Each lasts for as long as its user may read its keys. */
export function createWatchBackend(pipeline: Pipeline, activity: Activity | undefined): WatchBackend {
  const create = pipeline.operation(Watch, () => {});
  return {
    permit: (range, call) =>
      create(creationOf(range), call).catch((error) => {
        // A refusal would be final. After this, the client opens its stream again, here or at another member.
        if (toEtcdError(error).code === StatusCode.Unavailable) (call as StreamCall).fail(error);
        throw error;
      }),
    open(sink, call, waiter) {
      const source = openGuarded(pipeline, sink, call, call ?? waiter);
      if (call) activity?.addWatchStream(call, source);
      return source;
    },
  };
}

/** Watchers that end when an entry takes their right away, before any later entry is applied. */
function openGuarded({ member, records }: Pipeline, sink: WatchSink, stream?: StreamCall, call?: Call): WatchSource {
  const watchers = new Map<bigint, { options: WatcherOptions; user: string; endSpan: (() => void) | undefined }>();
  /** False until the watchers have first been checked with authentication on. */
  let wasEnabled = member.state.auth.isEnabled;
  const record = stream && records?.of(stream);
  const forget = (watchId: bigint) => {
    watchers.get(watchId)?.endSpan?.();
    watchers.delete(watchId);
  };
  const remove = (watchId: bigint) => {
    forget(watchId);
    source.remove(watchId);
  };
  const check = (watchId: bigint) => {
    const watcher = watchers.get(watchId);
    if (watcher === undefined || mayRead(member, watcher.user, watcher.options)) return;
    remove(watchId);
    // A client with a password logs in when it opens its stream again, whatever name its certificate has.
    const mayLogIn = watcher.user === '' || (stream && !wasEnabled);
    const refusal = new AuthError(mayLogIn ? 'user-empty' : 'permission-denied');
    if (stream && mayLogIn) return stream.fail(new RpcError(StatusCode.Unavailable, refusal.message));
    record?.tell(refusal, { row: rowOf(Watch), request: creationOf(watcher.options) });
    sink.failed(watchId, refusal);
  };
  const source = member.state.watchHub.open({
    events: sink.events.bind(sink),
    ...(sink.packedEvents && { packedEvents: sink.packedEvents.bind(sink) }),
    ...(sink.progressed && { progressed: sink.progressed.bind(sink) }),
    compacted(watchId, revision) {
      forget(watchId);
      sink.compacted(watchId, revision);
    },
    failed(watchId, error) {
      forget(watchId);
      sink.failed(watchId, error);
    },
  });
  const stopChecking = member.state.auth.onChange(() => {
    [...watchers.keys()].forEach(check);
    wasEnabled = true;
  });
  return {
    add(options) {
      const user = call?.user ?? '';
      const endSpan = record?.trace?.watcher(options, record.request as WatchRequest);
      watchers.set(options.watchId, { options, user, endSpan });
      // The rules may have changed since it was authorized, and the sink must not be called from here.
      if (mayRead(member, user, options)) source.add(options);
      else queueMicrotask(() => check(options.watchId));
    },
    remove,
    progressRevision: (watchId) => source.progressRevision(watchId),
    ...(source.lag && { lag: source.lag.bind(source) }),
    resume: () => source.resume(),
    close() {
      stopChecking();
      watchers.clear();
      source.close();
    },
  };
}
