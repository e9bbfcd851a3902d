import { assert } from '@quorate/ports';
import { emptyBytes, RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import type { Gate } from '@quorate/scheduler';
import { type EncodedMessage, isStreamed, joinMessage, type StreamedMessage } from '../../message/framing.ts';
import type { StreamCall } from '../../rpc/call.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode } from '../../status/status-code.ts';
import { Http2Call } from '../../transport/http2-call.ts';
import type { KvBackend } from '../backend.ts';
import type { EtcdServiceOptions } from '../service-options.ts';
import { encodeRangePiece, type RangePage, readRangePage } from './range-page.ts';

/** Number of keys in the first message. Later messages adapt to the size of the values. */
const firstLimit = 10;

/**
 * Answers a range in pieces of roughly `maxRequestBytes`, all read at the same revision. Every piece carries key-value
 * pairs; only the last one has the header, `more` and `count`. `collecting` bounds the pieces that are being built.
 */
export async function streamRange(
  kv: KvBackend,
  asked: RangeRequest,
  { maxRequestBytes: targetBytes, beforeRangePiece }: EtcdServiceOptions,
  collecting: Gate,
  call: StreamCall,
): Promise<void> {
  refuseUnsupported(asked);
  let request = asked;
  let sent = 0;
  const pages = new Pages(kv, call, targetBytes, collecting);
  let page = await pages.read(request, sent);
  if (request.sortTarget !== SortTarget.Key && page.more && page.kvCount !== request.limit) {
    // Without a sort order, a range sorts only what it has read up to its limit. etcd does this for each piece and then
    // continues after the piece's last key, so it can repeat or skip keys. We stream a range that does not fit into one
    // piece in key order instead.
    request = { ...request, sortTarget: SortTarget.Key };
    page = await pages.read(request, sent);
  }
  const { header } = page;
  const revision = request.revision > 0 ? request.revision : (header?.revision ?? 0);
  for (;;) {
    if (beforeRangePiece) await beforeRangePiece();
    const count = sent + page.count;
    sent += page.kvCount;
    if (request.countOnly || !page.more || (request.limit > 0 && sent >= request.limit)) {
      call.write(encodeRangePiece(page, { header, more: page.more, count }));
      return;
    }
    if (!call.write(encodeRangePiece(page))) await call.drained();
    if (call.ended) return;
    pages.adaptTo(page);
    const key = keyAfter(page.lastKey);
    // Nothing counts its memory while the next one waits for its turn.
    page = { ...page, kvFields: emptyBytes, lastKey: emptyBytes };
    // The member has already applied the pinned revision, so a linearizable read would add nothing.
    page = await pages.read({ ...request, key, revision, serializable: true }, sent);
  }
}

function refuseUnsupported(request: RangeRequest): void {
  const { sortOrder, sortTarget } = request;
  if (sortOrder !== SortOrder.None && (sortTarget !== SortTarget.Key || sortOrder === SortOrder.Descend)) {
    throw new RpcError(StatusCode.Unimplemented, 'RangeStream does not support custom sort orders');
  }
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if (minModRevision !== 0 || maxModRevision !== 0 || minCreateRevision !== 0 || maxCreateRevision !== 0) {
    throw new RpcError(StatusCode.Unimplemented, 'RangeStream does not support revision filters');
  }
}

/** Reads pages, and adapts their number of keys to the size of the values. A page is valid until the next is read. */
class Pages {
  readonly #kv: KvBackend;
  readonly #call: StreamCall;
  readonly #targetBytes: number;
  readonly #collecting: Gate;
  #limit = firstLimit;
  /** Weak, because nothing counts it while the next page waits for its turn. */
  #lastMemory: WeakRef<Uint8Array> | undefined;

  constructor(kv: KvBackend, call: StreamCall, targetBytes: number, collecting: Gate) {
    this.#collecting = collecting;
    this.#kv = kv;
    this.#call = call;
    this.#targetBytes = targetBytes;
  }

  adaptTo({ kvFields }: RangePage): void {
    if (kvFields.length < this.#targetBytes / 2) this.#limit *= 2;
    else if (kvFields.length > this.#targetBytes * 2) this.#limit = Math.max(1, Math.floor(this.#limit / 2));
  }

  /** Reads no more pairs than the client still wants. Large values after small ones do not make a page huge. */
  async read(request: RangeRequest, sent: number): Promise<RangePage> {
    for (;;) {
      const limit = request.limit > 0 ? Math.min(this.#limit, request.limit - sent) : this.#limit;
      const message = await this.#ask({ ...request, limit });
      if (!isStreamed(message)) return readRangePage(joinMessage(message));
      try {
        if (limit === 1 || message.length <= this.#targetBytes * 2) return readRangePage(await this.#collect(message));
      } finally {
        message.close();
      }
      this.#limit = Math.max(1, Math.floor((limit * this.#targetBytes) / message.length));
    }
  }

  async #collect(message: StreamedMessage): Promise<Uint8Array> {
    using _place = await this.#collecting.enter(this.#call.peer.account);
    if (this.#call.ended) throw new RpcError(StatusCode.Canceled, 'context canceled');
    const bytes = this.#memoryFor(message.length).subarray(0, message.length);
    let at = 0;
    for (let chunk = await message.read(0); chunk; chunk = await message.read(0)) {
      for (const part of chunk) {
        bytes.set(part, at);
        at += part.length;
      }
    }
    assert(at === bytes.length, 'a streamed message is as long as announced');
    return bytes;
  }

  /** New memory for each page would cause a full garbage collection every few dozen pages. */
  #memoryFor(length: number): Uint8Array {
    // HTTP/2 copies what it sends. A caller in this process may keep the bytes.
    if (!(this.#call instanceof Http2Call)) return Buffer.allocUnsafeSlow(length);
    const last = this.#call.queuedBytes === 0 ? this.#lastMemory?.deref() : undefined;
    if (last !== undefined && last.length >= length) return last;
    const memory = Buffer.allocUnsafeSlow(length);
    this.#lastMemory = new WeakRef(memory);
    return memory;
  }

  async #ask(page: RangeRequest): Promise<EncodedMessage | StreamedMessage> {
    const raw = RangeRequest.encode(page);
    if (this.#kv.streamedRange === undefined) return this.#kv.range(page, raw, this.#call);
    const { promise, resolve, reject } = Promise.withResolvers<EncodedMessage | StreamedMessage>();
    this.#kv.streamedRange(page, raw, this.#call, { respond: resolve, stream: resolve, fail: reject });
    return promise;
  }
}
