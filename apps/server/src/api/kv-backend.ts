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
import type { AppliedResults, LoggedRequests, Member } from '@quorate/member';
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
  type CompactionRequest,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  services,
  type TxnRequest,
} from '@quorate/protocol';
import { type MethodRow, rowFor, rowOf } from '@quorate/protocol/internal';
import { type Handler, type Pipeline, pending } from './pipeline.ts';
import { type ReadKind, ReadTimes } from './read-times.ts';

/** Answers with more bytes than this are encoded in slices, and sent in parts instead of being copied together. */
const joinedBytesMax = 64 * 1024;

const { Range, Put, DeleteRange, Txn, Compact } = services['etcdserverpb.KV'];
const rows = { range: rowOf(Range), put: rowOf(Put), deleteRange: rowOf(DeleteRange), txn: rowOf(Txn) };

type Read = RangeResult | TxnResult | StreamedResult;

/** A member's keys and values: reads from its store, writes through the log. */
export class MemberKvBackend implements KvBackend {
  readonly #pipeline: Pipeline;
  readonly #member: Member;
  readonly #logger: Logger;
  readonly #times: ReadTimes;
  readonly #compact: (request: CompactionRequest, call: Call) => Promise<Uint8Array>;

  constructor(pipeline: Pipeline, clock: Clock, logger: Logger) {
    const { member } = pipeline;
    this.#pipeline = pipeline;
    this.#member = member;
    this.#logger = logger;
    this.#times = new ReadTimes(member, clock);
    this.#compact = pipeline.operation(Compact, async ({ request, call }) => {
      const raw = Compact.request.encode(request);
      const { done, revision } = await member.propose('compaction', request, raw, undefined, call);
      if (request.physical) await done;
      else done.catch(() => {});
      return Compact.response.encode({ header: { ...headerOf(member), revision } });
    });
  }

  range(request: RangeRequest, raw: Uint8Array, call: Call): Answer {
    return new Promise((respond, fail) => this.streamedRange(request, raw, call, { respond, fail }));
  }

  streamedRange(request: RangeRequest, _raw: Uint8Array, call: Call, responder: Responder): void {
    this.#read('range', rows.range, request, call, responder, ({ account }) => {
      const { store } = this.#member.state;
      const isAbandoned = () => call.cancelled;
      return this.#times.timeRange(() =>
        responder.stream
          ? store.rangeStreamed(request, headerOf(this.#member), isAbandoned, account)
          : store.rangeSliced(request, isAbandoned, account, true),
      );
    });
  }

  put(request: PutRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('put', rows.put, request, raw, call, responder, encodePutResponse);
  }

  deleteRange(request: DeleteRangeRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    this.#write('deleteRange', rows.deleteRange, request, raw, call, responder, deleteRangeAnswer);
  }

  txn(request: TxnRequest, raw: Uint8Array, call: Call, responder: Responder): void {
    if (rowFor(rows.txn, request).entry) {
      this.#write('txn', rows.txn, request, raw, call, responder, txnAnswer);
      return;
    }
    this.#read('readonlyTxn', rows.txn, request, call, responder, ({ account }) => {
      const { store } = this.#member.state;
      const isAbandoned = () => call.cancelled;
      return responder.stream
        ? store.readTxnStreamed(request, headerOf(this.#member), isAbandoned, account)
        : store.readTxnSliced(request, isAbandoned, account, true);
    });
  }

  compact(request: CompactionRequest, _raw: Uint8Array, call: Call): Answer {
    return this.#compact(request, call);
  }

  #read<Request extends object>(
    kind: ReadKind,
    row: MethodRow<Request>,
    request: Request,
    call: Call,
    responder: Responder,
    read: Handler<Request, Read>,
  ): void {
    const times = this.#times;
    const startedMs = times.start();
    const failed = (error: unknown) => {
      if (times.ended(kind, startedMs, false)) times.reportFailed(kind, startedMs, request, error);
      responder.fail(error);
    };
    const send = (result: Read, response: EncodedMessage | StreamedMessage) => {
      if (times.ended(kind, startedMs, true)) {
        const bytes = 'read' in response ? response.length : messageBytes(response);
        const counts = kind === 'range' ? countsOf(result) : `responses:<${countsOf(result)}>`;
        times.reportAnswered(kind, startedMs, request, bytes, counts);
      }
      if ('read' in response) responder.stream?.(response);
      else responder.respond(response);
    };
    const applied = (result: Read) => {
      const response = this.#encode(result, call);
      if (response instanceof Promise) response.then((later) => send(result, later), failed);
      else send(result, response);
    };
    this.#pipeline.enter(row, request, call, read, { applied, failed });
  }

  #encode(result: Read, call: Call): Answer | StreamedMessage {
    if ('read' in result) return this.#warnIfCutOff(result, call);
    const header = headerOf(this.#member);
    if (!('kvs' in result)) return txnAnswer(header, result);
    // Little is left to do, and its memory is counted again only when the connection has it.
    if (result.packed) return rangeResponseParts(header, result);
    let bytes = 0;
    for (const kv of result.kvs) bytes += kv.length;
    if (bytes <= joinedBytesMax) return encodeRangeResponse(header, result);
    return this.#member.state.store.sharing.turns.run(accountOf(call), rangeResponseInSlices(header, result));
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

  #write<K extends 'put' | 'deleteRange' | 'txn'>(
    kind: K,
    row: MethodRow<LoggedRequests[K]>,
    request: LoggedRequests[K],
    raw: Uint8Array,
    call: Call,
    responder: Responder,
    encode: (header: AnswerHeader, result: AppliedResults[K]) => EncodedMessage,
  ): void {
    const member = this.#member;
    const write: Handler<LoggedRequests[K], AppliedResults[K]> = (operation) => {
      member.write(kind, request, raw, operation.caller, operation);
      return pending;
    };
    const applied = (result: AppliedResults[K]) => {
      // This runs while log entries are being applied, and an answer that cannot be encoded must not interrupt that.
      try {
        responder.respond(encode(headerOf(member), result));
      } catch (error) {
        responder.fail(error);
      }
    };
    this.#pipeline.enter(row, request, call, write, { applied, failed: (error) => responder.fail(error) });
  }
}

function headerOf({ clusterId, id, term }: Member): AnswerHeader {
  return { clusterId, memberId: id, raftTerm: term };
}

/** The number of keys in each range, in etcd's wording. */
function countsOf(result: Read): string {
  if ('read' in result) return result.versions.map((count) => `range_response_count:${count}`).join(' ');
  if ('kvs' in result) return `range_response_count:${result.kvs.length + (result.packed?.length ?? 0)}`;
  return result.responses.map((response) => (response.case === 'range' ? countsOf(response.value) : '')).join(' ');
}
