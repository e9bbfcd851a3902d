import { formatGoDuration } from '@quorate/go-text';
import type { Logger } from '@quorate/ports';
import type { MemberMeasures } from '../member-measures.ts';

/** A slow request, described as in etcd's log. */
export interface SlowApply {
  /** `read-only range `, `read-only txn `, or empty for requests that went through the log. */
  readonly prefix: string;
  readonly request: string;
  /** Size and counts of the response; empty if there is none. */
  readonly response: string;
  readonly error?: unknown;
}

/** Counts and logs requests that took longer than `--warning-apply-duration`. */
export class SlowApplies {
  /** In milliseconds. Callers compare with it first, so that fast requests are never formatted for the log. */
  readonly limitMs: number;
  readonly #logger: Logger;
  readonly #measures: MemberMeasures;

  constructor(limitMs: number, logger: Logger, measures: MemberMeasures) {
    this.limitMs = limitMs;
    this.#logger = logger;
    this.#measures = measures;
  }

  report(tookMs: number, { prefix, request, response, error }: SlowApply): void {
    this.#measures.slowApplies++;
    this.#logger.warn('apply request took too long', {
      took: formatGoDuration(tookMs),
      'expected-duration': formatGoDuration(this.limitMs),
      prefix,
      request,
      response,
      ...(error === undefined ? {} : { error }),
    });
  }
}
