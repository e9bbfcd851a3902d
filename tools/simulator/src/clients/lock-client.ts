import { Compare, CompareResult, CompareTarget, DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import { checkNotDenied, leaseLivesMs } from '../checks/lease-check.ts';
import type { Holding } from '../checks/lock-check.ts';
import { Client } from './client.ts';
import { utf8 } from './key-requests.ts';

const key = utf8('lock');
/** Long enough to survive an election. The minimum TTL of a lease depends on the election timeout. */
const ttlSeconds = 4;

/** Takes a lock with a lease, holds it for a while, and then releases it or dies. */
export class LockClient extends Client {
  readonly holdings: Holding[] = [];
  #leases = 0;

  protected async work(): Promise<void> {
    while (!this.isStopping) {
      await this.think();
      const id = (BigInt(this.random.word()) << 16n) | BigInt(++this.#leases);
      const askedMs = this.#nowMs;
      try {
        await this.call('LeaseGrant', { id, ttl: ttlSeconds });
      } catch {
        continue;
      }
      await this.#compete(id, askedMs);
    }
  }

  async #compete(id: bigint, grantedMs: number): Promise<void> {
    let validUntilMs = this.#validUntil(grantedMs);
    while (!this.isStopping && this.#nowMs < validUntilMs - 500) {
      try {
        if (await this.#tryLock(id)) {
          await this.#hold(id, validUntilMs);
          return;
        }
        const askedMs = this.#nowMs;
        if (!(await this.#renew(id, validUntilMs))) return;
        validUntilMs = this.#validUntil(askedMs);
      } catch (error) {
        if ((error as Error).name === 'Violation') throw error;
        // If the outcome of an attempt is unknown, try again. The key shows whether this client has the lock.
      }
      await this.think();
    }
  }

  async #hold(id: bigint, validUntilMs: number): Promise<void> {
    const holding: Holding = { who: this.name, fromMs: this.#nowMs, untilMs: Math.max(this.#nowMs, validUntilMs) };
    this.holdings.push(holding);
    this.tell(() => 'holds the lock');
    for (let at = this.random.below(6); at > 0 && this.#nowMs < holding.untilMs; at--) {
      await this.sleep(ttlSeconds * 200);
      const askedMs = this.#nowMs;
      try {
        if (!(await this.#renew(id, holding.untilMs))) break;
        // If the renewal came too late, the lock may have been lost in between.
        if (askedMs < holding.untilMs) holding.untilMs = this.#validUntil(askedMs);
      } catch (error) {
        if ((error as Error).name === 'Violation') throw error;
        // The client stays sure of the lock only for as long as it already was.
      }
    }
    if (this.random.below(3) === 0) return;
    holding.untilMs = Math.min(holding.untilMs, this.#nowMs);
    this.tell(() => 'gives the lock back');
    const release = { request: { case: 'requestDeleteRange', value: DeleteRangeRequest.create({ key }) } } as const;
    const released = this.random.oneIn(2)
      ? this.call('Txn', { compare: [isOwn(id)], success: [release] })
      : this.call('LeaseRevoke', { id });
    // Otherwise the lock is released when its lease expires.
    await released.catch(() => {});
  }

  /** Takes the lock if it is free. Also returns true if this lease already holds it. */
  async #tryLock(lease: bigint): Promise<boolean> {
    const isFree = Compare.create({ key, target: CompareTarget.Create });
    const put = {
      request: { case: 'requestPut', value: PutRequest.create({ key, value: utf8(this.name), lease }) },
    } as const;
    if ((await this.call('Txn', { compare: [isFree], success: [put] })).succeeded) return true;
    return (await this.call('Range', { key })).kvs[0]?.lease === lease;
  }

  /** Renews the lease. Returns false if it no longer exists, which must not happen before `validUntilMs`. */
  async #renew(id: bigint, validUntilMs: number): Promise<boolean> {
    const isRenewed = (await this.call('LeaseKeepAlive', { id })).ttl > 0;
    if (!isRenewed) checkNotDenied(id, validUntilMs, this.#nowMs);
    return isRenewed;
  }

  #validUntil(askedMs: number): number {
    return askedMs + leaseLivesMs(ttlSeconds, 1 + this.cluster.settings.driftMax);
  }

  get #nowMs(): number {
    return this.cluster.clock.monotonicMs();
  }
}

function isOwn(lease: bigint): Compare {
  return {
    result: CompareResult.Equal,
    target: CompareTarget.Lease,
    key,
    targetUnion: { case: 'lease', value: lease },
    rangeEnd: new Uint8Array(0),
  };
}
