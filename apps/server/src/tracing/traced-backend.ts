import type { Call, EtcdBackend, KvBackend, LeaseBackend, WatchBackend } from '@quorate/grpc-server';
import type { Clock } from '@quorate/ports';
import type { RangeRequest, WatchRequest } from '@quorate/protocol';
import type { SpanAttributes, TraceSpan } from '@quorate/tracing';
import { attributesOf, text } from './span-attributes.ts';
import type { TracedCalls } from './traced-calls.ts';
import type { TracedWrites } from './traced-writes.ts';

/** Steps that go through the log. etcd records an event when they enter the log and when their result arrives. */
const logged: ReadonlySet<string> = new Set(['compact', 'lease_grant', 'lease_revoke']);

/** Wraps a backend so that traced calls produce the same spans as in etcd. Other calls are passed straight through. */
export function tracedBackend(
  backend: EtcdBackend,
  calls: TracedCalls,
  writes: TracedWrites,
  clock: Clock,
): EtcdBackend {
  /** Runs a step of a call in a span of its own. */
  const step = <T>(call: Call, name: string, attributes: SpanAttributes, work: () => T): T => {
    const span = calls.of(call)?.span.child(name, clock.monotonicMs(), attributes);
    if (span === undefined) return work();
    const isLogged = logged.has(name);
    if (isLogged) span.event('Send raft proposal', clock.monotonicMs());
    const ended = (failure?: string) => {
      const nowMs = clock.monotonicMs();
      if (isLogged) span.event('Receive raft result', nowMs);
      span.end(nowMs, {}, failure);
    };
    const failed = (error: unknown) => ended(String(error));
    try {
      const result = work();
      if (result instanceof Promise) result.then(() => ended(), failed);
      else ended();
      return result;
    } catch (error) {
      failed(error);
      throw error;
    }
  };
  return {
    ...backend,
    kv: tracedKeys(backend.kv, calls, writes, clock, step),
    lease: tracedLeases(backend.lease, step),
    watch: tracedWatches(backend.watch, calls, clock),
  };
}

type TracedStep = <T>(call: Call, name: string, attributes: SpanAttributes, work: () => T) => T;

function tracedKeys(
  kv: KvBackend,
  calls: TracedCalls,
  writes: TracedWrites,
  clock: Clock,
  step: TracedStep,
): KvBackend {
  /** A stream reads its range page by page, all in one span. */
  const beginPages = (call: Call) => {
    const traced = calls.of(call);
    if (traced?.within.length !== 0) return;
    const attributes = attributesOf.rangeStreaming(traced.latestRequest as RangeRequest);
    traced.within.push(traced.span.child('range_streaming', clock.monotonicMs(), attributes));
  };
  return {
    range: (request, raw, call) => {
      const read = () => kv.range(request, raw, call);
      if (call.method.kind === 'unary') return step(call, 'range', attributesOf.range(request), read);
      beginPages(call);
      return read();
    },
    ...(kv.streamedRange && {
      streamedRange: (request, raw, call, responder) => {
        const traced = call.method.kind === 'unary' ? calls.of(call) : undefined;
        if (call.method.kind !== 'unary') beginPages(call);
        const answer = traced
          ? writes.follow(traced, 'range', attributesOf.range(request), responder, true)
          : responder;
        kv.streamedRange?.(request, raw, call, answer);
      },
    }),
    put: (request, raw, call, responder) => {
      const traced = calls.of(call);
      const answer = traced ? writes.follow(traced, 'put', attributesOf.put(request), responder) : responder;
      kv.put(request, raw, call, answer);
    },
    deleteRange: (request, raw, call, responder) => {
      const traced = calls.of(call);
      const answer = traced
        ? writes.follow(traced, 'delete_range', attributesOf.deleteRange(request), responder)
        : responder;
      kv.deleteRange(request, raw, call, answer);
    },
    txn: (request, raw, call, responder) => {
      const traced = calls.of(call);
      if (traced === undefined) {
        kv.txn(request, raw, call, responder);
        return;
      }
      const attributes = attributesOf.txn(request);
      kv.txn(request, raw, call, writes.follow(traced, 'txn', attributes, responder, attributes.read_only === true));
    },
    compact: (request, raw, call) =>
      step(call, 'compact', { is_physical: request.physical, rev: request.revision }, () =>
        kv.compact(request, raw, call),
      ),
  };
}

function tracedLeases(lease: LeaseBackend, step: TracedStep): LeaseBackend {
  return {
    grant: (request, raw, call) =>
      step(call, 'lease_grant', { id: Number(request.id), ttl: request.ttl }, () => lease.grant(request, raw, call)),
    revoke: (request, raw, call) =>
      step(call, 'lease_revoke', { id: Number(request.id) }, () => lease.revoke(request, raw, call)),
    renew: (id, call) => step(call, 'lease_renew', { id: Number(id) }, () => lease.renew(id, call)),
    timeToLive: (request, call) => lease.timeToLive(request, call),
    leases: (call) => lease.leases(call),
  };
}

/** Each watcher has a span until it is cancelled or its stream ends. */
function tracedWatches(watch: WatchBackend, calls: TracedCalls, clock: Clock): WatchBackend {
  return {
    permit: (range, call) => watch.permit?.(range, call),
    open: (sink, call) => {
      const source = watch.open(sink, call);
      const { opening: traced } = calls;
      if (traced === undefined) return source;
      const spans = new Map<bigint, TraceSpan>();
      const end = (watchId: bigint) => {
        spans.get(watchId)?.end(clock.monotonicMs());
        spans.delete(watchId);
      };
      return {
        add: (watcher) => {
          const { requestUnion } = traced.latestRequest as WatchRequest;
          const create = requestUnion?.case === 'createRequest' ? requestUnion.value : undefined;
          const attributes = {
            key: text(watcher.key),
            range_end: text(watcher.rangeEnd),
            start_rev: watcher.startRevision,
            progress_notify: create?.progressNotify ?? false,
            prev_kv: watcher.prevKv,
            fragment: create?.fragment ?? false,
          };
          spans.set(watcher.watchId, traced.span.child('watch', clock.monotonicMs(), attributes));
          source.add(watcher);
        },
        remove: (watchId) => {
          end(watchId);
          source.remove(watchId);
        },
        progressRevision: (watchId) => source.progressRevision(watchId),
        resume: () => source.resume(),
        close: () => {
          for (const watchId of [...spans.keys()]) end(watchId);
          source.close();
        },
      };
    },
  };
}
