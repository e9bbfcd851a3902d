import { Database } from '@quorate/bbolt';
import { PutRequest, type RequestOp } from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { ApiClient } from './api-client.ts';
import type { Observed } from './observed.ts';
import { keysOf, latin1 } from './random-requests.ts';

/** More than may be under way, so that the last ones wait if the disk hangs. */
const forcedCommits = Database.commitsInFlightMax + 5;

/** The keys of its large deletions. */
const swept = keysOf('swept/', 'swept0');

/** Makes the calls that `Steering` aims at a member. They are checked like any others. */
export class AimedClient extends ApiClient {
  #underWay = 0;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string) {
    super(cluster, observed, name, 'writer');
  }

  protected override async work(): Promise<void> {
    this.cluster.onEvent.push((machine, event) => this.#happened(machine, event));
    while (!this.isStopping || this.#underWay > 0) await this.sleep(500);
  }

  #happened(machine: SimulatedMember, event: string): void {
    const { random } = this;
    if (event === 'writes') this.#repeat(4 + random.below(16), 4, () => this.#write(machine));
    else if (event === 'overwrites') this.#begin(() => this.#at(machine).call('Txn', this.requests.load(100)));
    else if (event === 'compact-all') this.#repeat(2, 30, () => this.#compactAll(machine));
    else if (event === 'forwarded-writes') this.#repeat(4, 10, () => this.#write(this.#besides(machine)));
    else if (event === 'large-deletions') this.#repeat(2, 100, () => this.#deleteMany(machine));
    else if (event === 'forced-commits') this.#repeat(forcedCommits, 4, () => this.#forceCommit(machine));
    else if (event === 'database-copies') this.#repeat(2, 200, () => this.#at(machine).call('Snapshot', {}));
    else if (event === 'member-changes') this.#begin(() => this.#changeMembers(machine));
    else if (event === 'lease-calls') {
      this.#begin(() => this.#at(machine).call('LeaseGrant', { ttl: 1 }));
      this.#repeat(5, 30, () => this.#askAboutExpired(machine));
    }
  }

  #write(machine: SimulatedMember): Promise<unknown> {
    return this.#at(machine).act(this.requests.pick(['put', 'put', 'put', 'put', 'txn', 'deletion', 'grant'] as const));
  }

  #compactAll(machine: SimulatedMember): Promise<unknown> {
    return this.#at(machine).call('Compact', { revision: this.cluster.model.latest.revision });
  }

  /** With a range, in a txn, or by revoking their lease. */
  async #deleteMany(machine: SimulatedMember): Promise<unknown> {
    const { random } = this;
    const lease = random.oneIn(3) ? (await this.#at(machine).call('LeaseGrant', { ttl: 2 })).id : 0n;
    const putOf = (key: string): RequestOp => ({
      request: { case: 'requestPut', value: PutRequest.create({ key: latin1(key), lease }) },
    });
    const success = Array.from({ length: 12 + random.below(30) }, (_, at) => putOf(`swept/${at}`));
    await this.#at(machine).call('Txn', { success });
    await this.sleep(random.below(100));
    const deletion = { ...swept, prevKv: random.oneIn(2) };
    if (lease !== 0n) return this.#at(machine).call('LeaseRevoke', { id: lease });
    if (random.oneIn(2)) return this.#at(machine).call('DeleteRange', deletion);
    const operations = [{ request: { case: 'requestDeleteRange', value: deletion } } as const, putOf('swept')];
    return this.#at(machine).call('Txn', { success: operations });
  }

  /** Mostly as the member does before it records a snapshot, which costs least. */
  #forceCommit(machine: SimulatedMember): Promise<unknown> {
    if (this.random.oneIn(8)) return this.#at(machine).call(this.requests.pick(['Hash', 'HashKV'] as const), {});
    // Nobody waits for it: it may never end.
    machine.call(({ state }) => (state.isReplacing ? undefined : state.flush())).catch(() => {});
    return Promise.resolve();
  }

  /** A follower forwards each change as soon as it has applied the one before. */
  async #changeMembers(leader: SimulatedMember): Promise<void> {
    const follower = this.#besides(leader);
    for (let left = 3; left > 0 && !this.isStopping && !follower.isLeaving; left--) {
      await this.#at(follower).call('MemberUpdate', { id: follower.id, peerUrls: [follower.url] });
    }
  }

  async #askAboutExpired(machine: SimulatedMember): Promise<unknown> {
    const { model, running } = this.cluster;
    const expired = [...model.latest.leases.keys()].filter((id) => machine.member?.state.lessor.isExpired(id));
    if (expired.length === 0 || running.length === 0) return;
    this.#at(this.random.oneIn(2) ? machine : this.requests.pick(running));
    return this.call(this.random.oneIn(5) ? 'LeaseTimeToLive' : 'LeaseKeepAlive', { id: this.requests.pick(expired) });
  }

  /** Another member, if one runs. */
  #besides(machine: SimulatedMember): SimulatedMember {
    const others = this.cluster.running.filter((each) => each !== machine);
    return others.length > 0 ? this.requests.pick(others) : machine;
  }

  #at(machine: SimulatedMember): this {
    this.changeEndpoint(machine);
    return this;
  }

  /** Begins an action several times, without waiting for the earlier ones. */
  #repeat(times: number, pauseMsMax: number, action: () => Promise<unknown>): void {
    this.#begin(async () => {
      for (let left = times; left > 0 && !this.isStopping; left--) {
        this.#begin(action);
        await this.sleep(this.random.below(pauseMsMax));
      }
    });
  }

  /** Whatever is wrong with the outcome of a call has been reported by the time it fails. */
  #begin(action: () => Promise<unknown>): void {
    this.#underWay++;
    action()
      .catch((error) => error instanceof TypeError && this.cluster.violations.addError('a client works', error))
      .finally(() => this.#underWay--);
  }
}
