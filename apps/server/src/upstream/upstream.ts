import {
  codeOfStatus,
  type EndpointAddress,
  type EtcdErrorCode,
  hostRuntime,
  isServedByLearners,
  isTransient,
  Rotation,
  type Runtime,
  type TimerClock,
} from '@quorate/client-core';
import { type Call, isRpcError, RpcError, StatusCode } from '@quorate/grpc-server';
import type { EncodedMessage } from '@quorate/grpc-server/client';
import {
  callHeaders,
  type MessageLimits,
  NoResponseError,
  type ReplyHandler,
  UpstreamCall,
} from '@quorate/grpc-server/client';
import type { HeaderField, Http2ClientConnection } from '@quorate/http2';
import { type MethodDescriptor, RangeRequest, services } from '@quorate/protocol';
import { methodRows } from '@quorate/protocol/conventions';
import { type ConnectionSettings, UpstreamMember } from './upstream-member.ts';

/** How long a call waits for a connection by default, in milliseconds: long enough for a member to restart. */
const connectMsDefault = 5_000;

/** Number of lost connections after which a call fails. */
const attemptsMax = 5;

/** How long members may take to show that they are up to date, in milliseconds: as long as they wait for a quorum. */
const confirmMsMax = 7_000;

const { Range } = services['etcdserverpb.KV'];
const { MemberList } = services['etcdserverpb.Cluster'];

/** Linearizable reads. Only a member with sound keys serves the first, and etcd 3.4 skips the quorum for the second. */
const confirmations = [
  [Range.path, Range.request.encode(RangeRequest.create({ key: Buffer.from('health'), countOnly: true }))],
  [MemberList.path, MemberList.request.encode({ linearizable: true })],
] as const;

/** The caller on whose behalf a member is asked, and the deadline. */
export interface ForwardedCaller {
  /** Metadata to forward, such as the token, whether a leader is required, and the client's version. */
  readonly headers: readonly HeaderField[];
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called at each attempt with the member that is asked. */
  readonly onAsk?: ((member: EndpointAddress) => void) | undefined;
}

/** This process itself. */
export const thisProcess: ForwardedCaller = { headers: [] };

/**
 * The metadata that members read. Anything else stays here: a client could send so much of it that the member closes
 * the connection, which all clients share.
 */
const forwardedNames = ['token', 'authorization', 'hasleader', 'client-api-version', 'traceparent', 'tracestate'];

/** Returns the caller of a forwarded call. */
export function callerOf(call: Call): ForwardedCaller {
  return { headers: headersOf(call, forwardedNames), timeoutMs: call.remainingMs(), signal: call.signal };
}

/** Returns those of the named headers that a call has. */
export function headersOf(call: Call, names: readonly string[]): readonly HeaderField[] {
  return names.flatMap((name) => {
    const value = call.header(name);
    return value === undefined ? [] : [[name, value] as const];
  });
}

/** The members of a cluster. Calls are distributed among the connected ones in turn. */
export class Upstream {
  /** The clock and randomness, for its users too. */
  readonly runtime: Runtime;
  readonly #settings: ConnectionSettings;
  readonly #limits: MessageLimits;
  readonly #members: Rotation<UpstreamMember>;

  constructor(addresses: readonly EndpointAddress[], settings: ConnectionSettings, limits: MessageLimits) {
    this.runtime = settings.runtime ?? hostRuntime;
    this.#members = new Rotation(this.runtime);
    this.#settings = settings;
    this.#limits = limits;
    this.replace(addresses);
  }

  get addresses(): readonly EndpointAddress[] {
    return this.#members.members.map(({ address }) => address);
  }

  /** For each endpoint, its name and the last reason why it could not be reached. */
  get problems(): readonly string[] {
    return this.#members.members.map(({ address, problem }) => `${address.name}: ${problem}`);
  }

  /** Replaces the endpoints; connections to those that remain are kept. */
  replace(addresses: readonly EndpointAddress[]): void {
    const onReady = (isForOne: boolean) => this.#members.changes.announce('', isForOne);
    this.#members.replace(addresses, (address) => new UpstreamMember(address, this.#settings, onReady));
  }

