import { addAbortListener } from 'node:events';
import { type EndpointAddress, renewalsMaxAfter, TokenSource } from '@quorate/client-core';
import { isRpcError, RpcError, StatusCode } from '@quorate/grpc-server';
import type { HeaderField } from '@quorate/http2';
import type { Logger } from '@quorate/ports';
import { type MethodDescriptor, services, WatchCreateRequest, WatchRequest, WatchResponse } from '@quorate/protocol';
import type { DiscoveryService } from '../config/discovery-settings.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import { type ForwardedCaller, meaningOf, timeoutSignal, type Upstream } from '../upstream/upstream.ts';
import { connectService, serviceTls } from './connect-service.ts';
import { codeOf, ServiceError } from './service-error.ts';

const { Watch } = services['etcdserverpb.Watch'];

/** The connection to the cluster through which founders find each other. */
export class ServiceConnection implements Disposable {
  readonly #service: DiscoveryService;
  readonly #tls: ClientTls;
  readonly #upstream: Upstream;
  readonly #tokens: TokenSource;
  readonly #signal: AbortSignal;

  /** Throws if an endpoint or a certificate is invalid. `signal` ends the wait for a change. */
  constructor(service: DiscoveryService, logger: Logger, signal: AbortSignal = new AbortController().signal) {
    this.#signal = signal;
    this.#service = service;
    const { username, password } = service;
    const authenticate = async (name: string, password: string) =>
      (await this.#ask(services['etcdserverpb.Auth'].Authenticate, { name, password }, [])).token;
    this.#tokens = new TokenSource(username === '' ? undefined : { username, password }, authenticate);
    this.#tls = serviceTls(service, logger);
    this.#upstream = connectService(service, this.#tls);
  }

  /** Sends a request and resolves with the response. Throws a {@link ServiceError}. */
  ask<Request, Response>(method: MethodDescriptor<Request, Response>, request: Partial<Request>): Promise<Response> {
    return this.#withToken((headers) => this.#ask(method, request, headers));
  }

  /**
   * Resolves when one of the keys has changed, or when the service no longer knows whether it has. Throws a
   * {@link ServiceError}, also if the connection is lost.
   */
  change(watch: Partial<WatchCreateRequest>): Promise<void> {
    return this.#withToken((headers) =>
      // A member that is cut off from the others would never send any events.
      this.#explain(Watch.path, { headers: [...headers, ['hasleader', 'true']] }, (caller) =>
        this.#change(watch, caller),
      ),
    );
  }

  [Symbol.dispose](): void {
    this.#upstream.close();
    this.#tls.close();
  }

  async #withToken<T>(work: (credentials: readonly HeaderField[]) => Promise<T>): Promise<T> {
    for (let renewals = 0; ; renewals++) {
      if (!this.#tokens.isKnown) await this.#tokens.renew(undefined);
      const { token } = this.#tokens;
      try {
        return await work(token === undefined ? [] : [['token', token]]);
      } catch (error) {
        const refusal = error instanceof ServiceError && error.code === 'token-refused' ? error.cause : undefined;
        if (!isRpcError(refusal) || !this.#tokens.canRenew) throw error;
        if (renewals >= renewalsMaxAfter(meaningOf(refusal))) throw error;
        this.#tokens.refuse(token);
      }
    }
  }

  #ask<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Partial<Request>,
    headers: readonly HeaderField[],
  ): Promise<Response> {
    const signal = timeoutSignal(this.#service.requestTimeoutMs);
    return this.#explain(method.path, { headers, signal }, (caller) => this.#upstream.ask(method, request, caller));
  }

  async #change(watch: Partial<WatchCreateRequest>, caller: ForwardedCaller): Promise<void> {
    const changed = Promise.withResolvers<void>();
    const call = await this.#upstream.stream(Watch.path, caller, {
      message(bytes) {
        const { events, canceled, compactRevision, cancelReason } = WatchResponse.decode(bytes);
        if (events.length > 0 || compactRevision > 0) changed.resolve();
        else if (canceled) changed.reject(errorOfReason(cancelReason));
      },
      end: (error) => changed.reject(error ?? new RpcError(StatusCode.Unavailable, 'the stream ended')),
    });
    try {
      const value = WatchCreateRequest.create(watch);
      call.write(WatchRequest.encode({ requestUnion: { case: 'createRequest', value } }));
      using _cancellation = addAbortListener(this.#signal, changed.reject);
      await changed.promise;
    } finally {
      call.cancel();
    }
  }

  /** Makes a call. If it fails, the error says which call it was, and at which endpoint. */
  async #explain<T>(path: string, caller: ForwardedCaller, work: (caller: ForwardedCaller) => Promise<T>): Promise<T> {
    const { dialTimeoutMs, requestTimeoutMs } = this.#service;
    let asked: EndpointAddress | undefined;
    const onAsk = (member: EndpointAddress) => {
      asked = member;
    };
    try {
      return await work({ ...caller, onAsk });
    } catch (error) {
      this.#signal.throwIfAborted();
      const fail = (message: string) => new ServiceError(codeOf(error), `${path}${message}`, { cause: error });
      if (asked === undefined) {
        const waitedMs = caller.signal ? Math.min(dialTimeoutMs, requestTimeoutMs) : dialTimeoutMs;
        throw fail(`: no endpoint could be reached within ${waitedMs} ms\n${this.#upstream.problems.join('\n')}`);
      }
      if (caller.signal?.aborted) throw fail(` took longer than ${requestTimeoutMs} ms`);
      throw fail(` at ${asked.name}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
}

/** A watch's cancel reason contains the status as Go prints it. */
function errorOfReason(reason: string): RpcError {
  if (reason === '') return new RpcError(StatusCode.Unavailable, 'the server ended the watch without a reason');
  const [, name = '', text = reason] = /^rpc error: code = (\w+) desc = (.*)$/s.exec(reason) ?? [];
  return new RpcError(name in StatusCode ? StatusCode[name as keyof typeof StatusCode] : StatusCode.Unknown, text);
}
