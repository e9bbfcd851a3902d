import type { Call, KvBackend, Responder } from '@quorate/grpc-server';
import { accountOf } from '@quorate/grpc-server/etcd';
import type { AppliedResults, LoggedRequests, Member } from '@quorate/member';
import {
  deleteRangeResponse,
  encodePutResponse,
  largeResponseInSlices,
  txnPrintout,
} from '@quorate/mvcc-store/responses';
import type { Clock, Logger } from '@quorate/ports';
import { services } from '@quorate/protocol';
import { rowFor, rowOf } from '@quorate/protocol/conventions';
import { headerOf, KeyRead } from './key-read.ts';
import { type Operation, type Pipeline, pending, type Work } from './pipeline.ts';
import { ReadTimes } from './read-times.ts';

const { Range, Put, DeleteRange, Txn, Compact } = services['etcdserverpb.KV'];
const rows = { range: rowOf(Range), put: rowOf(Put), deleteRange: rowOf(DeleteRange), txn: rowOf(Txn) };
const encoders = { put: encodePutResponse, deleteRange: deleteRangeResponse, txn: txnPrintout };

/** A member's keys and values: reads from its store, writes through the log. */
export function createKvBackend(pipeline: Pipeline, clock: Clock, logger: Logger): Required<KvBackend> {
  const { member } = pipeline;
  const reader = { member, logger, times: new ReadTimes(member, clock) };
  const compact = pipeline.operation(Compact, async ({ request, call }) => {
    const raw = Compact.request.encode(request);
    const { done, revision } = await member.propose('compaction', request, raw, undefined, call);
    if (request.physical) await done;
    else done.catch(() => {});
    return Compact.response.encode({ header: { ...headerOf(member), revision } });
  });
  const streamedRange: Required<KvBackend>['streamedRange'] = (request, _raw, call, responder) =>
    pipeline.enter(rows.range, request, call, new KeyRead(reader, 'range', request, call, responder));
  return {
    streamedRange,
    range: (request, raw, call) => new Promise((respond, fail) => streamedRange(request, raw, call, { respond, fail })),
    put: (request, raw, call, responder) =>
      pipeline.enter(rows.put, request, call, new KeyWrite(member, 'put', raw, call, responder)),
    deleteRange: (request, raw, call, responder) =>
      pipeline.enter(rows.deleteRange, request, call, new KeyWrite(member, 'deleteRange', raw, call, responder)),
    txn(request, raw, call, responder) {
      const work = rowFor(rows.txn, request).entry
        ? new KeyWrite(member, 'txn', raw, call, responder)
        : new KeyRead(reader, 'readonlyTxn', request, call, responder);
      pipeline.enter(rows.txn, request, call, work);
    },
    compact: (request, _raw, call) => compact(request, call),
  };
}

/** Sends the client's bytes through the log, and passes the result to the client. */
class KeyWrite<K extends keyof typeof encoders> implements Work<LoggedRequests[K], AppliedResults[K]> {
  readonly #member: Member;
  readonly #kind: K;
  readonly #responder: Responder;
  readonly #raw: Uint8Array;
  readonly #call: Call;

  constructor(member: Member, kind: K, raw: Uint8Array, call: Call, responder: Responder) {
    this.#member = member;
    this.#kind = kind;
    this.#raw = raw;
    this.#call = call;
    this.#responder = responder;
  }

  handle(operation: Operation<LoggedRequests[K]>): typeof pending {
    this.#member.write(this.#kind, operation.request, this.#raw, operation.caller, operation);
    return pending;
  }

  applied(result: AppliedResults[K]): void {
    // This runs while log entries are being applied, and a response that cannot be encoded must not interrupt that.
    try {
      const header = headerOf(this.#member);
      const slices = largeResponseInSlices(header, result);
      if (slices === undefined) this.#responder.respond(encoders[this.#kind](header, result as never));
      else {
        Promise.resolve(this.#member.state.store.sharing.turns.run(accountOf(this.#call), slices))
          .then((parts) => this.#responder.respond(parts))
          .catch((error) => this.#responder.fail(error));
      }
    } catch (error) {
      this.#responder.fail(error);
    }
  }

  failed(error: unknown): void {
    this.#responder.fail(error);
  }
}
