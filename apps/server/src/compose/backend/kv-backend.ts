import type { Caller } from '@quorate/auth';
import {
  type Answer,
  accountOf,
  type Call,
  type EncodedMessage,
  type KvBackend,
  messageBytes,
  type Responder,
  type StreamedMessage,
} from '@quorate/grpc-server';
import type { AppliedResults, LoggedRequests, Member, WriteListener } from '@quorate/member';
import {
  type AnswerHeader,
  deleteRangeAnswer,
  encodePutResponse,
  encodeRangeResponse,
  type RangeResult,
  rangeResponseInSlices,
  rangeResponseParts,
  type StreamedResult,
  type TxnResult,
  txnAnswer,
} from '@quorate/mvcc-store';
import type { Clock, Logger } from '@quorate/ports';
import {
  CompactionResponse,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  ResponseHeader,
  type TxnRequest,
} from '@quorate/protocol';
import type { Account } from '@quorate/sharing';
import type { CallIdentity } from './call-identity.ts';
import { ReadTimes } from './read-times.ts';

/** Answers with more bytes than this are encoded in slices, and sent in parts instead of being copied together. */
const joinedBytesMax = 64 * 1024;

type Response = EncodedMessage | StreamedMessage;

/** A member's keys and values: reads from its store, writes through the log. */
export class MemberKvBackend implements KvBackend {
  readonly #member: Member;
  readonly #identity: CallIdentity;
  readonly #logger: Logger;
  readonly #times: ReadTimes;

  constructor(member: Member, identity: CallIdentity, clock: Clock, logger: Logger) {
    this.#member = member;
    this.#identity = identity;
    this.#logger = logger;
    this.#times = new ReadTimes(member, clock);
  }

  range(request: RangeRequest, _raw: Uint8Array, call: Call): Answer {
    return this.#range(request, call, false) as Answer;
  }

  streamedRange(request: RangeRequest, _raw: Uint8Array, call: Call, responder: Responder): void {
    let response: Response | Promise<Response>;
    try {
      response = this.#range(request, call, responder.stream !== undefined);
    } catch (error) {
      responder.fail(error);
      return;
    }
    send(response, responder);
  }

