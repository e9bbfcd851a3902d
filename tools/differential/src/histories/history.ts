import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@quorate/ports/simulated';
import { DowngradeAction, services } from '@quorate/protocol';
import { Chooser } from '../requests/chooser.ts';
import { checkAgreement, checkDoctor, checkLogs, renewLeases } from './check-agreement.ts';
import { checkMajority } from './check-quorums.ts';
import type { Cluster } from './cluster.ts';
import { changeLeases, moveLeader, setAlarm } from './data-changes.ts';
import { type ClusterEvent, events, minorityEvent, pick, server } from './events.ts';
import { add, found, promote, remove, removeAbsent, restart, restartUnderAlarm, restore } from './member-changes.ts';
import type { Plan, Way } from './plan.ts';
import { etcdProgram, type Program } from './programs.ts';
import { putNew, underWrites } from './writes.ts';

/** Longer than the five minutes after which a leader records how much time a lease has left. */
const lingerMs = 310_000;

/**
 * Gives a cluster a past under etcd, migrates it to Quorate and back, and checks it after each step.
 *
 * - The past begins on etcd 3.4.23, 3.5.1, 3.5.16 or the latest 3.5, 3.6 or 3.7, with up to two upgrades. `events.ts`
 *   lists what happens: changes of members, users, leases and alarms, compactions, kills, restores and
 *   `--force-new-cluster`.
 * - The migration takes one of the three ways (docs/coming-from-etcd.md), and so does the way back. Writes and events
 *   go on meanwhile.
 * - After each step, all members must hold what was acknowledged, and agree on keys, hashes, members, users, leases and
 *   alarms. No lease may lose time. With other members frozen, a minority must acknowledge nothing, and every majority
 *   must serve.
 */
export class History {
  readonly #cluster: Cluster;
  readonly #plan: Plan;
  readonly #random: SeededRandom;
  /** For the choices between steps. Each step has its own, because its retries use some up. */
  readonly #choose: Chooser;
  #steps = 0;

  constructor(cluster: Cluster, plan: Plan, seed: number) {
    this.#cluster = cluster;
    this.#plan = plan;
    this.#random = new SeededRandom(seed);
    this.#choose = new Chooser(this.#random.fork('history'));
  }

  get steps(): number {
    return this.#steps;
  }