  /**
   * Sends an encoded request and resolves with the encoded answer. Rejects with the member's error. If the connection
   * to the member is lost, reads are repeated. What a learner refuses is for a voter.
   */
  async unary(
    method: { readonly path: string },
    request: EncodedMessage,
    caller: ForwardedCaller,
  ): Promise<Uint8Array> {
    // Whether a read is serializable is for the member to see.
    let needsVoter = !isServedByLearners(method.path, true);
    const attemptAt = (picked: Picked) => this.#attempt(picked, method.path, request, caller);
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#withConnection(caller.signal, needsVoter, attemptAt);
      } catch (error) {
        const isRefused = isRpcError(error) && meaningOf(error) === 'not-supported-for-learner';
        const isForVoter = isRefused && !this.#members.areLearners;
        needsVoter ||= isForVoter;
        const isLost =
          error instanceof NoResponseError && (!error.mayHaveExecuted || methodRows.get(method.path)?.onlyReads);
        if (!(isForVoter || isLost) || attempt === attemptsMax) throw error;
      }
    }
  }

  /** Sends a message and decodes the response. */
  async ask<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Partial<Request>,
    caller: ForwardedCaller,
  ): Promise<Response> {
    const response = await this.unary(method, method.request.encode(method.request.create(request)), caller);
    return method.response.decode(response);
  }

  /** Opens a streaming call. Rejects if no member can be reached. */
  async stream(path: string, caller: ForwardedCaller, handler: ReplyHandler): Promise<UpstreamCall> {
    const needsVoter = !isServedByLearners(path, true);
    return this.#withConnection(caller.signal, needsVoter, (picked) => this.#open(picked, path, caller, handler));
  }

  /**
   * Opens it at a member that has all acknowledged writes, if one shows that. The client cannot see to this, since each
   * of its calls reaches another member.
   */
  async streamAtCurrent(path: string, caller: ForwardedCaller, handler: ReplyHandler): Promise<UpstreamCall> {
    for (const [probe, request] of this.#members.members.length > 1 ? confirmations : []) {
      const headers = [...caller.headers, ['hasleader', 'true'] as const];
      const asker = { headers, signal: timeoutSignal(confirmMsMax, this.runtime.clock) };
      const checks = this.#members.members.flatMap((member) => {
        const { connection } = member;
        return connection ? this.#attempt({ member, connection }, probe, request, asker).then(() => member) : [];
      });
      const member = await Promise.any(checks).catch(() => undefined);
      const connection = member?.connection;
      if (connection) return this.#open({ member, connection }, path, caller, handler);
    }
    return this.stream(path, caller, handler);
  }

  close(): void {
    this.replace([]);
  }

  #attempt(picked: Picked, path: string, request: EncodedMessage, caller: ForwardedCaller): Promise<Uint8Array> {
    const { signal } = caller;
    signal?.throwIfAborted();
    return new Promise((resolve, reject) => {
      let response: Uint8Array | undefined;
      const abort = () => {
        call.cancel();
        reject(signal?.reason);
      };
      const call = this.#open(picked, path, caller, {
        message: (bytes) => {
          response = bytes;
        },
        end: (error) => {
          signal?.removeEventListener('abort', abort);
          if (error !== undefined) reject(error);
          else if (response !== undefined) resolve(response);
          else reject(new RpcError(StatusCode.Internal, 'the member ended the call without a response'));
        },
      });
      signal?.addEventListener('abort', abort, { once: true });
      try {
        call.write(request, true);
      } catch (error) {
        signal?.removeEventListener('abort', abort);
        call.cancel();
        reject(error);
      }
    });
  }

  #open({ member, connection }: Picked, path: string, caller: ForwardedCaller, handler: ReplyHandler): UpstreamCall {
    const { address } = member;
    caller.onAsk?.(address);
    return new UpstreamCall(connection, callHeaders(address, path, caller), this.#limits, {
      message: (bytes) => handler.message(bytes),
      end: (error) => {
        const meaning = error && meaningOf(error);
        if (meaning === undefined) member.succeeded();
        else if (meaning === 'not-supported-for-learner') member.rejectedAsLearner(this.runtime.clock.monotonicMs());
        else if (isTransient(meaning)) member.failed(this.runtime.clock.monotonicMs());
        handler.end(error);
      },
    });
  }

  #pick(needsVoter: boolean): Picked | undefined {
    const member = this.#members.pick(!needsVoter);
    const connection = member?.connection;
    return connection && { member, connection };
  }

  /** Waits for a connection, and calls `open` in the same turn, before another call can take its last stream. */
  async #withConnection<Result>(
    signal: AbortSignal | undefined,
    needsVoter: boolean,
    open: (picked: Picked) => Result | Promise<Result>,
  ): Promise<Result> {
    for (let endMs: number | undefined; ;) {
      const picked = this.#pick(needsVoter);
      if (picked !== undefined) return open(picked);
      endMs ??= this.runtime.clock.monotonicMs() + (this.#settings.connectMs ?? connectMsDefault);
      const leftMs = endMs - this.runtime.clock.monotonicMs();
      if (leftMs <= 0 || this.#members.members.length === 0) {
        const problems = this.problems.join('; ') || 'the connections were closed';
        throw new RpcError(StatusCode.Unavailable, `no member can be reached: ${problems}`);
      }
      await this.#members.changes.next(leftMs, signal);
      signal?.throwIfAborted();
    }
  }
}

interface Picked {
  readonly member: UpstreamMember;
  readonly connection: Http2ClientConnection;
}

/** What a member's error means, whatever its status. */
export function meaningOf({ code, message }: RpcError): EtcdErrorCode {
  return codeOfStatus({ code, details: message });
}

/** Returns a signal that fires after any number of milliseconds, as flags may give it. */
export function timeoutSignal(ms: number, clock: TimerClock = hostRuntime.clock): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  clock.setTimer(ms, abort, false);
  return controller.signal;
}
