import { knob } from '@quorate/ports';
import type { AnyMessageCodec } from '@quorate/protocol';
import { Gate, type Sharing, type Slices } from '@quorate/scheduler';
import { etcdError } from '../etcd/etcd-errors.ts';
import {
  type EncodedMessage,
  isStreamed,
  joinMessage,
  messageBytes,
  type StreamedMessage,
} from '../message/framing.ts';
import { accountOf } from '../rpc/account-of.ts';
import type { Call } from '../rpc/call.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import { jsonPieces, UnreadMessage } from './json-pieces.ts';
import { fromJson, fromJsonInSlices, parseJson } from './json-reader.ts';
import { toJson } from './json-writer.ts';

/** Characters of a request that are converted in a millisecond, if they are as expensive as possible. */
const requestCharactersPerMs = 2048;

/** Requests up to this length are never refused because of others. */
const smallRequestCharactersMax = 64 * 1024;

/** Characters of large requests that are converted at the same time. Their objects take many times that much memory. */
const convertingCharactersMax = 2 * 1024 * 1024;

/** Answers up to this size are converted at once, which takes a few milliseconds. */
const smallResponseBytes = knob('convertedAtOnceBytes', 256 * 1024, 64);

/** Characters of a larger answer that are written in one slice. */
const partCharacters = knob('jsonPartCharacters', 256 * 1024, 16);

/**
 * Converts between JSON and messages when it is the client's turn. Any number of requests can be complete at the same
 * moment, and large ones take a tenth of a second each.
 */
export class JsonConversion {
  readonly #sharing: Sharing;
  readonly #converting = new Gate({ sizeMax: convertingCharactersMax });

  constructor(sharing: Sharing) {
    this.#sharing = sharing;
  }

  /** Encodes the message that a client has sent as JSON. Refuses a large one if too many wait for their turn. */
  toMessage(codec: AnyMessageCodec, text: string, call: Call): Uint8Array | Promise<Uint8Array> {
    const expectedMs = text.length / requestCharactersPerMs;
    if (text.length <= smallRequestCharactersMax)
      return this.#run(call, () => codec.encode(fromJson(codec, parseJson(text))), expectedMs);
    const { jsonRequests, turns } = this.#sharing;
    if (text.length > jsonRequests.freeBytes) throw etcdError('too-many-requests');
    const account = accountOf(call);
    const holding = jsonRequests.holdingOf(account);
    holding.add(text.length);
    const convert = async () => {
      using _place = await this.#converting.enter(account, text.length);
      return await turns.run(account, encodeInSlices(codec, text, expectedMs), () => requireWanted(call));
    };
    return convert().finally(() => holding.release());
  }

  /**
   * Converts an encoded message to JSON text. A large one comes in parts, as fast as they are taken. Rejects with
   * Canceled once the call is cancelled.
   */
  async toJson(
    codec: AnyMessageCodec,
    message: EncodedMessage | StreamedMessage,
    call: Call,
  ): Promise<string | AsyncIterable<Uint8Array>> {
    if (!isStreamed(message) && messageBytes(message) <= smallResponseBytes.max)
      return this.#run(call, () => JSON.stringify(toJson(codec, codec.decode(joinMessage(message)))));
    return this.#inParts(codec, new UnreadMessage(message), call);
  }

  /** What is in memory and not converted yet counts as a response that waits for its client. */
  async *#inParts(codec: AnyMessageCodec, message: UnreadMessage, call: Call): AsyncGenerator<Uint8Array> {
    const holding = this.#sharing.responses.holdingOf(accountOf(call));
    const pieces = jsonPieces(codec, message, message.length);
    try {
      for (;;) {
        holding.add(message.heldBytes - holding.bytes);
        const part = await this.#run(call, () => nextPart(pieces));
        if (part === undefined) return;
        if (part.length > 0) yield part;
        if (message.needsChunk) await message.readChunk();
      }
    } finally {
      holding.release();
      message.close();
    }
  }

  #run<Result>(call: Call, work: () => Result, expectedMs = 0): Result | Promise<Result> {
    return this.#sharing.turns.run(accountOf(call), inOneSlice(work, expectedMs), () => requireWanted(call));
  }
}

function requireWanted(call: Call): void {
  if (call.cancelled) throw new RpcError(StatusCode.Canceled, 'context canceled');
}

function* inOneSlice<Result>(work: () => Result, expectedMs: number): Slices<Result> {
  if (expectedMs > 1) yield { expectedMs };
  return work();
}

/** Parsing and encoding cannot pause, so each has a slice of its own. */
function* encodeInSlices(codec: AnyMessageCodec, text: string, expectedMs: number): Slices<Uint8Array> {
  const json = yield* inOneSlice(() => parseJson(text), expectedMs);
  yield;
  const message = yield* fromJsonInSlices(codec, json);
  return yield* inOneSlice(() => codec.encode(message), expectedMs);
}

/** Undefined at the end. A part ends early where the next chunk of the message is needed. */
function nextPart(pieces: Iterator<string | undefined>): Uint8Array | undefined {
  let text = '';
  while (text.length < partCharacters.max) {
    const { done, value } = pieces.next();
    if (done && text === '') return undefined;
    if (value === undefined) break;
    text += value;
  }
  return Buffer.from(text);
}
