import { type Member, MemberError, refusalOf } from '@quorate/member';
import type { SeededRandom } from '@quorate/ports/simulated';
import { CompactionRequest, DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import { asRoot } from '../clients/as-root.ts';
import { administer } from '../clients/exchange.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { fillSpace, makeRoom, type SpaceTools } from './fill-space.ts';

const retryMs = 500;
/** How many times the operator tries to remove a healthy member before giving up. */
const removalsMax = 20;
/** How long a removed member gets to notice, in milliseconds. */
const goodbyeMs = 3_000;

/** Does what a patient human operator does. */
export class Operator {
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  #busy = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('operator');
  }

  /** Whether it is in the middle of a task with several steps. */
  get isBusy(): boolean {
    return this.#busy > 0;
  }

  /** Removes a member and replaces it with a new one on an empty machine. */
  async replace(target: SimulatedMember): Promise<void> {
    await this.#work(async () => {
      if (target.isGone && this.#random.oneIn(2) && (await this.#replaceAtOnce(target))) return;
      if (await this.#remove(target)) await this.#add();
    });
  }

  /** Gives one member after another a second peer URL, and changes nobody's flags. Goes on until `untilMs`. */
  async updatePeerUrls(untilMs: number): Promise<void> {
    const { clock, members, random: parent } = this.#cluster;
    const random = parent.fork('peer URLs');
    for (let number = 1; clock.monotonicMs() < untilMs; number++) {
      const { id, name, url } = members[random.below(members.length)] as SimulatedMember;
      const peerUrls = [url, `http://${name}-${number}:2380`];
      await this.#attempt((member) => administer(this.#cluster, member, 'MemberUpdate', { id, peerUrls }));
      await this.#sleep(random.below(8 * retryMs));
    }
  }

  /** Follows the advice of a member that waits only for voters that have lost their log. */
  endFutileWaits(): void {
    const { members, leader, autoReplace } = this.#cluster;
    const isLost = (id: bigint) =>
      autoReplace?.check.lostIds.has(id) || members.every((each) => each.id !== id || each.isGone);
    for (const machine of leader ? [] : members) {
      const awaited = machine.life?.waitsFor;
      if (!awaited?.every(isLost) || !machine.member?.databaseNotes.notes.doubt) continue;
      machine.lostMemberIds = [...machine.lostMemberIds, ...awaited];
      machine.crash('all', 'the operator gives up the voters that it waits for');
    }
  }

  /** Runs a task, and counts as busy until it is done. */
  async #work(task: () => Promise<void>): Promise<void> {
    this.#busy++;
    try {
      await task();
    } catch (error) {
      this.#cluster.violations.addError('an operator works', error);
    } finally {
      this.#busy--;
    }
  }

  async compact(): Promise<void> {
    await this.#compactTo((newest) => {
      const recent = Math.max(1, newest - this.#random.below(30));
      // Compacting exactly at a deletion's revision is the most interesting case.
      return this.#random.below(2) === 0 ? recent : (this.#lastDeletion(newest) ?? recent);
    });
  }

  #compactTo(revisionOf: (newest: number) => number): Promise<boolean> {
    const { history } = this.#cluster;
    return this.#attempt(async (member) => {
      const revision = revisionOf(member.state.store.revision);
      const request = CompactionRequest.create({ revision });
      const { revision: told } = await member.propose('compaction', request, CompactionRequest.encode(request));
      history.checkTold('compaction', told);
    });
  }

  /** Fills the database up to its quota, and makes room again after a while. */
  async fillSpace(restMs: number): Promise<void> {
    await this.#work(() => fillSpace(this.#spaceTools(), restMs));
  }

  /** Makes room on every member. */
  async makeRoom(): Promise<void> {
    await this.#work(() => makeRoom(this.#spaceTools()));
  }

  #spaceTools(): SpaceTools {
    const cluster = this.#cluster;
    return {
      cluster,
      attempt: (action: (member: Member) => Promise<unknown>) => this.#attempt(action),
      sleep: (ms: number) => this.#sleep(ms),
      compact: () => this.#compactTo(() => cluster.history.lastRevision),
      defragmentAll: async () => void (await Promise.all(cluster.running.map((machine) => this.defragment(machine)))),
    };
  }

  /** On a healthy cluster, writes and deletes a key, then compacts up to and including the deletion. */
  async deleteAndCompact(key: string): Promise<void> {
    const put = PutRequest.create({ key: Buffer.from(key), value: Buffer.from('last') });
    const remove = DeleteRangeRequest.create({ key: Buffer.from(key) });
    const isDone = () =>
      this.#attempt(async (member) => {
        await member.propose('put', put, PutRequest.encode(put), asRoot(member));
        const { revision } = await member.propose(
          'deleteRange',
          remove,
          DeleteRangeRequest.encode(remove),
          asRoot(member),
        );
        const request = CompactionRequest.create({ revision });
        await member.propose('compaction', request, CompactionRequest.encode(request));
      });
    while (!(await isDone())) await this.#sleep(retryMs);
  }

  #lastDeletion(newest: number): number | undefined {
    const { history } = this.#cluster;
    for (let revision = newest; revision > newest - 100; revision--) {
      if (history.at(revision)?.changes.some(({ isDelete }) => isDelete)) return revision;
    }
    return undefined;
  }

  async moveLeader(isTarget: (id: bigint) => boolean = () => true): Promise<void> {
    const leader = this.#cluster.leader;
    if (!leader) return;
    await leader
      .call(async (member) => {
        const others = member.state.membership.voters().filter(({ id }) => id !== member.id && isTarget(id));
        const target = others[this.#random.below(Math.max(1, others.length))];
        if (target) await administer(this.#cluster, member, 'MoveLeader', { targetId: target.id });
      })
      .catch((error) => this.#cluster.trace.tell('operator', () => `cannot move the leader: ${String(error)}`));
  }

  async defragment(machine: SimulatedMember): Promise<void> {
    await machine
      .call(() => machine.life?.defragmenter?.defragment())
      .catch((error) =>
        this.#cluster.trace.tell('operator', () => `cannot defragment ${machine.name}: ${String(error)}`),
      );
  }

  async #remove(target: SimulatedMember): Promise<boolean> {
    target.isLeaving = true;
    for (let attempt = 0; attempt < removalsMax || target.isGone; attempt++) {
      const remove = (member: Member) => administer(this.#cluster, member, 'MemberRemove', { id: target.id });
      const removed = await this.#attempt(remove, 'member-not-found');
      if (removed) {
        await this.#sleep(goodbyeMs);
        target.isGone = true;
        target.crash('all', 'it was removed');
        return true;
      }
      await this.#sleep(retryMs);
    }
    return false;
  }

  /** Adds a machine as a learner, lets it follow for a while, and removes it again. */
  async visitAsLearner(staysMs: number): Promise<void> {
    await this.#work(async () => {
      const machine = await this.#join(true);
      await this.#sleep(staysMs);
      while (!(await this.#remove(machine))) await this.#sleep(retryMs);
    });
  }

  async #add(): Promise<void> {
    // The recommended way: add a learner first, and promote it once it has caught up.
    const isLearner = this.#random.below(4) !== 0;
    const machine = await this.#join(isLearner);
    if (isLearner) await this.#promote(machine);
  }

  async #promote(machine: SimulatedMember): Promise<void> {
    const { id } = machine;
    machine.isPromoted = true;
    const promote = (member: Member) => administer(this.#cluster, member, 'MemberPromote', { id });
    while (!(await this.#attempt(promote, 'member-not-learner'))) await this.#sleep(retryMs);
  }

  async #join(isLearner: boolean): Promise<SimulatedMember> {
    const machine = this.#cluster.newMember();
    const request = { peerUrls: [machine.url], isLearner };
    const add = () => this.#attempt((at) => administer(this.#cluster, at, 'MemberAdd', request), 'member-id-exists');
    let members = this.#membersWith(machine.url);
    // An attempt that timed out may have succeeded. The next one could be refused for ever, because the new member has
    // not started yet.
    for (; !members; members = this.#membersWith(machine.url)) if (!(await add())) await this.#sleep(retryMs);
    this.#cluster.join(machine, members);
    return machine;
  }

  /** `member replace`. Returns false if it was refused, and so has changed nothing. */
  async #replaceAtOnce(lost: SimulatedMember): Promise<boolean> {
    const machine = this.#cluster.newMember();
    const request = { id: lost.id, name: machine.name, peerUrls: [machine.url], clientUrls: [], isLearner: false };
    let isRefused = false;
    const replace = (member: Member) =>
      administer(this.#cluster, member, 'Replace', request).catch((error) => {
        isRefused = error instanceof MemberError && refusalOf(error) !== undefined;
        throw error;
      });
    lost.isLeaving = true;
    let members = this.#membersWith(machine.url);
    for (let attempt = 1; !members; attempt++, members = this.#membersWith(machine.url)) {
      if (await this.#attempt(replace)) continue;
      machine.isGone = attempt === 1 && isRefused;
      if (machine.isGone) return false;
      await this.#sleep(retryMs);
    }
    machine.id = members.find(({ peerUrls }) => peerUrls.includes(machine.url))?.id ?? 0n;
    this.#cluster.join(machine, members);
    await this.#promote(machine);
    return true;
  }

  #membersWith(url: string) {
    for (const { member } of this.#cluster.running) {
      const members = member?.state.membership.list() ?? [];
      if (members.some(({ peerUrls }) => peerUrls.includes(url))) return members;
    }
    return undefined;
  }

  /** Calls a running member. Returns true if that succeeded, or if the response is that it was done before. */
  async #attempt(action: (member: Member) => Promise<unknown>, doneCode?: string): Promise<boolean> {
    const { running, trace } = this.#cluster;
    const machine = running[this.#random.below(Math.max(1, running.length))];
    if (!machine) return false;
    const { promise: late, reject } = Promise.withResolvers<never>();
    const timer = this.#cluster.clock.setTimer(10_000, () => reject(new Error('the operator waited long enough')));
    try {
      await Promise.race([machine.call(action), late]);
      return true;
    } catch (error) {
      trace.tell('operator', () => `hears from ${machine.name}: ${String(error)}`);
      return doneCode !== undefined && (error as { code?: string }).code === doneCode;
    } finally {
      timer.cancel();
    }
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#cluster.clock.setTimer(ms, resolve));
  }
}
