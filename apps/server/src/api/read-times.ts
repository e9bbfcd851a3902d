import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { type AnyMessageCodec, RangeRequest, ResponseHeader, TxnRequest } from '@quorate/protocol';
import { requestText } from '@quorate/protocol/conventions';

/** Reads that do not go through the log, by their names in `etcd_server_request_duration_seconds`. */
const kinds = {
  range: { codec: RangeRequest as AnyMessageCodec, prefix: 'read-only range ' },
  readonlyTxn: { codec: TxnRequest as AnyMessageCodec, prefix: 'read-only txn ' },
};
export type ReadKind = keyof typeof kinds;

/** Measures reads, and reports slow ones in the same way as requests that go through the log. */
export class ReadTimes {
  readonly #member: Member;
  readonly #clock: Clock;

  constructor(member: Member, clock: Clock) {
    this.#member = member;
    this.#clock = clock;
  }

  /** Returns the start time to pass to the other methods. */
  start(): number {
    return this.#clock.monotonicMs();
  }

  /** Called when the store has read a range. */
  rangeRead(startedMs: number, succeeded: boolean): void {
    this.#member.measures.ranges.observe('', succeeded, (this.#clock.monotonicMs() - startedMs) / 1000);
  }

  /** Called when a request was answered or failed; returns whether it was slow enough to be reported. */
  ended(kind: ReadKind, startedMs: number, succeeded: boolean): boolean {
    const tookMs = this.#clock.monotonicMs() - startedMs;
    this.#member.measures.requests.observe(kind, succeeded, tookMs / 1000);
    return tookMs > this.#member.slowApplies.limitMs;
  }

  /** `counts` is the number of keys in the response, in etcd's wording. */
  reportAnswered(kind: ReadKind, startedMs: number, request: object, bytes: number, counts: string): void {
    const response = `${counts} size:${bytes - this.#identityBytes()}`;
    this.#report(kind, startedMs, request, { response });
  }

  reportFailed(kind: ReadKind, startedMs: number, request: object, error: unknown): void {
    this.#report(kind, startedMs, request, { response: '', error });
  }

  #report(kind: ReadKind, startedMs: number, request: object, outcome: { response: string; error?: unknown }): void {
    const { codec, prefix } = kinds[kind];
    const tookMs = this.#clock.monotonicMs() - startedMs;
    this.#member.slowApplies.report(tookMs, { prefix, request: requestText(codec, request), ...outcome });
  }

  /** etcd measures a response before adding the ids and the term to its header. */
  #identityBytes(): number {
    const { clusterId, id: memberId, term: raftTerm } = this.#member;
    return ResponseHeader.size(ResponseHeader.create({ clusterId, memberId, raftTerm }));
  }
}