  #range(request: RangeRequest, call: Call, mayStream: boolean): Response | Promise<Response> {
    const startedMs = this.#times.start();
    const read = () => this.#identity.as(call, (caller) => this.#read(request, caller, startedMs, call, mayStream));
    if (request.serializable) return read();
    return this.#member.linearizableBarrier().then(read, (error) => this.#failed('range', startedMs, request, error));
  }

  put(request: PutRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('put', request, raw, call, new WriteAnswer(this.#member, call, responder, encodePutResponse));
  }

  deleteRange(request: DeleteRangeRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('deleteRange', request, raw, call, new WriteAnswer(this.#member, call, responder, deleteRangeAnswer));
  }

  txn(request: TxnRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    if (!isReadOnly(request)) {
      this.#write('txn', request, raw, call, new WriteAnswer(this.#member, call, responder, txnAnswer));
      return;
    }
    const startedMs = this.#times.start();
    const mayStream = responder.stream !== undefined;
    const read = () => this.#identity.as(call, (caller) => this.#readTxn(request, caller, startedMs, call, mayStream));
    const isNow = isSerializable(request) ? Promise.resolve() : this.#member.linearizableBarrier();
    send(isNow.catch((error) => this.#failed('readonlyTxn', startedMs, request, error)).then(read), responder);
  }

  async compact(request: { revision: number; physical: boolean }, raw: Uint8Array, call: Call): Promise<Uint8Array> {
    this.#member.admission.permissions.requireAdministrator(await this.#identity.of(call));
    const { done, revision } = await this.#member.propose('compaction', request, raw, undefined, call);
    if (request.physical) await done;
    else done.catch(() => {});
    const header = ResponseHeader.create({ ...headerOf(this.#member), revision });
    return CompactionResponse.encode({ header });
  }

  #read(
    request: RangeRequest,
    caller: Caller,
    startedMs: number,
    call: Call,
    mayStream: boolean,
  ): Response | Promise<Response> {
    const readMs = this.#times.start();
    try {
      this.#member.state.damage.requireNotOutvoted();
      this.#member.admission.permissions.requireRead(caller, request.key, request.rangeEnd);
      const { store } = this.#member.state;
      const isAbandoned = () => call.cancelled;
      const result = mayStream
        ? store.rangeStreamed(request, headerOf(this.#member), isAbandoned, call.peer.account)
        : store.rangeSliced(request, isAbandoned, call.peer.account, true);
      if (!(result instanceof Promise)) return this.#answerRange(request, caller, result, startedMs, readMs, call);
      return result
        .then((later) => this.#answerRange(request, caller, later, startedMs, readMs, call))
        .catch((error) => this.#failedRange(request, error, startedMs, readMs));
    } catch (error) {
      return this.#failedRange(request, error, startedMs, readMs);
    }
  }

  #answerRange(
    request: RangeRequest,
    caller: Caller,
    result: RangeResult | StreamedResult,
    startedMs: number,
    readMs: number,
    call: Call,
  ): Response | Promise<Response> {
    this.#requireStillAllowed(request, caller, result);
    this.#times.rangeRead(readMs, true);
    if ('read' in result) return this.#rangeAnswered(request, result, this.#warnIfCutOff(result, call), startedMs);
    const answer = this.#encodeRange(result, call);
    if (!(answer instanceof Promise)) return this.#rangeAnswered(request, result, answer, startedMs);
    return answer.then((later) => this.#rangeAnswered(request, result, later, startedMs));
  }

  #rangeAnswered(
    request: RangeRequest,
    result: RangeResult | StreamedResult,
    answer: Response,
    startedMs: number,
  ): Response {
    if (this.#times.ended('range', startedMs, true)) {
      this.#times.reportAnswered('range', startedMs, request, bytesOf(answer), countsOf(result));
    }
    return answer;
  }

  /** The client only sees a response that ends early, so the cause has to be in the log. */
  #warnIfCutOff(response: StreamedResult, call: Call): StreamedResult {
    response.onCutOff?.((cause) =>
      this.#logger.warn('cut off a streamed response', {
        remote: call.peer.address,
        ...(call.user ? { user: call.user } : {}),
        'response type': call.method.path,
        'response size': response.length,
        cause,
      }),
    );
    return response;
  }

  /** A read may have waited for a write, while permissions changed or authentication was enabled. */
  #requireStillAllowed(
    request: RangeRequest | TxnRequest,
    caller: Caller,
    result: RangeResult | TxnResult | StreamedResult,
  ): void {
    const { permissions } = this.#member.admission;
    try {
      permissions.requireCurrent(caller);
      if ('key' in request) permissions.requireRead(caller, request.key, request.rangeEnd);
      else permissions.requireTxn(caller, request);
    } catch (error) {
      if ('read' in result) result.close();
      throw error;
    }
  }

  #failedRange(request: RangeRequest, error: unknown, startedMs: number, readMs: number): never {
    this.#times.rangeRead(readMs, false);
    return this.#failed('range', startedMs, request, error);
  }

  #failed(kind: 'range' | 'readonlyTxn', startedMs: number, request: object, error: unknown): never {
    if (this.#times.ended(kind, startedMs, false)) this.#times.reportFailed(kind, startedMs, request, error);
    throw error;
  }

  #encodeRange(result: RangeResult, call: Call): Answer {
    const header = headerOf(this.#member);
    // Little is left to do, and its memory is counted again only when the connection has it.
    if (result.packed) return rangeResponseParts(header, result);
    let bytes = 0;
    for (const kv of result.kvs) bytes += kv.length;
    if (bytes <= joinedBytesMax) return encodeRangeResponse(header, result);
    return this.#member.state.store.sharing.turns.run(accountOf(call), rangeResponseInSlices(header, result));
  }

  async #readTxn(
    request: TxnRequest,
    caller: Caller,
    startedMs: number,
    call: Call,
    mayStream: boolean,
  ): Promise<Response> {
    const {
      admission: { permissions },
      state,
    } = this.#member;
    try {
      state.damage.requireNotOutvoted();
      permissions.requireTxn(caller, request);
      const isAbandoned = () => call.cancelled;
      const result = await (mayStream
        ? state.store.readTxnStreamed(request, headerOf(this.#member), isAbandoned, call.peer.account)
        : state.store.readTxnSliced(request, isAbandoned, call.peer.account, true));
      this.#requireStillAllowed(request, caller, result);
      const answer = 'read' in result ? this.#warnIfCutOff(result, call) : txnAnswer(headerOf(this.#member), result);
      if (this.#times.ended('readonlyTxn', startedMs, true)) {
        this.#times.reportAnswered(
          'readonlyTxn',
          startedMs,
          request,
          bytesOf(answer),
          `responses:<${countsOf(result)}>`,
        );
      }
      return answer;
    } catch (error) {
      return this.#failed('readonlyTxn', startedMs, request, error);
    }
  }

  #write<K extends 'put' | 'deleteRange' | 'txn'>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    call: Call,
    answer: WriteListener<AppliedResults[K]>,
  ): void {
    this.#member.state.damage.requireNotOutvoted();
    const caller = this.#identity.of(call);
    if (!(caller instanceof Promise)) this.#member.write(kind, request, raw, caller, answer);
    else {
      caller
        .then((known) => this.#member.write(kind, request, raw, known, answer))
        .catch((error) => answer.failed(error));
    }
  }
}

/** Passes the result of a write to its client. */
class WriteAnswer<Result> implements WriteListener<Result> {
  readonly account: Account | undefined;
  readonly call: Call;
  readonly #member: Member;
  readonly #responder: Responder;
  readonly #encode: (header: AnswerHeader, result: Result) => EncodedMessage;

  constructor(
    member: Member,
    call: Call,
    responder: Responder,
    encode: (header: AnswerHeader, result: Result) => EncodedMessage,
  ) {
    this.account = call.peer.account;
    this.call = call;
    this.#member = member;
    this.#responder = responder;
    this.#encode = encode;
  }

  applied(result: Result): void {
    // This runs while log entries are being applied, and an answer that cannot be encoded must not interrupt that.
    try {
      this.#responder.respond(this.#encode(headerOf(this.#member), result));
    } catch (error) {
      this.#responder.fail(error);
    }
  }

  failed(error: unknown): void {
    this.#responder.fail(error);
  }
}

function headerOf({ clusterId, id, term }: Member): AnswerHeader {
  return { clusterId, memberId: id, raftTerm: term };
}

function isRange({ request }: RequestOp): boolean {
  return request?.case === 'requestRange';
}

/**
 * Whether a transaction only reads, so that it does not need to go through the log. As in etcd, a nested transaction
 * counts as a write.
 */
function isReadOnly(request: TxnRequest): boolean {
  return request.success.every(isRange) && request.failure.every(isRange);
}

/** Whether all reads may use this member's current state. This also holds for a transaction that only compares. */
function isSerializable(request: TxnRequest): boolean {
  const serializable = ({ request: op }: RequestOp) => op?.case === 'requestRange' && op.value.serializable;
  return request.success.every(serializable) && request.failure.every(serializable);
}

function send(response: Response | Promise<Response>, responder: Responder): void {
  if (response instanceof Promise) {
    response.then(
      (later) => send(later, responder),
      (error) => responder.fail(error),
    );
  } else if ('read' in response) responder.stream?.(response);
  else responder.respond(response);
}

function bytesOf(response: Response): number {
  return 'read' in response ? response.length : messageBytes(response);
}

/** The number of keys in each range, in etcd's wording. */
function countsOf(result: RangeResult | TxnResult | StreamedResult): string {
  if ('read' in result) return result.versions.map((count) => `range_response_count:${count}`).join(' ');
  if ('kvs' in result) return `range_response_count:${result.kvs.length + (result.packed?.length ?? 0)}`;
  return result.responses.map((response) => (response.case === 'range' ? countsOf(response.value) : '')).join(' ');
}
