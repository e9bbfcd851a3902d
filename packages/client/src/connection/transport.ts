import { Metadata } from '@grpc/grpc-js';
import {
  backoffMs,
  hostRuntime,
  isServedByLearners,
  isTransient,
  pause,
  type Runtime,
  renewalsMaxAfter,
  speaksAgainstMember,
  TokenSource,
  wantsToken,
} from '@quorate/client-core';
import { unlessAborted } from '@quorate/ports';
import type { MethodDescriptor } from '@quorate/protocol';
import { type EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { abortedError, closedError, timeoutError, unreachableError } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import { type CallEvent, callChannel, notice } from './call-events.ts';
import type { CallOptions, StreamOptions } from './call-options.ts';
import type { Credentials } from './client-options.ts';
import type { Endpoint } from './endpoint.ts';
import type { EndpointSet } from './endpoint-set.ts';
import { StreamCall, type StreamReader } from './stream-call.ts';
import { unaryCall } from './unary-call.ts';

/** Whether a call only reads, or may also write. */
export type CallKind = 'read' | 'write';

export interface TransportOptions {
  /** Defaults to the machine's clock and randomness. */
  readonly runtime?: Runtime | undefined;
  readonly endpoints: EndpointSet;
  readonly credentials: Credentials | undefined;
  readonly callTimeoutMs: number;
  /** How long a call waits for a connected endpoint, in milliseconds. By default, as long as the call may take. */
  readonly connectTimeoutMs: number | undefined;
  readonly attemptsMax: number;
  /** Exchanges a name and a password for a token. */
  readonly authenticate: (transport: Transport, name: string, password: string) => Promise<string>;
}

/** The longest time limit that gRPC can express, in milliseconds: 10^8 hours. A longer one means none. */
const timeoutMsMax = 1e8 * 60 * 60 * 1_000;

/** How long a watch, or the leases kept alive, wait for an endpoint before they report that there is none. */
const reopenedConnectTimeoutMs = 2_000;

/** The state of a call across its attempts. */
interface CallState {
  readonly method: string;
  readonly startMs: number;
  readonly timeoutMs: number;
  readonly connectTimeoutMs: number;
  readonly headers: Readonly<Record<string, string>> | undefined;
  readonly isForLearners: boolean;
  attempts: number;
  renewals: number;
  mayHaveExecuted: boolean;
  endpoint: Endpoint | undefined;
  lastError: EtcdError | undefined;
}

/** Sends calls to the cluster: picks endpoints, adds the auth token, and retries where that is safe. */
export class Transport {
  readonly endpoints: EndpointSet;
  readonly runtime: Runtime;
  /** @internal */
  readonly connectTimeoutMs: number | undefined;
  readonly #options: TransportOptions;
  readonly #tokens: TokenSource;
  readonly #active = new Set<() => void>();
  readonly #closing = new AbortController();

  constructor(options: TransportOptions) {
    this.endpoints = options.endpoints;
    this.runtime = options.runtime ?? hostRuntime;
    this.connectTimeoutMs = options.connectTimeoutMs;
    this.#options = options;
    this.#tokens = new TokenSource(options.credentials, (name, password) => options.authenticate(this, name, password));
  }

  /** Fires when the client is closed. */
  get closed(): AbortSignal {
    return this.#closing.signal;
  }

  /**
   * Makes a unary call, with retries. A read is retried after every transient error. A write is retried only if it was
   * certainly not executed, or if the caller declared it idempotent.
   *
   * @throws {EtcdError}
   */
  unary<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    kind: CallKind,
    options: CallOptions = {},
  ): Promise<Response> {
    try {
      refuseUnknown(method.name, options, 'call');
    } catch (error) {
      return Promise.reject(error);
    }
    if (!callChannel.hasSubscribers)
      return this.#unary(method, request, kind, options, this.#begin(method.path, request, options));
    return this.#observed(method, request, kind, options);
  }

  /** Opens a stream on a connected endpoint. Rejects with `EtcdError` if there is none in time. */
  async stream<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    options: StreamOptions,
    reader: StreamReader<Response>,
  ): Promise<StreamCall<Request, Response>> {
    refuseUnknown(method.name, options, 'stream');
    // A stream may go on for ever, but nobody waits that long for a server.
    const patienceMs = options.isReopened ? reopenedConnectTimeoutMs : this.#options.callTimeoutMs;
    const state = this.#begin(method.path, undefined, {
      ...options,
      timeoutMs: options.timeoutMs ?? Number.POSITIVE_INFINITY,
      connectTimeoutMs: options.connectTimeoutMs ?? this.#options.connectTimeoutMs ?? options.timeoutMs ?? patienceMs,
    });
    if (!this.#tokens.isKnown) await this.#firstToken(state, options);
    if (this.closed.aborted) throw closedError(`${state.method}: the client`, false);
    if (options.signal?.aborted) throw abortedError(state.method, options.signal, false);
    const endpoint = this.#pick(state, options) ?? (await this.#connect(state, options));
    const token = this.#tokens.token;
    const onClose = () => call.cancel();
    const call = new StreamCall(endpoint, {
      method,
      metadata: metadataOf(token, options.requireLeader, state.headers),
      deadlineMs: this.#deadlineMs(state),
      reader: {
        message: (response) => {
          endpoint.succeeded();
          reader.message(response);
        },
        end: (error) => {
          this.#active.delete(onClose);
          options.signal?.removeEventListener('abort', onClose);
          this.#streamEnded(endpoint, token, error);
          reader.end(this.closed.aborted ? closedError(`${method.path}: the client`, false) : error);
        },
      },
    });
    this.#active.add(onClose);
    options.signal?.addEventListener('abort', onClose, { once: true });
    return call;
  }

  /** Whether a rejected token can be replaced with a new one. */
  get canRenewToken(): boolean {
    return this.#tokens.canRenew;
  }

  /** Ends all calls and closes all connections. */
  close(): void {
    this.#closing.abort();
    for (const end of [...this.#active]) end();
    this.endpoints.close();
  }

  async #observed<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    kind: CallKind,
    options: CallOptions,
  ): Promise<Response> {
    const headers: Record<string, string> = {};
    const event: CallEvent = {
      phase: 'start',
      method: method.path,
      headers,
      endpoint: undefined,
      attempts: 0,
      error: undefined,
      durationMs: 0,
    };
    callChannel.publish(event);
    const state = this.#begin(method.path, request, options, headers);
    try {
      return await this.#unary(method, request, kind, options, state);
    } catch (error) {
      event.error = error;
      throw error;
    } finally {
      event.phase = 'end';
      event.endpoint = state.endpoint?.address.name;
      event.attempts = state.attempts;
      event.durationMs = this.#nowMs - state.startMs;
      callChannel.publish(event);
    }
  }

  #begin(
    method: string,
    request: unknown,
    options: CallOptions,
    headers?: Readonly<Record<string, string>>,
  ): CallState {
    const timeoutMs = options.timeoutMs ?? this.#options.callTimeoutMs;
    return {
      method,
      startMs: this.#nowMs,
      timeoutMs,
      connectTimeoutMs: options.connectTimeoutMs ?? this.#options.connectTimeoutMs ?? Number.POSITIVE_INFINITY,
      headers,
      isForLearners: isServedByLearners(method, isSerializable(request)),
      attempts: 0,
      renewals: 0,
      mayHaveExecuted: false,
      endpoint: undefined,
      lastError: undefined,
    };
  }

  async #unary<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    kind: CallKind,
    options: CallOptions,
    state: CallState,
  ): Promise<Response> {
    for (;;) {
      if (this.closed.aborted) throw closedError(`${state.method}: the client`, state.mayHaveExecuted);
      if (options.signal?.aborted) throw abortedError(state.method, options.signal, state.mayHaveExecuted);
      if (!this.#tokens.isKnown && method.name !== 'Authenticate') await this.#firstToken(state, options);
      const endpoint = this.#pick(state, options) ?? (await this.#connect(state, options));
      state.endpoint = endpoint;
      state.attempts++;
      const token = method.name === 'Authenticate' ? undefined : this.#tokens.token;
      endpoint.asked(this.#nowMs);
      try {
        const response = await unaryCall(endpoint, {
          method,
          request,
          metadata: metadataOf(token, options.requireLeader ?? false, state.headers),
          deadlineMs: this.#deadlineMs(state),
          signal: options.signal,
          readOnly: kind === 'read',
          active: this.#active,
        });
        endpoint.succeeded();
        return response;
      } catch (error) {
        if (isEtcdError(error) && speaksAgainstMember(error.code)) endpoint.failed(this.#nowMs);
        else endpoint.succeeded();
        if (!isEtcdError(error)) throw error;
        await this.#recover(error, kind, options, state, token);
      }
    }
  }

  /** Returns if the call may be retried, otherwise throws. */
  async #recover(
    error: EtcdError,
    kind: CallKind,
    options: CallOptions,
    state: CallState,
    token: string | undefined,
  ): Promise<void> {
    if (wantsToken(error.code) && this.#tokens.canRenew && state.renewals < renewalsMaxAfter(error.code)) {
      state.renewals++;
      await this.#renewToken(token, state, options);
      return;
    }
    if (error.code === 'not-supported-for-learner') {
      state.endpoint?.rejectedAsLearner(this.#nowMs);
      if (!this.endpoints.areLearners(options.endpoint)) return;
    }
    // A member that has waited for a leader in vain gives up with this code, although the call may have seconds left.
    const hasGivenUp = error.code === 'timeout' && this.#remainingMs(state) > 1_000;
    if (!isTransient(error.code) && !hasGivenUp) throw this.#final(error, state);
    state.mayHaveExecuted ||= error.mayHaveExecuted;
    const isSafe = kind === 'read' || options.idempotent === true || !error.mayHaveExecuted;
    const pauseMs = backoffMs(state.attempts, this.runtime.random);
    if (!isSafe || state.attempts >= this.#options.attemptsMax || this.#remainingMs(state) <= pauseMs) {
      throw this.#final(error, state);
    }
    state.lastError = error;
    notice({ type: 'retry', method: state.method, attempt: state.attempts, error });
    const { signal } = options;
    await pause(
      pauseMs,
      signal === undefined ? this.closed : AbortSignal.any([signal, this.closed]),
      this.runtime.clock,
    );
  }

  /** An earlier attempt may have been executed, even if the last one certainly was not. */
  #final(error: EtcdError, state: CallState): EtcdError {
    if (!state.mayHaveExecuted || error.mayHaveExecuted) return error;
    return error.possiblyExecuted();
  }

  get #nowMs(): number {
    return this.runtime.clock.monotonicMs();
  }

  /** grpc-js wants a time of day. It is computed for each attempt, because that clock may have been set meanwhile. */
  #deadlineMs(state: CallState): number {
    if (!(state.timeoutMs < timeoutMsMax)) return Number.POSITIVE_INFINITY;
    return this.runtime.clock.wallMs() + Math.ceil(this.#remainingMs(state));
  }

  #remainingMs(state: CallState): number {
    return state.timeoutMs - (this.#nowMs - state.startMs);
  }

  /**
   * Connects before asking for the token, because the token request has a shorter connect timeout than this call may
   * have.
   */
  async #firstToken(state: CallState, options: CallOptions | StreamOptions): Promise<void> {
    if (this.#pick(state, options) === undefined) await this.#connect(state, options);
    await this.#renewToken(undefined, state, options);
  }

  /** Waits for a token no longer than the call may take. Other calls may share the request, which goes on. */
  async #renewToken(
    refused: string | undefined,
    state: CallState,
    options: CallOptions | StreamOptions,
  ): Promise<void> {
    const { signal } = options;
    const renewal = this.#tokens.renew(refused);
    const ended = new AbortController();
    const isOver = pause(this.#remainingMs(state), ended.signal, this.runtime.clock);
    const timeout = isOver.then(() => Promise.reject(timeoutError(state.method, state.timeoutMs, false)));
    try {
      await unlessAborted(Promise.race([renewal, timeout]), signal);
    } catch (error) {
      if (signal?.aborted) throw abortedError(state.method, signal, state.mayHaveExecuted);
      throw isEtcdError(error) ? this.#final(error, state) : error;
    } finally {
      ended.abort();
    }
  }

  #pick(state: CallState, options: CallOptions | StreamOptions): Endpoint | undefined {
    return this.endpoints.pick(options.endpoint, state.isForLearners);
  }

  async #connect(state: CallState, options: CallOptions | StreamOptions): Promise<Endpoint> {
    const { signal, endpoint: name } = options;
    const connectByMs = this.#nowMs + state.connectTimeoutMs;
    for (;;) {
      if (this.closed.aborted) throw closedError(`${state.method}: the client`, state.mayHaveExecuted);
      if (signal?.aborted) throw abortedError(state.method, signal, state.mayHaveExecuted);
      const remainingMs = this.#remainingMs(state);
      if (remainingMs <= 0 && state.mayHaveExecuted) {
        throw timeoutError(state.method, state.timeoutMs, true, state.lastError);
      }
      const connectMs = Math.min(remainingMs, connectByMs - this.#nowMs);
      if (connectMs <= 0) {
        const waitedMs = Math.min(state.timeoutMs, state.connectTimeoutMs);
        const reasons = await this.endpoints.whyNotReady(name);
        throw this.#final(unreachableError(state.method, reasons, waitedMs, state.lastError), state);
      }
      await this.endpoints.waitForChange(name, connectMs, signal);
      const endpoint = this.#pick(state, options);
      if (endpoint !== undefined && !this.closed.aborted && !signal?.aborted) return endpoint;
    }
  }

  #streamEnded(endpoint: Endpoint, token: string | undefined, error: EtcdError | undefined): void {
    if (error === undefined) return;
    if (error.code === 'not-supported-for-learner') endpoint.rejectedAsLearner(this.#nowMs);
    if (speaksAgainstMember(error.code)) endpoint.failed(this.#nowMs);
    if (wantsToken(error.code)) this.#tokens.refuse(token);
  }
}

function isSerializable(request: unknown): boolean {
  return typeof request === 'object' && request !== null && 'serializable' in request && request.serializable === true;
}

function metadataOf(
  token: string | undefined,
  requireLeader: boolean,
  headers: Readonly<Record<string, string>> | undefined,
): Metadata {
  if (token === undefined && headers === undefined) return requireLeader ? withLeader : plain;
  const metadata = new Metadata();
  if (token !== undefined) metadata.set('token', token);
  if (requireLeader) metadata.set('hasleader', 'true');
  if (headers !== undefined) for (const [name, value] of Object.entries(headers)) metadata.set(name, value);
  return metadata;
}

/** Shared by all calls without a token. This is safe because grpc-js works on a copy. */
const plain = new Metadata();
const withLeader = new Metadata();
withLeader.set('hasleader', 'true');
