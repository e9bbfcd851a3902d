import { Database } from '@quorate/bbolt';
import { LeaseRecord } from '@quorate/protocol';
import type { SeededRandom } from '@quorate/simulated-ports';
import { BackedUpMember } from './backed-up-member.ts';
import type { ClusterModel, Request } from './cluster-model.ts';
import type { World } from './world.ts';

/** How many names the churn uses of each kind. They are used again and again, so the database stays small. */
const names = { objects: 12, leases: 5, eventsOfLease: 3, users: 3 };

/** Members that apply the same log, and the requests of a small Kubernetes cluster. */
export class BackedUpCluster {
  readonly model: ClusterModel;
  readonly members: readonly BackedUpMember[];
  readonly #world: World;
  readonly #random: SeededRandom;
  /** Kubernetes compacts up to the revision that it saw a period ago. */
  #seenRevision = 0;

  private constructor(world: World, model: ClusterModel, members: readonly BackedUpMember[]) {
    this.model = model;
    this.members = members;
    this.#world = world;
    this.#random = world.random.fork(`churn of ${model.name}`);
  }

  /** Starts a member on each database. Undefined stands for an empty one. */
  static async start(world: World, model: ClusterModel, databases: readonly (Database | undefined)[]) {
    const members: BackedUpMember[] = [];
    for (const [at, database = Database.inMemory()] of databases.entries()) {
      members.push(await BackedUpMember.open(world, model, `${model.name}.m${at + 1}`, database));
    }
    const cluster: BackedUpCluster = new BackedUpCluster(world, model, members);
    cluster.heal();
    return cluster;
  }

  get running(): BackedUpMember[] {
    return this.members.filter(({ process }) => process !== undefined && !process.isStopping);
  }

  get leader(): BackedUpMember | undefined {
    return this.running.find(({ process }) => process?.isLeader);
  }

  /** Starts the members that are down, and elects a leader if there is none. */
  heal(): void {
    const down = this.members.filter(({ process }) => process === undefined);
    for (const member of down) member.start(this.#random.oneIn(2));
    if (this.leader === undefined) this.elect();
    for (const _ of down) this.#propose({ kind: 'publish' });
  }

  elect(): void {
    const { running } = this;
    for (const { process } of running) if (process !== undefined) process.isLeader = false;
    if (running.length === 0) return;
    const { name, process } = this.#world.pick(running, this.#random);
    if (process !== undefined) [process.isLeader, process.electedMs] = [true, this.#world.nowMs];
    this.#world.trace.tell(name, () => 'leads');
    this.#propose({ kind: 'nothing' });
  }

  kill(): void {
    for (const member of this.members) member.kill();
  }

  compact(): void {
    const { revision, compactRevision } = this.model.last;
    const to = this.#random.oneIn(10) ? revision : this.#seenRevision;
    if (to > compactRevision) this.#propose({ kind: 'compact', revision: to });
    this.#seenRevision = revision;
  }

  /** Makes one request. */
  churn(): void {
    const random = this.#random;
    const [draw, value] = [random.below(100), `${random.word()}`];
    const lease = BigInt(1 + random.below(names.leases));
    const key = `pods/${random.below(names.objects)}`;
    if (draw < 40) this.#propose({ kind: 'put', key, value, lease: 0n });
    else if (draw < 48) this.#propose({ kind: 'delete', key });
    else if (draw < 60) {
      const [bucket, name] = [random.oneIn(2) ? 'authUsers' : 'authRoles', `u${random.below(names.users)}`] as const;
      this.#propose({ kind: 'access', bucket, name, ...(random.oneIn(3) ? {} : { value }) });
    } else if (!this.model.hasLease(lease)) {
      const record = LeaseRecord.encode(LeaseRecord.create({ id: lease, ttl: 100 + random.below(1e6) }));
      this.#propose({ kind: 'grant', lease, record });
    } else if (draw < 72) this.#propose({ kind: 'revoke', lease });
    else this.#propose({ kind: 'put', key: `events/${lease}/${random.below(names.eventsOfLease)}`, value, lease });
  }

  #propose(request: Request): void {
    const { model } = this;
    if (this.leader === undefined) return;
    model.append(request, this.#world.nowMs);
    this.#world.trace.tell(model.name, () => `applies ${model.last.revision}-${model.lastIndex}: ${request.kind}`);
    for (const member of this.running) member.catchUp();
  }
}
