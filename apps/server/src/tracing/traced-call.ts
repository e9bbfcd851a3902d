import { StatusCode, statusCodeNames } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import type { WatchRequest } from '@quorate/protocol';
import type { MethodRow, WatcherOptions } from '@quorate/protocol/conventions';
import type { TraceSpan } from '@quorate/tracing';
import { attributesOf, watchAttributes } from './span-attributes.ts';
import { logAppend, type WriteSteps } from './write-steps.ts';

/** Codes of errors caused by the server. Other errors are caused by the client and do not mark the span as failed. */
const serverFaults: ReadonlySet<StatusCode> = new Set([
  StatusCode.Unknown,
  StatusCode.DeadlineExceeded,
  StatusCode.Unimplemented,
  StatusCode.Internal,
  StatusCode.Unavailable,
  StatusCode.DataLoss,
]);

type End = (error?: unknown) => void;

/** The span of a call, and within it the same spans as in etcd. */
export class TracedCall {
  readonly #span: TraceSpan;
  readonly #member: Member;
  readonly #steps: WriteSteps;
  readonly #clock: Clock;
  /** Ends the spans within, at the latest with the call. */
  readonly #open = new Set<End>();

  constructor(span: TraceSpan, member: Member, steps: WriteSteps, clock: Clock) {
    this.#span = span;
    this.#member = member;
    this.#steps = steps;
    this.#clock = clock;
  }

  /** Begins the span of an operation, if etcd has one. That of a write of keys also shows its steps. */
  operation({ span: name, entry, keys }: MethodRow, request: unknown): End | undefined {
    if (name === undefined) return undefined;
    const startMs = this.#clock.monotonicMs();
    const { isLeader } = this.#member.leadership;
    const span = this.#span.child(name, startMs, attributesOf[name]?.(request as never));
    if (entry === undefined) return this.#ender(span);
    span.event('Send raft proposal', startMs);
    if (keys) this.#steps.writeBegins();
    return this.#ender(span, (error) => {
      if (keys && error === undefined) this.#tellSteps(span, startMs, isLeader);
      if (keys) this.#steps.writeEnds();
      span.event('Receive raft result', this.#clock.monotonicMs());
    });
  }

  /** Each watcher has a span until it is cancelled or its stream ends. */
  watcher(watcher: WatcherOptions, request: WatchRequest): End {
    return this.#ender(this.#span.child('watch', this.#clock.monotonicMs(), watchAttributes(watcher, request)));
  }

  end(code: StatusCode, message: string): void {
    for (const end of this.#open) end();
    const failure = serverFaults.has(code) ? message : undefined;
    this.#span.end(this.#clock.monotonicMs(), { 'rpc.response.status_code': canonicalName(code) }, failure);
  }

  #ender(span: TraceSpan, before?: End): End {
    const end: End = (error) => {
      if (!this.#open.delete(end)) return;
      before?.(error);
      span.end(this.#clock.monotonicMs(), {}, error === undefined ? undefined : String(error));
    };
    this.#open.add(end);
    return end;
  }

  /** A write is answered while its entry is still being applied, so its index is one above the last applied index. */
  #tellSteps(span: TraceSpan, startMs: number, isLeader: boolean): void {
    const steps = this.#steps.of(this.#member.state.consistentIndex.index + 1);
    const logged = steps.find((step) => step.name === logAppend);
    if (!isLeader) span.child('leader_append', startMs).end(logged?.startMs ?? Math.max(startMs, this.#steps.newsMs));
    for (const step of steps) step.tellTo(span);
    span.child('apply', Math.max(startMs, this.#steps.newsMs)).end(this.#clock.monotonicMs());
  }
}

/** Converts `InvalidArgument` to `INVALID_ARGUMENT`. */
function canonicalName(code: StatusCode): string {
  if (code === StatusCode.Canceled) return 'CANCELLED';
  return (statusCodeNames[code] ?? '').replace(/(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase();
}
