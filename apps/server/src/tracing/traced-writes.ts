import type { Responder } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import type { SpanAttributes, TraceSpan } from '@quorate/tracing';
import type { TracedCall } from './traced-calls.ts';
import { logAppend, type WriteSteps } from './write-steps.ts';

/** Follows traced writes through the log, and records how long each step took. */
export class TracedWrites {
  readonly #member: Member;
  readonly #steps: WriteSteps;
  readonly #clock: Clock;

  constructor(member: Member, steps: WriteSteps, clock: Clock) {
    this.#member = member;
    this.#steps = steps;
    this.#clock = clock;
  }

  /**
   * Wraps the responder of a key request to end the request's span. `isRead`: the request does not go through the log.
   */
  follow(call: TracedCall, name: string, attributes: SpanAttributes, responder: Responder, isRead = false): Responder {
    const startMs = this.#clock.monotonicMs();
    const { isLeader } = this.#member.leadership;
    const span = call.span.child(name, startMs, attributes);
    if (isRead) return this.#read(call, span, responder);
    span.event('Send raft proposal', startMs);
    this.#steps.writeBegins();
    const end = (error?: unknown) => {
      this.#steps.writeEnds();
      const nowMs = this.#clock.monotonicMs();
      span.event('Receive raft result', nowMs);
      span.end(nowMs, {}, error === undefined ? undefined : String(error));
      call.end(error);
    };
    return {
      respond: (message) => {
        this.#tellSteps(span, startMs, isLeader);
        responder.respond(message);
        end();
      },
      fail: (error) => {
        responder.fail(error);
        end(error);
      },
    };
  }

  #read(call: TracedCall, span: TraceSpan, responder: Responder): Responder {
    return {
      respond: (message) => {
        span.end(this.#clock.monotonicMs());
        responder.respond(message);
        call.end();
      },
      ...(responder.stream && {
        stream: (message) => {
          span.end(this.#clock.monotonicMs());
          responder.stream?.(message);
          call.end();
        },
      }),
      fail: (error) => {
        span.end(this.#clock.monotonicMs(), {}, String(error));
        responder.fail(error);
        call.end(error);
      },
    };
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
