import type { SeededRandom } from '@quorate/ports/simulated';
import {
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  services,
  TxnRequest,
  TxnResponse,
} from '@quorate/protocol';
import type { GeneratedWork } from '../scenarios/scenario.ts';
import { frameMessage } from '../servers/etcd-call.ts';
import { mixedReadShare } from './generator-task.ts';
import { keyOf, overwriteKey, patternBytes, theKey, value } from './keys.ts';

const kv = services['etcdserverpb.KV'];

/** A request to send. */
export interface MadeRequest {
  readonly method: 'put' | 'range' | 'txn';
  /** Includes the prefix of a gRPC message. */
  readonly framed: Uint8Array;
  /** The number of its key, or of its first key. */
  readonly key: number;
}

/** Supplies a call loop with requests. */
export interface RequestSource {
  next(): MadeRequest;
}

/** The paths of the methods. */
export const methodPaths = { put: kv.Put.path, range: kv.Range.path, txn: kv.Txn.path } as const;

const put = template(frameMessage(PutRequest.encode(PutRequest.create({ key: theKey, value }))));
const range = template(frameMessage(RangeRequest.encode(RangeRequest.create({ key: theKey }))));

/**
 * Makes requests for one kind of work. Each body is a copy of a template with a different key, because encoding every
 * request would cost more than it is worth.
 */
export class RequestMaker implements RequestSource {
  readonly #work: GeneratedWork;
  readonly #keys: number;
  readonly #random: SeededRandom;

  constructor(work: GeneratedWork, keys: number, random: SeededRandom) {
    this.#work = work;
    this.#keys = keys;
    this.#random = random;
  }

  next(): MadeRequest {
    switch (this.#work) {
      case 'put':
        return { method: 'put', framed: put.framed, key: 0 };
      case 'range-linearizable':
        return { method: 'range', framed: range.framed, key: 0 };
      case 'put-many':
        return withKey('put', put, this.#random.below(this.#keys));
      case 'mixed': {
        const reads = this.#random.below(1000) < mixedReadShare * 1000;
        const key = this.#random.below(this.#keys);
        return reads ? withKey('range', range, key) : withKey('put', put, key);
      }
    }
  }
}

/** The number of puts in a txn that fills the store. etcd's default limit, `--max-txn-ops`, is 128. */
const putsPerTxn = 100;

/**
 * A prime larger than any number of keys, so that its multiples visit every key once, each far from the previous one.
 */
const scatter = 15_485_863;

/** Writes each of the keys 0 to `keys` − 1 once, in txns with many puts. The keys are not written in order. */
export class FillMaker implements RequestSource {
  readonly #keys: number;
  readonly #keyBytes: number;
  readonly #framed: Uint8Array;
  readonly #keyOffsets: readonly number[];
  #written = 0;

  constructor({ keys, keyBytes, valueBytes }: { keys: number; keyBytes: number; valueBytes: number }) {
    this.#keys = keys;
    this.#keyBytes = keyBytes;
    const key = keyOf(0, keyBytes);
    const put = PutRequest.create({ key, value: patternBytes(valueBytes) });
    const success = Array.from({ length: Math.min(putsPerTxn, keys) }, () => ({
      request: { case: 'requestPut' as const, value: put },
    }));
    const framed = frameMessage(TxnRequest.encode(TxnRequest.create({ success })));
    this.#framed = framed;
    const offsets: number[] = [];
    for (let at = framed.indexOf(key); at >= 0; at = framed.indexOf(key, at + keyBytes)) offsets.push(at);
    this.#keyOffsets = offsets;
  }

  /** Whether every key has been written. */
  get isDone(): boolean {
    return this.#written >= this.#keys;
  }

  next(): MadeRequest {
    const framed = new Uint8Array(this.#framed);
    const key = this.#written;
    for (const offset of this.#keyOffsets) {
      // If the number of keys is not a multiple of a hundred, the last txn wraps around to the first keys.
      overwriteKey(framed, offset, (this.#written++ * scatter) % this.#keys, this.#keyBytes);
    }
    return { method: 'txn', framed, key };
  }
}

/**
 * Throws unless `message` is the right answer: a put must return a revision, and a range the requested key with its
 * value.
 */
export function checkResponse(request: Pick<MadeRequest, 'method' | 'key'>, message: Uint8Array): void {
  if (request.method === 'put') {
    if (!((PutResponse.decode(message).header?.revision ?? 0) > 1))
      throw new Error('the answer to a put has no revision');
    return;
  }
  if (request.method === 'txn') {
    const { succeeded, responses } = TxnResponse.decode(message);
    const arePuts = responses.every(({ response }) => response?.case === 'responsePut');
    if (!succeeded || responses.length === 0 || !arePuts)
      throw new Error('the answer to a txn is not that of its puts');
    return;
  }
  const { kvs, count } = RangeResponse.decode(message);
  const [found] = kvs;
  const right =
    count === 1 &&
    found !== undefined &&
    same(found.key, keyOf(request.key)) &&
    same(found.value, value) &&
    kvs.length === 1;
  if (!right) throw new Error(`the answer to a range of key ${request.key} holds ${count} keys or another value`);
}

interface Template {
  readonly framed: Uint8Array;
  readonly keyOffset: number;
}

function template(framed: Buffer): Template {
  return { framed, keyOffset: framed.indexOf(theKey) };
}

function withKey(method: MadeRequest['method'], { framed, keyOffset }: Template, key: number): MadeRequest {
  const copy = new Uint8Array(framed);
  overwriteKey(copy, keyOffset, key);
  return { method, framed: copy, key };
}

function same(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}
