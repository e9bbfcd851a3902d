import { linearizableRange, linearizableTxn, readInOrder } from '@quorate/client-core';
import {
  type AnyMethod,
  type Call,
  type MessageDecoder,
  RpcError,
  StatusCode,
  type StreamCall,
  type StreamReceiver,
  streaming,
} from '@quorate/grpc-server';
import { knob } from '@quorate/ports';
import { type MethodDescriptor, services } from '@quorate/protocol';
import type { Turns } from '@quorate/scheduler';
import { callerOf, type ForwardedCaller, type Upstream } from '../upstream/upstream.ts';
import { type ClusterView, headerOf } from './cluster-view.ts';
import type { RawTranslation } from './namespace/translations.ts';

const { Range, Txn } = services['etcdserverpb.KV'];
const { Snapshot } = services['etcdserverpb.Maintenance'];

/** Answers up to this size are translated in one go, which takes a millisecond at most. */
const longResponseBytes = knob('translatedAtOnceBytes', 64 * 1024, 50);

/** Leaves requests encoded. */
const asBytes: MessageDecoder<Uint8Array> = { decode: (bytes) => bytes };

/** Forwards calls to the members. Messages remain encoded unless a namespace prefix must be added to their keys. */
export class CallForwarder {
  readonly #upstream: Upstream;
  readonly #view: ClusterView;
  readonly #turns: Turns;
  readonly #translations: ReadonlyMap<string, RawTranslation> | undefined;

  constructor(upstream: Upstream, view: ClusterView, turns: Turns, translations?: ReadonlyMap<string, RawTranslation>) {
    this.#upstream = upstream;
    this.#view = view;
    this.#turns = turns;
    this.#translations = translations;
  }

  /** Whether it adds a namespace to the keys of a method. */
  translates(path: string): boolean {
    return this.#translations?.has(path) === true;
  }

  /** A method that is forwarded unchanged. */
  method(descriptor: MethodDescriptor): AnyMethod {
    const { path, clientStreaming, serverStreaming } = descriptor;
    if (clientStreaming || serverStreaming) {
      return { ...streaming(descriptor, (call) => this.#stream(path, call)), request: asBytes };
    }
    return this.unaryMethod(descriptor, (raw, call) => this.unary(path, raw, callerOf(call)));
  }

  /** A unary method whose response may also come from another source, such as the cache. */
  unaryMethod(
    { path }: { readonly path: string },
    respond: (raw: Uint8Array, call: Call) => Promise<Uint8Array>,
  ): AnyMethod {
    return { kind: 'unary', path, request: asBytes, handle: (_request, raw, call) => respond(raw, call) };
  }

  /** Forwards a client's request to a member, on behalf of the client. */
  async unary(path: string, raw: Uint8Array, caller: ForwardedCaller): Promise<Uint8Array> {
    const translation = this.#translations?.get(path);
    const request = translation === undefined ? raw : translation.enter(raw);
    const response = await this.#upstream.unary({ path }, request, caller);
    this.#view.learn(response);
    if (translation === undefined) return response;
    const { leave, leaveInSlices } = translation;
    const isLong = response.length > longResponseBytes.max;
    return isLong && leaveInSlices ? this.#turns.pace().run(leaveInSlices(response)) : leave(response);
  }

  /**
   * A read that never returns an older revision than this proxy has already seen. Sends the request to every member as
   * it is, and finally makes it linearizable.
   */
  ordered(path: string, raw: Uint8Array, caller: ForwardedCaller): Promise<Uint8Array> {
    const ask = () => this.unary(path, raw, caller);
    const askQuorum = () => {
      const request =
        path === Txn.path
          ? Txn.request.encode(linearizableTxn(Txn.request.decode(raw)))
          : Range.request.encode(linearizableRange(Range.request.decode(raw)));
      return this.unary(path, request, caller);
    };
    return readInOrder(
      this.#view.revision(),
      [...this.#upstream.addresses.map(() => ask), askQuorum],
      (response) => headerOf(response)?.revision ?? 0,
      (message) => new RpcError(StatusCode.OutOfRange, message),
    );
  }

  /** Each direction is paused while its receiver does not read. */
  #stream(path: string, call: StreamCall): StreamReceiver<Uint8Array> {
    const translation = this.#translations?.get(path);
    const opened = this.#upstream[path === Snapshot.path ? 'streamAtCurrent' : 'stream'](path, callerOf(call), {
      message: (bytes) => {
        if (call.write(translation === undefined ? bytes : translation.leave(bytes))) return;
        void opened.then((stream) => {
          stream.pause();
          return call.drained().then(() => stream.resume());
        });
      },
      end: (error) => (error === undefined ? call.end() : call.fail(error)),
    });
    opened.then(
      (stream) => call.onEnd(() => stream.cancel()),
      (error) => call.fail(error),
    );
    return {
      async message(_request, raw) {
        const stream = await opened;
        if (!stream.write(translation === undefined ? raw : translation.enter(raw))) await stream.drained();
      },
      halfClose: () =>
        void opened.then(
          (stream) => stream.finish(),
          () => undefined,
        ),
    };
  }
}
