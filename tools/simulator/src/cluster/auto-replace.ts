import { type Member, type MemberBootstrap, MemberError, type MemberOptions } from '@quorate/member';
import { type ClusterView, openOrRejoin, type RejoinPeers, refusalOf } from '@quorate/member/internal';
import type { Logger } from '@quorate/ports';
import type { SeededRandom } from '@quorate/simulated-ports';
import { ReplacementCheck } from '../checks/replacement-check.ts';
import { arrivals } from './link-weather.ts';
import type { Life } from './member-life.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import type { OpenMember, SimulatedMember } from './simulated-member.ts';

/** How long a member without data waits for an answer, in milliseconds. */
const callMsMax = 3_000;

/** Runs the founders of a cluster with `--auto-replace`. A machine keeps its name and flags, and may get a new id. */
export class AutoReplace {
  readonly check: ReplacementCheck;
  /** The machines whose data directory is a mount point without its disk. */
  readonly unmounted = new Set<SimulatedMember>();
  /** Called with each line that a founder logs. */
  onLine: (machine: SimulatedMember, message: string) => void = () => {};
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  readonly #flags = new Map<SimulatedMember, MemberBootstrap>();
  readonly #founding = new WeakSet<Life>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('auto-replace');
    this.check = new ReplacementCheck(cluster);
  }

  async open(machine: SimulatedMember, life: Life, options: MemberOptions, open: OpenMember): Promise<Member> {
    const founding = this.#flags.get(machine) ?? options.bootstrap;
    if (founding.state !== 'new') return open(options);
    this.#flags.set(machine, founding);
    const logger = this.#logger(machine, life, options.logger);
    const otherUrls = founding.members.map(({ peerUrls }) => peerUrls).filter((urls) => !urls.includes(machine.url));
    if (this.unmounted.has(machine)) life.hadDiskFault = true;
    return openOrRejoin(
      {
        ...options,
        logger,
        peers: this.#peersOf(machine, life, founding.clusterId),
        initialSettings: async () => ({ ownUrls: [machine.url], otherUrls, founding }),
        isMounted: async () => !this.unmounted.has(machine),
        onFounding: (isFounding) => void this.#founding[isFounding ? 'add' : 'delete'](life),
      },
      (bootstrap) => {
        if (bootstrap) this.check.startsEmpty(machine, bootstrap.memberId);
        if (bootstrap && bootstrap.memberId !== machine.id) {
          machine.id = bootstrap.memberId;
          this.#cluster.join(machine, bootstrap.members);
        }
        return open({ ...options, logger, bootstrap: bootstrap ?? options.bootstrap });
      },
    );
  }

  #logger(machine: SimulatedMember, life: Life, inner: Logger): Logger {
    const say: Logger['info'] = (message, fields = {}) => {
      inner.info(message, fields);
      if (life.clock.isDead) return;
      this.#cluster.trace.tell(machine.name, () => `logs "${message}" ${fields.reason ?? fields['member-id'] ?? ''}`);
      this.check.logged(machine, life, message, fields);
      this.onLine(machine, message);
    };
    return { debug() {}, info: say, warn: say, error: say };
  }

  #peersOf(machine: SimulatedMember, life: Life, clusterId: bigint): RejoinPeers {
    const viewOf = (member: Member): ClusterView => ({ clusterId, members: member.state.membership.list() });
    const ask = <T>(urls: readonly string[], question: (member: Member) => Promise<T>) =>
      this.#call(machine, life, urls, async ({ member }) => (member ? question(member) : Promise.reject('starting')));
    return {
      view: (urls) =>
        this.#call(machine, life, urls, async (callee) => {
          if (callee.member) return viewOf(callee.member);
          return this.#founding.has(callee) ? 'founding' : Promise.reject('starting');
        }),
      confirmedView: (urls) => ask(urls, (member) => member.linearizableBarrier().then(() => viewOf(member))),
      replace: (urls, lost) =>
        ask(urls, (member) =>
          member.replacements.replace(lost).then(
            () => undefined,
            (error) => (error instanceof MemberError && refusalOf(error)) || Promise.reject(error),
          ),
        ),
    };
  }

  /** A call from a process that is not on the network as a member. It may be lost, late or duplicated. */
  #call<T>(from: SimulatedMember, life: Life, urls: readonly string[], answer: (callee: Life) => Promise<T>) {
    const { network, clock } = this.#cluster;
    const to = this.#cluster.byUrls(urls);
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    life.clock.setTimer(to?.life ? callMsMax : 1, () => reject(new Error('no answer')));
    const travel = (a: SimulatedMember, b: SimulatedMember, arrive: () => void) => {
      if (network.isBlocked(a.id, b.id)) return;
      for (const delayMs of arrivals(network.weather, this.#random, true)) clock.setTimer(delayMs, arrive);
    };
    if (!to) return promise;
    travel(from, to, () => {
      const callee = to.life;
      callee?.clock.run(() => {
        const answered = answer(callee);
        const back = () => travel(to, from, () => life.clock.run(() => void answered.then(resolve, reject)));
        answered.then(back, back);
      });
    });
    return promise;
  }
}
