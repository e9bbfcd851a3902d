import type { Caller } from '@quorate/auth';
import {
  type Answer,
  accountOf,
  type Call,
  type EncodedMessage,
  type KvBackend,
  type Responder,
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
  type TxnResult,
  txnAnswer,
} from '@quorate/mvcc-store';
import type { Clock } from '@quorate/ports';
import {
  CompactionResponse,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  ResponseHeader,
  type TxnRequest,
} from '@quorate/protocol';
import type { CallIdentity } from './call-identity.ts';
import { ReadTimes } from './read-times.ts';

/** Answers with more bytes than this are encoded in slices, and sent in parts instead of being copied together. */
const joinedBytesMax = 64 * 1024;

/** A member's keys and values: reads from its store, writes through the log. */
export class MemberKvBackend implements KvBackend {
  readonly #member: Member;
  readonly #identity: CallIdentity;

  readonly #times: ReadTimes;

  constructor(member: Member, identity: CallIdentity, clock: Clock) {
    this.#member = member;
    this.#identity = identity;
    this.#times = new ReadTimes(member, clock);
  }

  range(request: RangeRequest, _raw: Uint8Array, call: Call): Answer {
    const startedMs = this.#times.start();
    const read = () => this.#identity.as(call, (caller) => this.#read(request, caller, startedMs, call));
    if (request.serializable) return read();
    return this.#member.linearizableBarrier().then(read, (error) => this.#failed('range', startedMs, request, error));
  }

  put(request: PutRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('put', request, raw, call, new WriteAnswer(this.#member, responder, encodePutResponse));
  }

  deleteRange(request: DeleteRangeRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('deleteRange', request, raw, call, new WriteAnswer(this.#member, responder, deleteRangeAnswer));
  }

  txn(request: TxnRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    if (!isReadOnly(request)) {
      this.#write('txn', request, raw, call, new WriteAnswer(this.#member, responder, txnAnswer));
      return;
    }
    const startedMs = this.#times.start();
    const read = () => this.#identity.as(call, (caller) => this.#readTxn(request, caller, startedMs, call));
    const isNow = isSerializable(request) ? Promise.resolve() : this.#member.linearizableBarrier();
    isNow
      .catch((error) => this.#failed('readonlyTxn', startedMs, request, error))
      .then(read)
      .then(
        (answer) => responder.respond(answer),
        (error) => responder.fail(error),
      );
  }

  async compact(request: { revision: number; physical: boolean }, raw: Uint8Array, call: Call): Promise<Uint8Array> {
    this.#member.admission.permissions.requireAdministrator(await this.#identity.of(call));
    const { done, revision } = await this.#member.propose('compaction', request, raw);
    if (request.physical) await done;
    else done.catch(() => {});
    const header = ResponseHeader.create({ ...headerOf(this.#member), revision });
    return CompactionResponse.encode({ header });
  }

  #read(request: RangeRequest, caller: Caller, startedMs: number, call: Call): Answer {
    const readMs = this.#times.start();
    try {
      this.#member.admission.permissions.requireRead(caller, request.key, request.rangeEnd);
      const result = this.#member.state.store.rangeSliced(request, () => call.cancelled, call.peer.account, true);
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
    result: RangeResult,
    startedMs: number,
    readMs: number,
    call: Call,
  ): Answer {
    this.#member.admission.permissions.requireCurrent(caller);
    this.#times.rangeRead(readMs, true);
    const answer = this.#encodeRange(result, call);
    if (!(answer instanceof Promise)) return this.#rangeAnswered(request, result, answer, startedMs);
    return answer.then((later) => this.#rangeAnswered(request, result, later, startedMs));
  }

  #rangeAnswered(
    request: RangeRequest,
    result: RangeResult,
    answer: EncodedMessage,
    startedMs: number,
  ): EncodedMessage {
    if (this.#times.ended('range', startedMs, true)) {
      this.#times.reportAnswered('range', startedMs, request, answer, countOf(result));
    }
    return answer;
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

  async #readTxn(request: TxnRequest, caller: Caller, startedMs: number, call: Call): Promise<EncodedMessage> {
    const {
      admission: { permissions },
      state,
    } = this.#member;
    try {
      permissions.requireTxn(caller, request);
      const result = await state.store.readTxnSliced(request, () => call.cancelled, call.peer.account, true);
      permissions.requireCurrent(caller);
      const answer = txnAnswer(headerOf(this.#member), result);
      if (this.#times.ended('readonlyTxn', startedMs, true)) {
        this.#times.reportAnswered('readonlyTxn', startedMs, request, answer, `responses:<${countsOf(result)}>`);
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
    const caller = this.#identity.of(call);
    if (!(caller instanceof Promise)) this.#member.write(kind, request, raw, caller, answer);
    else {
      caller.then(
        (known) => this.#member.write(kind, request, raw, known, answer),
        (error) => answer.failed(error),
      );
    }
  }
}

/** Passes the result of a write to its client. */
class WriteAnswer<Result> implements WriteListener<Result> {
  readonly #member: Member;
  readonly #responder: Responder;
  readonly #encode: (header: AnswerHeader, result: Result) => EncodedMessage;

  constructor(member: Member, responder: Responder, encode: (header: AnswerHeader, result: Result) => EncodedMessage) {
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

function countOf({ kvs, packed }: RangeResult): string {
  return `range_response_count:${kvs.length + (packed?.length ?? 0)}`;
}

function countsOf({ responses }: TxnResult): string {
  return responses.map((response) => (response.case === 'range' ? countOf(response.value) : '')).join(' ');
}