  async livePast(): Promise<void> {
    const [first, ...upgrades] = this.#plan.releases;
    const founder = etcdProgram(first);
    await found(this.#cluster, founder, this.#choose.oneOf([1, 1, 3]));
    await this.#step({ run: (cluster, choose) => changeLeases(cluster, server(cluster, choose), choose) });
    if (this.#choose.percent(70)) await this.#growToThree(founder);
    await this.#events(3 + this.#choose.below(6));
    for (const release of upgrades) {
      const program = etcdProgram(release);
      await this.#step({
        bearsAlarm: true,
        run: async (cluster) => {
          for (const machine of cluster.machines) await restart(cluster, machine, 'SIGTERM', program);
          await removeAbsent(cluster, await cluster.leader());
          await cluster.hasVersion(program.minor);
        },
      });
      await this.#events(this.#choose.below(6));
    }
    if (this.#choose.percent(70)) await this.#growToThree(pick(this.#choose, this.#cluster.machines).program);
  }

  async migrate(quorate: Program, lingers: boolean): Promise<void> {
    const [cluster, { way, holdsVersion }] = [this.#cluster, this.#plan];
    const { minor } = pick(this.#choose, cluster.machines).program;
    await this.#switchTo(quorate, way);
    await removeAbsent(cluster, await cluster.leader());
    await cluster.hasVersion(holdsVersion ? minor : quorate.minor);
    await this.#checkQuorums();
    await checkDoctor(cluster, quorate);
    await this.#events(this.#choose.below(3));
    if (!lingers) return;
    cluster.tell('wait for five minutes');
    await sleep(lingerMs);
  }

  async goBack(): Promise<void> {
    const [cluster, { wayBack, releaseBack, holdsVersion }] = [this.#cluster, this.#plan];
    const program = etcdProgram(releaseBack);
    if (!holdsVersion && releaseBack === '3.6') {
      cluster.tell('enable the downgrade to 3.6');
      const request = { action: DowngradeAction.Enable, version: '3.6' };
      const { Downgrade, Status } = services['etcdserverpb.Maintenance'];
      await cluster.ensure(server(cluster, this.#choose), Downgrade, request, /downgrade job in progress/);
      for (const machine of cluster.machines) {
        await cluster.until(`${machine} has the storage version 3.6`, async () => {
          const { storageVersion } = await cluster.call(machine, Status, {});
          if (storageVersion !== '3.6.0') throw new Error(`it has ${storageVersion}`);
        });
      }
    }
    await this.#switchTo(program, wayBack);
    await this.#checkQuorums();
  }

  /** As kubeadm does. */
  async #growToThree(program: Program): Promise<void> {
    while (this.#cluster.voters.length < 3) {
      await this.#step({
        bearsAlarm: true,
        run: async (cluster, choose) => {
          const learner =
            cluster.machines.find(({ isLearner }) => isLearner) ??
            (await add(cluster, server(cluster, choose), program, true));
          await promote(cluster, server(cluster, choose), learner);
        },
      });
    }
  }

  /** Replaces every member with one that runs another program. Events happen while both programs run. */
  async #switchTo(program: Program, way: Way): Promise<void> {
    const cluster = this.#cluster;
    if (way === 'snapshot') {
      const size = this.#choose.oneOf([1, 3]);
      const run = (_: Cluster, choose: Chooser) => restore(cluster, server(cluster, choose), program, size);
      return this.#step({ isQuiet: true, bearsAlarm: true, run });
    }
    const others = () => cluster.machines.filter((machine) => machine.program !== program);
    for (let round = 0; others().length > 0; round++) {
      const old = pick(this.#choose, others());
      const oldProgram = old.program;
      const switchOver = async (_: Cluster, choose: Chooser, to = program) => {
        const signal = choose.percent(20) ? 'SIGKILL' : 'SIGTERM';
        if (way === 'directories') {
          // etcd 3.5 heeds only the alarm that changed last.
          const hasAlarm = choose.percent(15) && !old.isLearner && cluster.ledger.alarmOf === undefined;
          return hasAlarm ? restartUnderAlarm(cluster, old, to) : restart(cluster, old, signal, to);
        }
        if (old.isLearner) return remove(cluster, server(cluster, choose), old);
        const asLearner = choose.percent(50) && cluster.voters.length === cluster.machines.length;
        const machine = await add(cluster, server(cluster, choose), to, asLearner);
        if (asLearner) await promote(cluster, server(cluster, choose), machine);
        await remove(cluster, server(cluster, choose, old), old);
      };
      await this.#step({ bearsAlarm: true, run: switchOver });
      if (others().length === 0) break;
      // The trial of `docs/trying.md`: one member goes there and back.
      if (round === 0 && way === 'directories' && program.kind === 'quorate' && this.#choose.percent(15)) {
        await this.#step({ bearsAlarm: true, run: (_, choose) => switchOver(cluster, choose, oldProgram) });
      } else if (round < 3) {
        await this.#events(this.#choose.below(program.kind === 'quorate' ? 4 : 2));
      }
    }
  }

  /** A minority acknowledges nothing, and every majority of three or four voters serves. */
  #checkQuorums(): Promise<void> {
    return this.#step({
      isQuiet: true,
      run: async (cluster, choose) => {
        await renewLeases(cluster, server(cluster, choose));
        await cluster.until('a write is acknowledged', () => putNew(cluster, server(cluster, choose)));
        if (minorityEvent.isPossible?.(cluster)) await minorityEvent.run(cluster, choose);
        for (const machine of cluster.voters.length > 2 ? cluster.voters : []) await checkMajority(cluster, [machine]);
      },
    });
  }

  async #events(count: number): Promise<void> {
    for (let done = 0; done < count; done++) {
      const possible = events.filter(({ isPossible }) => isPossible?.(this.#cluster) ?? true);
      await this.#step(this.#choose.weighted(possible.map((event) => [event.weight, event] as const)));
    }
  }

  async #step({ run, isQuiet, bearsAlarm }: Omit<ClusterEvent, 'name' | 'weight'>): Promise<void> {
    const cluster = this.#cluster;
    const number = this.#steps++;
    const chooser = (purpose: string) => new Chooser(this.#random.fork(`${purpose} ${number}`));
    const choose = chooser('step');
    if (!bearsAlarm) await setAlarm(cluster, server(cluster, choose), false);
    const isMixed = new Set(cluster.voters.map(({ program }) => program.kind)).size > 1;
    if (isMixed && choose.percent(40)) await moveLeader(cluster, server(cluster, choose));
    const action = async () => {
      await run(cluster, choose);
      await cluster.caughtUp();
    };
    await (isQuiet ? action() : underWrites(cluster, chooser('writes'), action));
    await checkAgreement(cluster);
    checkLogs(cluster);
  }
}
