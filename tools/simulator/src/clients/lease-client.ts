import { Client } from './client.ts';
import { utf8 } from './key-requests.ts';

/**
 * How long to wait for a renewal before asking another member, in milliseconds. Waiting longer could cost the client
 * its lease.
 */
const renewalMsMax = 800;

/** Repeatedly takes a lease, puts a key under it, keeps it alive for a while, and then revokes it or lets it expire. */
export class LeaseClient extends Client {
  protected async work(): Promise<void> {
    while (!this.isStopping) {
      await this.think();
      await this.#hold().catch(() => {});
    }
  }

  async #hold(): Promise<void> {
    const { random } = this;
    const { id, ttl } = await this.call('LeaseGrant', {
      ttl: 1 + random.below(this.cluster.settings.leaseTtlSecondsMax),
    });
    const put = { key: utf8(`lease/${this.name}/${random.below(8)}`), value: utf8(`${id}`), lease: id };
    if (!random.oneIn(4)) await this.call('Put', put);
    for (let left = random.oneIn(3) ? 0 : random.below(8); left > 0 && !this.isStopping; left--) {
      // Sometimes renews at once, because the leader may apply the grant later than the member that answered it.
      if (!random.oneIn(4)) await this.sleep(Math.min(ttl, 5) * (100 + random.below(random.oneIn(4) ? 1000 : 400)));
      if (random.oneIn(4)) await this.call('LeaseTimeToLive', { id, keys: true }).catch(() => {});
      const renewed = await this.call('LeaseKeepAlive', { id }, renewalMsMax).catch(() => undefined);
      if (renewed?.ttl === 0) return;
    }
    if (!random.oneIn(3)) return this.sleep(random.below(2_000));
    await this.call('LeaseRevoke', { id });
    // Like a client that waited for a lock longer than its lease lived.
    if (random.oneIn(2)) await this.call('Put', { ...put, value: utf8(`${id}, too late`) });
  }
}
