import { RangeRequest } from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { faultKinds, isBrief } from '../faults/fault-plan.ts';
import { ApiClient } from './api-client.ts';
import { exchange } from './exchange.ts';
import type { Observed } from './observed.ts';
import { keysOf } from './random-requests.ts';

/** The least time between two reactions to the same kind of event, in milliseconds. */
const restMs = 100;
const readsAtOnce = 5;

/** For how many election timeouts it keeps calling a member, and how many times in each. */
const elections = 3;
const callsPerElection = 14;
const callsAfterMark = 5;
/** How many events it follows at a time. The last place is for a fault. */
const stalkedMax = 4;

/**
 * Calls a member at the worst times. After a mark, it reads before the member's next turn: work takes no time in a
 * simulation, so no other client would ever come between its slices. Then it keeps asking that member for what needs
 * a quorum, for longer after a fault or an election, while other clients wait or move on.
 */
export class Stalker extends ApiClient {
  readonly #lastMs = new Map<string, number>();
  #stalking = 0;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string) {
    super(cluster, observed, name, cluster.settings.txnClients > 0 ? 'meddler' : 'stalker');
  }

  protected override async work(): Promise<void> {
    this.cluster.onEvent.push((machine, event) => this.#happened(machine, event));
    while (!this.isStopping || this.#stalking > 0) await this.sleep(restMs);
  }

  #happened(machine: SimulatedMember, event: string): void {
    const nowMs = this.cluster.clock.monotonicMs();
    if (!this.observed.isRush || isBrief(event) || nowMs - (this.#lastMs.get(event) ?? -restMs) < restMs) return;
    this.#lastMs.set(event, nowMs);
    const isFault = faultKinds.some((kind) => kind === event) || /elected|stall/.test(event);
    const { busy, txnClients } = this.cluster.settings;
    if (isFault) return void (this.#stalking < stalkedMax && this.#stalk(machine, elections * callsPerElection));
    machine.life?.clock.nextTurn(() => this.#read(machine));
    // In other runs, its writes would cause further marks without end.
    if (busy > 0 && txnClients > 0 && this.#stalking < stalkedMax - 1) void this.#stalk(machine, callsAfterMark);
  }

  #read({ life }: SimulatedMember): void {
    const { cluster, requests, random, credentials } = this;
    if (!life?.isServing || !life.member) return;
    for (let left = readsAtOnce; left > 0; left--) {
      const drawn = random.oneIn(2) ? requests.range() : RangeRequest.create(keysOf(requests.key()));
      const asked = { name: 'Range', request: { ...drawn, serializable: true } } as const;
      exchange(cluster, { life, member: life.member }, asked, { credentials, random, pauseOdds: 4 }).then(
        () => this.observed.answered(),
        () => {},
      );
    }
  }

  async #stalk(machine: SimulatedMember, calls: number): Promise<void> {
    this.#stalking++;
    for (let left = calls; left > 0 && !this.isStopping; left--) {
      this.changeEndpoint(machine);
      this.actAtRandom();
      await this.sleep(this.random.below(Math.ceil((2 * this.cluster.settings.electionMs) / callsPerElection)));
    }
    this.#stalking--;
  }
}
