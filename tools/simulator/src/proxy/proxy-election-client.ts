import type { UpstreamCall } from '@quorate/grpc-server/client';
import { type LeaderResponse, services } from '@quorate/protocol';
import { Violation } from '../checks/violation.ts';
import { ProxyClient } from './proxy-client.ts';

const { LeaseGrant, LeaseRevoke } = services['etcdserverpb.Lease'];
const { Campaign, Proclaim, Observe } = services['v3electionpb.Election'];
const name = Buffer.from('election');

/** Observes an election of the members' service, and campaigns in it. */
export class ProxyElectionClient extends ProxyClient {
  #observing: UpstreamCall | undefined;

  protected async work(): Promise<void> {
    while (!this.isStopping) {
      await this.sleep(this.random.below(2_000));
      if (!this.#observing || this.random.oneIn(2)) await this.#observe();
      const lease = (await this.call(LeaseGrant, { ttl: 8 }))?.id;
      if (lease === undefined) continue;
      await this.#campaign(lease);
      await this.call(LeaseRevoke, { id: lease });
    }
    this.#observing?.cancel();
  }

  async #campaign(lease: bigint): Promise<void> {
    const leader = (await this.call(Campaign, { name, lease, value: Buffer.from(this.name) }))?.leader;
    if (!leader) return;
    const ahead = this.#firstAt(this.cluster.history.lastRevision);
    if (ahead && ahead.createRevision < leader.rev) {
      throw new Violation('one leader of an election', `${this.name} is elected while ${ahead.key} is ahead`);
    }
    await this.sleep(this.random.below(2_000));
    await this.call(Proclaim, { leader, value: Buffer.from(`${this.name} leads`) });
  }

  async #observe(): Promise<void> {
    this.#observing?.cancel();
    let lastRevision = 0;
    const observed = ({ kv, header }: LeaderResponse) => {
      const [key, revision] = [this.fromProxy(kv?.key), kv?.modRevision ?? 0];
      const first = this.#firstAt(header?.revision ?? 0);
      if (first?.key !== key || first.modRevision !== revision || revision === lastRevision) {
        throw new Violation(
          'an observer sees the leader',
          `${this.name} sees ${key} of ${revision}, not ${first?.key}`,
        );
      }
      lastRevision = revision;
    };
    this.#observing = await this.stream(Observe, observed, (reason) => {
      this.#observing = undefined;
      if (reason.includes('compacted')) this.cluster.violations.add('an observer goes on', `${this.name}: ${reason}`);
    });
    this.#observing?.write(Observe.request.encode({ name }), true);
  }

  #firstAt(revision: number) {
    const { history } = this.cluster;
    const keys = history.keys().filter((key) => key.startsWith(this.keyOf('election/')));
    const candidates = keys.flatMap((key) => history.keyAt(key, revision) ?? []);
    return candidates.sort((a, b) => a.createRevision - b.createRevision)[0];
  }
}
