import type { Caller } from '@quorate/auth';
import { type Call, type EtcdBackend, type Responder, statusCodeNames, toEtcdError } from '@quorate/grpc-server';
import type { AuditLog } from './audit-log.ts';
import { subjectOf } from './request-subject.ts';

/**
 * Wraps a backend so that every answered request is written to an audit log. Here rather than around the gRPC methods,
 * because only the backend knows the outcome of each watch and each renewal of a stream, and which keys a lock takes.
 */
export function auditedBackend(backend: EtcdBackend, identify: Identify, log: AuditLog): EtcdBackend {
  const { member, kv, watch, lease, cluster, maintenance, auth } = backend;
  const auditor = new Auditor(identify, log);
  return {
    member,
    kv: {
      range: (request, raw, call) => auditor.follow(call, request, () => kv.range(request, raw, call)),
      ...(kv.streamedRange && {
        streamedRange: (request, raw, call, responder) =>
          auditor.followAnswer(call, request, responder, (answer) => kv.streamedRange?.(request, raw, call, answer)),
      }),
      put: (request, raw, call, responder) =>
        auditor.followAnswer(call, request, responder, (answer) => kv.put(request, raw, call, answer)),
      deleteRange: (request, raw, call, responder) =>
        auditor.followAnswer(call, request, responder, (answer) => kv.deleteRange(request, raw, call, answer)),
      txn: (request, raw, call, responder) =>
        auditor.followAnswer(call, request, responder, (answer) => kv.txn(request, raw, call, answer)),
      compact: (request, raw, call) => auditor.follow(call, request, () => kv.compact(request, raw, call)),
    },
    watch: {
      open: (sink, call) => watch.open(sink, call),
      permit: (range, call) => auditor.follow(call, range, () => watch.permit?.(range, call)),
    },
    lease: {
      grant: (request, raw, call) => auditor.follow(call, request, () => lease.grant(request, raw, call)),
      revoke: (request, raw, call) => auditor.follow(call, request, () => lease.revoke(request, raw, call)),
      renew: (id, call) => auditor.follow(call, { id }, () => lease.renew(id, call)),
      timeToLive: (request, call) => auditor.follow(call, request, () => lease.timeToLive(request, call)),
      leases: (call) => auditor.follow(call, {}, () => lease.leases(call)),
    },
    cluster: auditor.followEach(cluster),
    maintenance: {
      alarm: (request, raw, call) => auditor.follow(call, request, () => maintenance.alarm(request, raw, call)),
      status: (call) => auditor.follow(call, {}, () => maintenance.status(call)),
      defragment: (call) => auditor.follow(call, {}, () => maintenance.defragment(call)),
      hash: (call) => auditor.follow(call, {}, () => maintenance.hash(call)),
      hashKv: (request, call) => auditor.follow(call, request, () => maintenance.hashKv(request, call)),
      snapshot: (call) => auditor.follow(call, {}, () => maintenance.snapshot(call)),
      moveLeader: (id, call) => auditor.follow(call, { id }, () => maintenance.moveLeader(id, call)),
      downgrade: (request, call) => auditor.follow(call, request, () => maintenance.downgrade(request, call)),
      alarms: () => maintenance.alarms(),
    },
    ...(auth && { auth: auditor.followEach(auth) }),
  };
}

/** Longest recorded address of a client that another member reports, in characters. */
const addressLengthMax = 128;

/** Names who makes a call. Throws or rejects if the token does not belong to this cluster. */
type Identify = (call: Call) => Caller | Promise<Caller>;

type Method = (request: object, call: Call) => unknown;

/** Writes requests and their outcomes to an audit log. */
export class Auditor {
  readonly #identify: Identify;
  readonly #log: AuditLog;

  constructor(identify: Identify, log: AuditLog) {
    this.#identify = identify;
    this.#log = log;
  }

  /** Serves a request and records its outcome. */
  follow<Result>(call: Call, request: object, serve: () => Result): Result {
    const record = this.#recorder(call, request);
    try {
      const answer = serve();
      if (answer instanceof Promise) answer.then(() => record(), record);
      else record();
      return answer;
    } catch (error) {
      record(error);
      throw error;
    }
  }

  /** Serves a request whose answer goes to a responder, and records its outcome. */
  followAnswer<Result>(
    call: Call,
    request: object,
    responder: Responder,
    serve: (responder: Responder) => Result,
  ): Result {
    const record = this.#recorder(call, request);
    return serve({
      respond: (message) => {
        responder.respond(message);
        record();
      },
      ...(responder.stream && {
        stream: (message) => {
          responder.stream?.(message);
          record();
        },
      }),
      fail: (error) => {
        responder.fail(error);
        record(error);
      },
    });
  }

  /** Follows all methods of a group in which each takes a request and its call. */
  followEach<Group extends { [Name in keyof Group]: (request: never, call: Call) => unknown }>(group: Group): Group {
    return new Proxy(group, {
      get: (target, name) => {
        const method = (Reflect.get<object, PropertyKey>(target, name) as Method).bind(target);
        return (request: object, call: Call) => this.follow(call, request, () => method(request, call));
      },
    });
  }

  /**
   * Returns the function that records a request's outcome, given its error if it failed. Call this before the request
   * is served: a change of one's own password, for example, invalidates the token that identifies the caller.
   */
  #recorder(call: Call, request: object): (error?: unknown) => void {
    const { method, peer } = call;
    const kind = `${method.service.slice(method.service.lastIndexOf('.') + 1)}.${method.method}`;
    const caller = this.#callerOf(call);
    return (error) => {
      const outcome = error === undefined ? 'OK' : outcomeOf(error);
      const write = (known: Caller | undefined) =>
        this.#log.write({
          user: known?.name ?? '',
          from: peer.address,
          forwardedFor: call.header('quorate-client')?.slice(0, addressLengthMax),
          request: kind,
          outcome,
          about: subjectOf(request),
        });
      if (caller instanceof Promise) void caller.then(write);
      else write(caller);
    };
  }

  /** Undefined if the token does not belong to this cluster. */
  #callerOf(call: Call): Caller | undefined | Promise<Caller | undefined> {
    try {
      const caller = this.#identify(call);
      return caller instanceof Promise ? caller.catch(() => undefined) : caller;
    } catch {
      return undefined;
    }
  }
}

function outcomeOf(error: unknown): string {
  return statusCodeNames[toEtcdError(error).code] ?? 'Unknown';
}
