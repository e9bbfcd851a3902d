import { type KeySpace, LeasedKeys, onlyReads } from '@quorate/client-core';
import { RpcError, StatusCode } from '@quorate/grpc-server';
import {
  Event,
  EventType,
  type MethodDescriptor,
  prefixEnd,
  RangeRequest,
  RangeResponse,
  services,
} from '@quorate/protocol';
import { type ForwardedCaller, thisProcess, type Upstream } from '../../upstream/upstream.ts';
import { headerOf } from '../cluster-view.ts';
import type { KeepAlives } from '../lease/keep-alives.ts';
import { OwnLease } from '../lease/own-lease.ts';
import { keySpace } from '../namespace/key-space.ts';
import type { FollowedWatch, Follower } from '../watch/follower.ts';
import type { SharedWatches } from '../watch/shared-watches.ts';

const { Range, Put, DeleteRange, Txn } = services['etcdserverpb.KV'];

/** The same TTL as for etcd's sessions. Writers wait this long for an owner that has crashed. */
const ttlSeconds = 60;

/** Sends a request in the way a client of the proxy does. */
export type Ask = (path: string, request: Uint8Array, caller: ForwardedCaller) => Promise<Uint8Array>;

export interface LeasingOptions {
  readonly upstream: Upstream;
  readonly keepAlives: KeepAlives;
  readonly hub: SharedWatches;
  readonly ask: Ask;
  /** Owners are marked by a key with this prefix. */
  readonly prefix: string;
  /** Of the values that are kept. */
  readonly bytesMax: () => number;
}

/**
 * Linearizable reads without asking a member (`--experimental-leasing-prefix`). The proxy answers reads of the keys
 * that it owns. It follows the owners' keys, to hear when it has to release one.
 */
export class Leasing implements Follower {
  readonly range: Follower['range'];
  readonly credentials = [];
  readonly isOpen = true;
  next = 0;
  watch: FollowedWatch | undefined;
  readonly #options: LeasingOptions;
  readonly #owners: KeySpace;
  readonly #lease: OwnLease;
  readonly #keys: LeasedKeys<ForwardedCaller>;

  constructor(options: LeasingOptions) {
    const { hub, prefix, upstream, keepAlives, bytesMax } = options;
    this.#options = options;
    this.#owners = keySpace(prefix);
    const start = Buffer.from(prefix);
    const all = hub.enter({ key: start, rangeEnd: prefixEnd(start) });
    this.range = { ...all, withoutPuts: false, withoutDeletes: false, prevKv: false };
    this.#lease = new OwnLease({
      upstream,
      keepAlives,
      ttlSeconds,
      granted: () => this.#listen(),
      lost: () => this.#keys.clear(),
    });
    this.#keys = new LeasedKeys({
      get bytesMax() {
        return bytesMax();
      },
      clock: upstream.runtime.clock,
      owners: this.#owners,
      lease: () => this.#lease.id,
      range: (request, caller) => this.#ask(Range, request, caller),
      txn: (request, caller) => this.#ask(Txn, request, caller),
      repeatableTxn: (request, caller = thisProcess) => this.#ask(Txn, request, caller),
      giveUp: () => this.#lease.replace(),
      failure: (code, message) => new RpcError(code === 'conflict' ? StatusCode.Aborted : StatusCode.Internal, message),
    });
  }

  /** Answers a KV call. Callers with a token read from members, which know their permissions. */
  async respond(path: string, raw: Uint8Array, caller: ForwardedCaller, hasToken: boolean): Promise<Uint8Array> {
    const { writes } = this.#keys;
    if (path === Put.path) return Put.response.encode(await writes.put(Put.request.decode(raw), caller));
    if (path === DeleteRange.path) {
      return DeleteRange.response.encode(await writes.deleteRange(DeleteRange.request.decode(raw), caller));
    }
    if (path === Txn.path) {
      const request = Txn.request.decode(raw);
      if (!onlyReads(request)) return Txn.response.encode(await writes.txn(request, caller));
    }
    const revision = this.#options.hub.view.revision();
    const held = path === Range.path && !hasToken ? await this.#keys.read(RangeRequest.decode(raw), caller) : undefined;
    return held === undefined ? this.#options.ask(path, raw, caller) : asOf(revision, held);
  }

  events(_revision: number, events: readonly Uint8Array[]): void {
    for (const bytes of events) {
      const { type, kv } = Event.decode(bytes);
      if (kv === undefined) continue;
      if (type === EventType.Delete) this.#keys.ownerDeleted(kv.key, kv.modRevision);
      else this.#keys.ownerPut(kv);
    }
  }

  progressed(): void {}

  /** The proxy has missed requests to release keys, so it must give up all of them. */
  compacted(): void {
    this.#lease.replace();
  }

  refused(): void {
    this.#lease.replace();
  }

  interrupted(): void {}

  async stop(): Promise<void> {
    this.#options.hub.leave(this);
    await this.#lease.stop();
  }

  async #listen(): Promise<void> {
    const { hub } = this.#options;
    const request = RangeRequest.create({ key: this.#owners.enterName(Buffer.alloc(1)), keysOnly: true });
    const { header } = await this.#ask(Range, request, thisProcess);
    hub.leave(this);
    this.next = (header?.revision ?? 0) + 1;
    hub.join(this);
  }

  async #ask<Request, Response>(
    { path, request: encoder, response }: MethodDescriptor<Request, Response>,
    request: Request,
    caller: ForwardedCaller,
  ): Promise<Response> {
    return response.decode(await this.#options.ask(path, encoder.encode(request), caller));
  }
}

/**
 * An owned key is unchanged at every revision that was known before the read. Clients go on to read or watch at the
 * revision in the header, where an old one would show them old values of other keys.
 */
function asOf(revision: number, response: Uint8Array): Uint8Array {
  const header = headerOf(response);
  if (header === undefined || header.revision >= revision) return response;
  return RangeResponse.encode({ ...RangeResponse.decode(response), header: { ...header, revision } });
}
