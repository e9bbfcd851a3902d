import { adviceOf } from '@quorate/diagnosis/conditions';
import { keyText } from '@quorate/go-text';
import type { Store } from '@quorate/mvcc-store';
import { recordOverheadBytes } from '@quorate/mvcc-store/structures';
import type { Logger } from '@quorate/ports';
import type { PrefixQuotaUsage, PutRequest, RequestOp, TxnRequest } from '@quorate/protocol';
import { startsWith } from '@quorate/protocol/conventions';
import type { RequestKind } from '../../state/entry/request-envelope.ts';
import { MemberError } from '../../state/member-error.ts';
import type { PrefixQuota } from '../../state/state-options.ts';
import type { WriteListener } from './write.ts';

/** From this share of a quota on, the member warns. */
const warningShare = 0.8;

/** What a version adds to key and value at most: tags, lengths, revisions and lease, and its place in a page. */
const versionOverheadBytes = recordOverheadBytes + 50;

type MeteredStore = Pick<Store, 'meteredBytes' | 'latestBytesOf'>;

interface WatchedQuota extends PrefixQuota {
  /** What the writes that are on their way through the log may add. */
  reservedBytes: number;
  refusals: number;
  /** What the prefix took at the last refusal, and the number of refusals when it next took less. */
  refusedAtBytes: number;
  relievedRefusals: number;
  /** What the log has said since the prefix was last below the warning share. */
  isWarned: boolean;
  isRefusalLogged: boolean;
}

/**
 * Enforces `--quota-prefix`. Only the member that receives a write checks it, so members may have different quotas and
 * still apply the same log.
 */
export class PrefixQuotas {
  readonly #quotas: readonly WatchedQuota[];
  readonly #store: MeteredStore;
  readonly #logger: Logger;

  /** The store meters the prefixes of `quotas`, in the same order. */
  constructor(quotas: readonly PrefixQuota[], store: MeteredStore, logger: Logger) {
    const unused = { reservedBytes: 0, refusals: 0, refusedAtBytes: 0, relievedRefusals: 0 };
    this.#quotas = quotas.map((quota) => ({ ...quota, ...unused, isWarned: false, isRefusalLogged: false }));
    this.#store = store;
    this.#logger = logger;
  }

  /** How full each prefix is, and how many writes it has refused. */
  list(): (PrefixQuotaUsage & { readonly refusals: number })[] {
    return this.#quotas.map(({ prefix, limitBytes, refusals }, at) => {
      return { prefix, limitBytes, refusals, usedBytes: this.#usedBytes(at) };
    });
  }

  /** How many writes the quota at this place in the list has refused since its prefix last got more room. */
  standingRefusals(at: number): number {
    const quota = this.#quotas[at] as WatchedQuota;
    this.#noteRelief(at);
    return quota.refusals - quota.relievedRefusals;
  }

  /**
   * Reserves room for a write. Returns the listener to use in place of the given one, which gives the room back.
   *
   * @throws MemberError `prefix-quota-exceeded`
   */
  admit<Result>(kind: RequestKind, request: unknown, listener: WriteListener<Result>): WriteListener<Result> {
    if (this.#quotas.length === 0 || (kind !== 'put' && kind !== 'txn')) return listener;
    let costs: number[] | undefined;
    for (let at = 0; at < this.#quotas.length; at++) {
      const { prefix, limitBytes, reservedBytes } = this.#quotas[at] as WatchedQuota;
      const cost =
        kind === 'put' ? this.#putCost(prefix, request as PutRequest) : this.#txnCost(prefix, request as TxnRequest);
      if (cost === 0) continue;
      this.#noteRelief(at);
      if (this.#usedBytes(at) + reservedBytes + cost > limitBytes) throw this.#refuse(at);
      costs ??= this.#quotas.map(() => 0);
      costs[at] = cost;
    }
    return costs === undefined ? listener : this.#reserve(costs, listener);
  }

  /** Logs each prefix that has passed the warning share, once until it is below that again. */
  warn(): void {
    for (let at = 0; at < this.#quotas.length; at++) {
      const quota = this.#quotas[at] as WatchedQuota;
      this.#noteRelief(at);
      const isHigh = this.#usedBytes(at) >= quota.limitBytes * warningShare;
      if (isHigh && !quota.isWarned) this.#log('a prefix is near its quota', at);
      if (!isHigh && quota.isWarned) quota.isRefusalLogged = false;
      quota.isWarned = isHigh;
    }
  }

  #reserve<Result>(costs: readonly number[], listener: WriteListener<Result>): WriteListener<Result> {
    this.#addReserved(costs, 1);
    return {
      account: listener.account,
      call: listener.call,
      applied: (result) => {
        this.#addReserved(costs, -1);
        this.warn();
        listener.applied(result);
      },
      failed: (error) => {
        this.#addReserved(costs, -1);
        listener.failed(error);
      },
    };
  }

  #addReserved(costs: readonly number[], sign: 1 | -1): void {
    for (let at = 0; at < costs.length; at++) {
      (this.#quotas[at] as WatchedQuota).reservedBytes += sign * (costs[at] as number);
    }
  }

  #refuse(at: number): MemberError {
    const quota = this.#quotas[at] as WatchedQuota;
    quota.refusals++;
    quota.refusedAtBytes = this.#usedBytes(at);
    if (!quota.isRefusalLogged) this.#log('refused a write beyond the quota of a prefix', at);
    quota.isRefusalLogged = true;
    const detail = `${keyText(quota.prefix)} may take ${quota.limitBytes} bytes with its history (--quota-prefix)`;
    return new MemberError('prefix-quota-exceeded', { detail });
  }

  #noteRelief(at: number): void {
    const quota = this.#quotas[at] as WatchedQuota;
    if (this.#usedBytes(at) < quota.refusedAtBytes) quota.relievedRefusals = quota.refusals;
  }

  #log(message: string, at: number): void {
    const { prefix, limitBytes } = this.#quotas[at] as WatchedQuota;
    this.#logger.warn(message, {
      prefix: keyText(prefix),
      'used-bytes': this.#usedBytes(at),
      'quota-bytes': limitBytes,
      'what-to-do': adviceOf('prefix-full/filled'),
    });
  }

  #usedBytes(at: number): number {
    return this.#store.meteredBytes[at] ?? 0;
  }

  #putCost(prefix: Uint8Array, { key, value, ignoreValue }: PutRequest): number {
    if (!startsWith(key, 0, key.length, prefix)) return 0;
    // The new version gets a copy of the value that the request leaves out.
    const keptBytes = ignoreValue ? this.#store.latestBytesOf(key) : 0;
    return versionOverheadBytes + Math.max(keptBytes, key.length + value.length);
  }

  /** Which branch runs is not known before the txn is applied, so the larger one counts. */
  #txnCost(prefix: Uint8Array, { success, failure }: TxnRequest): number {
    return Math.max(this.#branchCost(prefix, success), this.#branchCost(prefix, failure));
  }

  #branchCost(prefix: Uint8Array, operations: readonly RequestOp[]): number {
    let cost = 0;
    for (const { request } of operations) {
      if (request?.case === 'requestPut') cost += this.#putCost(prefix, request.value);
      else if (request?.case === 'requestTxn') cost += this.#txnCost(prefix, request.value);
    }
    return cost;
  }
}
