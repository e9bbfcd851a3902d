import { Database } from '@quorate/bbolt';
import type { SeededRandom } from '@quorate/ports/simulated';
import { LeaseRecord } from '@quorate/protocol';
import { BackedUpMember } from './backed-up-member.ts';
import type { ClusterModel, Request } from './cluster-model.ts';
import type { World } from './world.ts';

/** How many names the churn uses of each kind. They are used again and again, so the database stays small. */
const names = { objects: 12, leases: 5, eventsOfLease: 3, users: 3 };

/** Members that apply the same log, and the requests of a small Kubernetes cluster. */
export class BackedUpCluster {
  readonly model: ClusterModel;
  readonly members: BackedUpMember[];
  readonly #world: World;
  readonly #random: SeededRandom;
  /** Kubernetes compacts up to the revision that it saw a period ago. */
  #seenRevision = 0;

  private constructor(world: World, model: ClusterModel, members: BackedUpMember[]) {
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

  /** Starts a copy of a sound member as a cluster of its own, as a snapshot of its machine does. */
  async clone(name: string): Promise<BackedUpCluster | undefined> {
    const original = this.running.find(({ wrongIndex }) => wrongIndex === undefined);
    if (original === undefined) return undefined;
    const model = this.model.clone(name);
    this.#world.models.push(model);
    const member = await original.copy(model, `${name}.${original.name.slice(-2)}`);
    const cluster: BackedUpCluster = new BackedUpCluster(this.#world, model, [member]);
    cluster.heal();
    return cluster;
  }

  /** One member, mostly the leader, will apply the next put wrongly. */
  diverge(): void {
    const odd = (this.#random.oneIn(4) ? undefined : this.leader) ?? this.#world.pick(this.members, this.#random);
    if (this.members.length > 1 && this.members.every(({ wrongIndex }) => wrongIndex === undefined))
      odd.wrongIndex = 'next';
  }

  /** A comparison finds the member that differs. It stops leading, and restarts with another member's database. */
  async repair(): Promise<void> {
    const odd = this.running.find(({ wrongIndex }) => wrongIndex !== undefined);
    const donor = this.running.find((member) => member !== odd);
    if (odd === undefined || donor === undefined) return;
    odd.isOutvoted = true;
    if (odd === this.leader) this.elect();
    await this.#world.clock.advance(this.#random.below(5000));
    odd.process?.writer.stop();
    await this.#world.clock.runTurns();
    odd.kill();
    this.members[this.members.indexOf(odd)] = await donor.copy(this.model, odd.name, odd);
    this.#world.count('repairs');
    this.heal();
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
    for (const member of down) member.start(this.#random.oneIn(2), this.members);
    if (this.leader === undefined) this.elect();
    for (const _ of down) this.#propose({ kind: 'publish' });
  }

  elect(): void {
    const { running } = this;
    for (const { process } of running) if (process !== undefined) process.isLeader = false;
    const fit = running.filter(({ isOutvoted }) => !isOutvoted);
    if (fit.length === 0) return;
    const { name, process } = this.#world.pick(fit, this.#random);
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
