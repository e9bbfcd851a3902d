import type { Call, Reply, Responder } from '@quorate/grpc-server';
import { type EncodedMessage, messageBytes, type StreamedMessage } from '@quorate/grpc-server/client';
import { accountOf } from '@quorate/grpc-server/etcd';
import type { Member } from '@quorate/member';
import { encodeRangeResponse, type RangeResult, type StreamedResult, type TxnResult } from '@quorate/mvcc-store';
import {
  type ReplyHeader,
  rangeResponseInSlices,
  rangeResponseParts,
  txnPrintout,
} from '@quorate/mvcc-store/responses';
import type { Logger } from '@quorate/ports';
import type { RangeRequest, TxnRequest } from '@quorate/protocol';
import type { Work } from './pipeline.ts';
import type { ReadKind, ReadTimes } from './read-times.ts';

/** Answers with more bytes than this are encoded in slices, and sent in parts instead of being copied together. */
const joinedBytesMax = 64 * 1024;

type Request = RangeRequest | TxnRequest;
type Read = RangeResult | TxnResult | StreamedResult;

export interface Reader {
  readonly member: Member;
  readonly times: ReadTimes;
  readonly logger: Logger;
}

/** A range, or a transaction that only reads. It is streamed if it is large and its responder can do that. */
export class KeyRead implements Work<Request, Read> {
  readonly #reader: Reader;
  readonly #kind: ReadKind;
  readonly #request: Request;
  readonly #call: Call;
  readonly #responder: Responder;
  readonly #startedMs: number;
  /** When the store began to read a range. */
  #readMs: number | undefined;

  constructor(reader: Reader, kind: ReadKind, request: Request, call: Call, responder: Responder) {
    this.#reader = reader;
    this.#kind = kind;
    this.#request = request;
    this.#call = call;
    this.#responder = responder;
    this.#startedMs = reader.times.start();
  }

  handle(): Read | Promise<Read> {
    const request = this.#request;
    const call = this.#call;
    const { account } = call.peer;
    const { member, times } = this.#reader;
    const { store } = member.state;
    const header = this.#responder.stream && headerOf(member);
    const options = { isAbandoned: () => call.cancelled, account, packs: true, header };
    if (!('key' in request)) return store.readTxnSliced(request, options);
    this.#readMs = times.start();
    return store.rangeSliced(request, options);
  }

  applied(result: Read): void {
    this.#endRead(true);
    const response = 'read' in result ? this.#warnIfCutOff(result) : this.#encode(result);
    if (!(response instanceof Promise)) this.#send(result, response);
    else response.then((later) => this.#send(result, later)).catch((error) => this.failed(error));
  }

  failed(error: unknown): void {
    const { times } = this.#reader;
    this.#endRead(false);
    if (times.ended(this.#kind, this.#startedMs, false)) {
      times.reportFailed(this.#kind, this.#startedMs, this.#request, error);
    }
    this.#responder.fail(error);
  }

  #endRead(succeeded: boolean): void {
    if (this.#readMs !== undefined) this.#reader.times.rangeRead(this.#readMs, succeeded);
    this.#readMs = undefined;
  }

  #encode(result: RangeResult | TxnResult): Reply {
    const { member } = this.#reader;
    const header = headerOf(member);
    if (!('kvs' in result)) return txnPrintout(header, result);
    // Little is left to do, and its memory is counted again only when the connection has it.
    if (result.packed) return rangeResponseParts(header, result);
    let bytes = 0;
    for (const kv of result.kvs) bytes += kv.length;
    if (bytes <= joinedBytesMax) return encodeRangeResponse(header, result);
    return member.state.store.sharing.turns.run(accountOf(this.#call), rangeResponseInSlices(header, result));
  }

  /** The client only sees a response that ends early, so the cause has to be in the log. */
  #warnIfCutOff(response: StreamedResult): StreamedResult {
    const { peer, user, method } = this.#call;
    response.onCutOff?.((cause) =>
      this.#reader.logger.warn('cut off a streamed response', {
        remote: peer.address,
        ...(user ? { user } : {}),
        'response type': method.path,
        'response size': response.length,
        cause,
      }),
    );
    return response;
  }

  #send(result: Read, response: EncodedMessage | StreamedMessage): void {
    const { times } = this.#reader;
    if (times.ended(this.#kind, this.#startedMs, true)) {
      const bytes = 'read' in response ? response.length : messageBytes(response);
      const counts = this.#kind === 'range' ? countsOf(result) : `responses:<${countsOf(result)}>`;
      times.reportAnswered(this.#kind, this.#startedMs, this.#request, bytes, counts);
    }
    if ('read' in response) this.#responder.stream?.(response);
    else this.#responder.respond(response);
  }
}

export function headerOf({ clusterId, id, term }: Member): ReplyHeader {
  return { clusterId, memberId: id, raftTerm: term };
}

/** The number of keys in each range, in etcd's wording. */
function countsOf(result: Read): string {
  if ('read' in result) return result.versions.map((count) => `range_response_count:${count}`).join(' ');
  if ('kvs' in result) return `range_response_count:${result.kvs.length + (result.packed?.length ?? 0)}`;
  return result.responses.map((response) => (response.case === 'range' ? countsOf(response.value) : '')).join(' ');
}
