import { formatGoDuration } from '@quorate/go-text';
import type { Timer } from '@quorate/ports';
import { MemberError } from '../../state/member-error.ts';
import type { MemberOptions } from '../member-options.ts';

/** Time until a read index is requested again, because a leader change may have lost the first request. */
const retryIntervalMs = 500;

interface Batch {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
  /** For callers that only need the leader to be confirmed. */
  leadership: PromiseWithResolvers<void> | undefined;
}

function batch(): Batch {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Avoids an unhandled rejection if the batch fails after its last reader has left.
  promise.catch(() => {});
  return { promise, resolve, reject, leadership: undefined };
}

/** Requests a read index from raft, which confirms the leader and returns its commit index. */
export interface ReadIndexSource {
  /** Returns a context that is unique in the cluster, so that a late response to another request never matches. */
  nextContext(): bigint;
  requestReadIndex(context: bigint): void;
  /** Schedules `flush` for the end of the turn, when all of its reads have been gathered. */
  scheduleFlush(): void;
}

export interface LinearizableReadsOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'measures'> {
  readonly source: ReadIndexSource;
  readonly timeoutMs: number;
}

/**
 * Batches linearizable reads (thesis section 6.4). Reads that arrive while a read index request is pending share the
 * next one. A read may run once raft has confirmed the leader and everything up to the returned index is applied here.
 */
export class LinearizableReads {
  readonly #options: LinearizableReadsOptions;
  #gathering: Batch | undefined;
  #asked: { readonly batch: Batch; readonly contexts: Set<bigint>; readonly startedMs: number } | undefined;
  #retry: Timer | undefined;
  // Ordered by index, because answers arrive in order and the commit index never decreases.
  #confirmed: { readonly batch: Batch; readonly index: number; readonly confirmedMs: number }[] = [];
  /** Fails reads that have waited too long for their index to be applied. */
  #expiry: Timer | undefined;
  #appliedIndex = 0;
  #isStopped = false;

  constructor(options: LinearizableReadsOptions) {
    this.#options = options;
  }

  /** Resolves when this member's state includes everything that was committed before this call. */
  barrier(): Promise<void> {
    return this.#gather().promise;
  }

  /**
   * Resolves when a quorum has confirmed the leader after this call. Unlike `barrier`, it does not wait for entries to
   * be applied.
   */
  leadership(): Promise<void> {
    const gathering = this.#gather();
    if (!gathering.leadership) {
      gathering.leadership = Promise.withResolvers();
      gathering.leadership.promise.catch(() => {});
      gathering.promise.then(gathering.leadership.resolve, gathering.leadership.reject);
    }
    return gathering.leadership.promise;
  }

  /** Like `barrier`, for a read index that the caller has had confirmed in another way. */
  upTo(index: number): Promise<void> {
    const reads = batch();
    if (this.#isStopped) reads.reject(new MemberError('stopped'));
    else this.#awaitIndex(reads, index);
    return reads.promise;
  }

  #gather(): Batch {
    if (this.#gathering) return this.#gathering;
    const gathering = batch();
    if (this.#isStopped) {
      gathering.reject(new MemberError('stopped'));
      return gathering;
    }
    this.#gathering = gathering;
    if (!this.#asked) this.#options.source.scheduleFlush();
    return gathering;
  }

  /** Requests a read index for the gathered reads, unless a request is already pending. */
  flush(): void {
    if (!this.#gathering || this.#asked) return;
    this.#asked = { batch: this.#gathering, contexts: new Set(), startedMs: this.#options.clock.monotonicMs() };
    this.#gathering = undefined;
    this.#ask();
  }

  /** Whether a response with this context is expected. */
  awaits(context: bigint): boolean {
    return this.#asked?.contexts.has(context) ?? false;
  }

  /** Handles raft's response to a read index request. Unexpected answers are ignored. */
  confirm(context: bigint, index: number): void {
    if (!this.#asked?.contexts.has(context)) {
      this.#options.measures.slowReadIndexes++;
      return;
    }
    const { batch } = this.#asked;
    this.#endQuestion();
    batch.leadership?.resolve();
    this.#awaitIndex(batch, index);
  }

  #awaitIndex(batch: Batch, index: number): void {
    if (index <= this.#appliedIndex) batch.resolve();
    else this.#confirmed.push({ batch, index, confirmedMs: this.#options.clock.monotonicMs() });
    if (this.#confirmed.length > 0)
      this.#expiry ??= this.#options.clock.setTimer(this.#options.timeoutMs, () => this.#expire());
  }

  /** Called when the state machine has applied everything up to this index. */
  applied(index: number): void {
    this.#appliedIndex = index;
    while (this.#confirmed[0] && this.#confirmed[0].index <= index) this.#confirmed.shift()?.batch.resolve();
  }

  /** Repeats the pending request at once, because the leader change may have lost it. */
  leaderChanged(): void {
    if (!this.#asked) return;
    this.#options.measures.readIndexesFailed++;
    this.#retry?.cancel();
    this.#ask();
  }

  /** Fails all reads that are waiting or were just gathered. */
  stop(): void {
    this.#isStopped = true;
    this.#retry?.cancel();
    this.#expiry?.cancel();
    const error = new MemberError('stopped');
    for (const { batch } of [...this.#confirmed, ...(this.#asked ? [this.#asked] : [])]) batch.reject(error);
    this.#gathering?.reject(error);
    this.#confirmed = [];
    this.#asked = undefined;
    this.#gathering = undefined;
  }

  /** Fails reads whose index was not applied in time, for example because the database's disk is slow. */
  #expire(): void {
    const beforeMs = this.#options.clock.monotonicMs() - this.#options.timeoutMs;
    while (this.#confirmed[0] && this.#confirmed[0].confirmedMs <= beforeMs) {
      this.#confirmed.shift()?.batch.reject(new MemberError('timeout-applied-index'));
    }
    const [oldest] = this.#confirmed;
    this.#expiry = oldest && this.#options.clock.setTimer(oldest.confirmedMs - beforeMs, () => this.#expire());
  }

  #ask(): void {
    if (!this.#asked) return;
    const { clock, source } = this.#options;
    const context = source.nextContext();
    this.#asked.contexts.add(context);
    this.#retry = clock.setTimer(retryIntervalMs, () => this.#askAgain(context));
    source.requestReadIndex(context);
  }

  #askAgain(context: bigint): void {
    if (!this.#asked) return;
    const { clock, logger, measures, timeoutMs } = this.#options;
    if (clock.monotonicMs() - this.#asked.startedMs < timeoutMs) {
      logger.warn('waiting for ReadIndex response took too long, retrying', {
        'sent-request-id': context,
        'retry-timeout': formatGoDuration(retryIntervalMs),
      });
      this.#ask();
      return;
    }
    logger.warn('timed out waiting for read index response (local node might have slow network)', {
      timeout: formatGoDuration(timeoutMs),
    });
    measures.slowReadIndexes++;
    const { batch } = this.#asked;
    this.#endQuestion();
    batch.reject(new MemberError('timeout'));
  }

  #endQuestion(): void {
    this.#retry?.cancel();
    this.#asked = undefined;
    if (this.#gathering) this.#options.source.scheduleFlush();
  }
}

/** Encodes the context of a read index request. */
export function contextBytes(context: bigint): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, context);
  return bytes;
}

/** Decodes what `contextBytes` writes. Returns 0, which is never used as a context, for anything else. */
export function contextOf(bytes: Uint8Array): bigint {
  return bytes.length === 8 ? new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0) : 0n;
}
