import { ConfChange } from '@quorate/protocol';
import type { RawNode } from '@quorate/raft';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { type Caller, nobody } from '../../state/auth/caller.ts';
import type { AppliedResults } from '../../state/entry/applied-results.ts';
import { portableRequest } from '../../state/entry/portable-request.ts';
import { type LoggedRequests, type RequestKind, wrapRequest } from '../../state/entry/request-envelope.ts';
import { MemberError } from '../../state/member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import { Acceptance, type AcceptanceOptions } from './acceptance.ts';
import type { PrefixQuotas } from './prefix-quotas.ts';
import type { ProposalFence } from './proposal-fence.ts';
import { ProposalQueue } from './proposal-queue.ts';
import type { RequestIds } from './request-ids.ts';
import type { Write, WriteListener } from './write.ts';

export interface WritePathOptions
  extends Pick<MemberOptions, 'clock' | 'requestBytesMax'>,
    Omit<AcceptanceOptions, 'proposeAlarm'> {
  readonly ids: RequestIds;
  readonly prefixQuotas?: Pick<PrefixQuotas, 'admit'>;
  readonly fence: ProposalFence;
  /** Called when a write has been queued and `flush` is needed. */
  readonly onQueued: () => void;
}

/** Sends a request through the log on behalf of a caller; see `WritePath.propose`. */
export type Propose = <K extends RequestKind>(
  kind: K,
  request: LoggedRequests[K],
  raw: Uint8Array,
  caller?: Caller,
  call?: WriteListener<never>['call'],
) => Promise<AppliedResults[K]>;

/**
 * Takes this member's writes into the log: accepts or refuses each one, wraps it in the data of an entry, and proposes
 * it to raft together with the other writes of the same turn. From then on it is one of the `PendingWrites`, which
 * `EntryApplier` answers when the entry is applied.
 */
export class WritePath {
  readonly #options: WritePathOptions;
  readonly #acceptance: Acceptance;
  readonly #queue: ProposalQueue;
  #isStopped = false;
  /** Proposes an alarm on behalf of the member itself. */
  readonly proposeAlarm: AcceptanceOptions['proposeAlarm'] = (request, raw) => this.propose('alarm', request, raw);

  constructor(options: WritePathOptions) {
    this.#options = options;
    this.#acceptance = new Acceptance({ ...options, proposeAlarm: this.proposeAlarm });
    this.#queue = new ProposalQueue(options.fence, (write, code) =>
      options.pending.failed(write, new MemberError(code)),
    );
  }

  /** Number of writes that have not been answered yet. */
  get size(): number {
    return this.#options.pending.size;
  }

  /**
   * Checks a request and queues it. `raw` is the encoded request; its bytes are copied. The listener gets the result, a
   * MemberError (timeout, too large, too many requests, no space, stopped), an AuthError, or the error from applying
   * the request. It may be called before this method returns.
   */
  write<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller: Caller,
    listener: WriteListener<AppliedResults[K]>,
  ): void {
    const unsure = this.#acceptance.permit(kind, request, caller);
    if (unsure === undefined) this.#enter(kind, request, raw, caller, listener);
    else {
      unsure.then(
        () => this.#enter(kind, request, raw, caller, listener),
        (error) => listener.failed(error),
      );
    }
  }

  /** Like `write`, but returns a promise. */
  propose<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller: Caller = nobody,
    call?: WriteListener<never>['call'],
  ): Promise<AppliedResults[K]> {
    return new Promise((applied, failed) => this.write(kind, request, raw, caller, { call, applied, failed }));
  }

  /**
   * Proposes a request that the leader of `term` decided on by itself. Permissions are checked only when it is applied.
   * No other member may propose it: if this one no longer leads in that term, the request fails with `not-leader`.
   * It fails with `not-proposed` if `isOutdated` returns true just before it would go into the log.
   */
  proposeAsLeader<K extends RequestKind>(
    term: number,
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller: Caller = nobody,
    isOutdated = () => false,
  ): Promise<AppliedResults[K]> {
    const call = {
      get cancelled() {
        return isOutdated();
      },
    };
    return new Promise((applied, failed) => this.#enter(kind, request, raw, caller, { call, applied, failed }, term));
  }

  /** Proposes a membership change; resolves with the members after the change. */
  proposeConfChange(change: Omit<ConfChange, 'id'>): Promise<readonly ClusterMember[]> {
    const { ids } = this.#options;
    const number = ids.next();
    const request = ConfChange.create({ ...change, id: ids.idOf(number) });
    const data = ConfChange.encode(request);
    return new Promise((applied, failed) => {
      if (this.#isStopped) failed(new MemberError('stopped'));
      else this.#queued(number, 'confChange', request, nobody, data, 0, { applied, failed }, undefined);
    });
  }

  /** The writes that raft does not have yet. */
  get queued(): readonly Write[] {
    return this.#queue.writes;
  }

  /** Hands the queued writes to raft at the end of a turn. */
  flush(node: RawNode): void {
    this.#queue.flush(node);
  }

  /** Fails all pending writes and refuses new ones. */
  stop(): void {
    this.#isStopped = true;
    this.#options.pending.stop();
  }

  #enter<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller: Caller,
    given: WriteListener<AppliedResults[K]>,
    term?: number,
    knownReads?: number,
  ): void {
    const { ids, requestBytesMax, prefixQuotas } = this.#options;
    let listener = given;
    let reads: number | Promise<number>;
    try {
      if (this.#isStopped) throw new MemberError('stopped');
      reads = knownReads ?? this.#acceptance.readsOf(kind, request, given.account);
      if (typeof reads !== 'number') {
        reads.then(
          (counted) => this.#enter(kind, request, raw, caller, given, term, counted),
          (error) => given.failed(error),
        );
        return;
      }
      // First, so that a write beyond the quota of its prefix raises no alarm.
      listener = prefixQuotas?.admit(kind, request, given) ?? given;
      this.#acceptance.requireRoom(kind, request, raw.length, reads);
    } catch (error) {
      listener.failed(error);
      return;
    }
    const number = ids.next();
    const portable = portableRequest(kind, request, raw);
    const data = wrapRequest(kind, portable, ids.lowOf(number), ids.highOf(number), caller);
    const addedBytes = Math.max(0, portable.length - raw.length);
    if (data.length - addedBytes > requestBytesMax) listener.failed(new MemberError('request-too-large'));
    else this.#queued(number, kind, request, caller, data, reads, listener, term);
  }

  #queued(
    number: number,
    kind: Write['kind'],
    request: Write['request'],
    caller: Caller,
    data: Uint8Array,
    reads: number,
    listener: WriteListener<never>,
    term: number | undefined,
  ): void {
    const { clock, pending, onQueued } = this.#options;
    const startedMs = clock.monotonicMs();
    const write: Write = {
      number,
      kind,
      request,
      caller,
      data,
      reads,
      term,
      startedMs,
      proposedTerm: 0,
      proposedAfterIndex: 0,
      listener,
    };
    pending.add(write);
    this.#queue.add(write);
    onQueued();
  }
}
