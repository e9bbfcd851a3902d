import { LeaseKeepAliveRequest, services } from '@quorate/protocol';
import { checkNotDenied, checkNotExpiredEarly, type LeaseRecord, leaseLivesMs } from '../checks/lease-check.ts';
import { ProxyClient } from './proxy-client.ts';

const { LeaseGrant, LeaseRevoke, LeaseKeepAlive } = services['etcdserverpb.Lease'];
const { Put } = services['etcdserverpb.KV'];

/** How long it waits for a renewal before it tries again, in milliseconds. */
const renewalMsMax = 800;

/** Takes a lease, puts a key under it, keeps it alive for a while, and then revokes it or lets it expire. */
export class ProxyLeaseClient extends ProxyClient {
  readonly #leases: LeaseRecord[] = [];

  /** To be called once its leases have ended. */
  checkLeases(): void {
    for (const lease of this.#leases) checkNotExpiredEarly(this.cluster.history, lease, this.#rateMax);
  }

  protected async work(): Promise<void> {
    while (!this.isStopping) {
      await this.think();
      const askedMs = this.nowMs;
      const granted = await this.call(LeaseGrant, { ttl: 1 + this.random.below(8) });
      if (!granted) continue;
      const { id, ttl: ttlSeconds } = granted;
      const key = this.keyOf(`lease/${this.name}/${this.#leases.length}`);
      const lease = { id, key, ttlSeconds, renewedMs: [askedMs], revokedMs: undefined, putRevision: undefined };
      this.#leases.push(lease);
      if (this.run.leaseKeys.push(key) > 4) this.run.leaseKeys.shift();
      await this.call(Put, { key: this.toProxy(key), value: Buffer.from(this.name), lease: id });
      await this.#keep(lease);
    }
  }

  get #rateMax(): number {
    return 1 + this.cluster.settings.driftMax;
  }

  async #keep(lease: LeaseRecord): Promise<void> {
    for (let left = this.random.below(5); left > 0 && !this.isStopping; left--) {
      await this.sleep(this.random.below(lease.ttlSeconds * 300));
      const askedMs = this.nowMs;
      const ttl = await this.#renew(lease.id);
      this.tell(() => `renews ${lease.key}: ${ttl}`);
      if (ttl === 0) {
        const livesMs = leaseLivesMs(lease.ttlSeconds, this.#rateMax);
        return checkNotDenied(lease.id, Math.max(...lease.renewedMs) + livesMs, this.nowMs);
      }
      if (ttl !== undefined) lease.renewedMs.push(askedMs);
    }
    if (this.random.oneIn(2)) return;
    lease.revokedMs = this.nowMs;
    const revoked = await this.call(LeaseRevoke, { id: lease.id });
    if (revoked) this.observed.told(revoked.header?.revision ?? 0);
  }

  async #renew(id: bigint): Promise<number | undefined> {
    const { promise, resolve } = Promise.withResolvers<number | undefined>();
    const fail = () => resolve(undefined);
    const stream = await this.stream(LeaseKeepAlive, ({ ttl }) => resolve(ttl), fail);
    stream?.write(LeaseKeepAliveRequest.encode({ id }));
    void this.sleep(renewalMsMax).then(fail);
    return await promise.finally(() => stream?.cancel());
  }
}
