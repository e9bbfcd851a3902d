import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { isBrief } from '../faults/fault-plan.ts';
import { Client } from './client.ts';

const putsMax = 40;
/** After so many puts, bursts are short. */
const writtenMax = 200;
const laterPutsMax = 4;
/** At a leader that is cut off: more than the others are likely to write meanwhile. */
const cutOffPutsMax = 150;
/** All values together stay far below the quota. */
const bytesMax = 200_000;
/** The least time between two bursts at the same kind of event, in milliseconds. */
const restMs = 3_000;

/**
 * Sends many puts at once to a member that has just reached a mark or met a fault, without waiting for earlier ones. A
 * leader that is cut off thus gets a long tail of entries that never commit, and writes to the log span several
 * sectors.
 */
export class BurstClient extends Client {
  readonly #lastMs = new Map<string, number>();
  #written = 0;
  #bytes = 0;
  #underWay = 0;

  protected async work(): Promise<void> {
    this.cluster.onEvent.push((machine, event) => this.#happened(machine, event));
    while (!this.isStopping || this.#underWay > 0) await this.sleep(restMs / 10);
  }

  #happened(machine: SimulatedMember, event: string): void {
    const { clock, violations, members, network, settings } = this.cluster;
    const reached = members.filter(({ id }) => network.reaches(machine.id, id));
    const isCutOff = machine.member?.leadership.isLeader && 2 * reached.length <= settings.members;
    const situation = isCutOff ? `${event}, cut off` : event;
    const isRested = clock.monotonicMs() - (this.#lastMs.get(situation) ?? -restMs) >= restMs;
    if (this.isStopping || !isRested || isBrief(event) || !machine.member || (!isCutOff && this.random.oneIn(2)))
      return;
    this.#lastMs.set(situation, clock.monotonicMs());
    const countMax = this.#written < writtenMax ? 1 + this.random.below(putsMax) : laterPutsMax;
    this.#underWay++;
    this.#burst(machine, 1 + this.random.below(isCutOff ? cutOffPutsMax : countMax))
      .catch((error) => violations.addError('a client works', error))
      .finally(() => this.#underWay--);
  }

  async #burst(machine: SimulatedMember, count: number): Promise<void> {
    const { settings } = this.cluster;
    const values = Array.from({ length: count }, () => {
      const bytes = this.#bytes < bytesMax ? this.random.below(settings.valueBytesMax) : 0;
      this.#bytes += bytes;
      return `${this.name}#${++this.#written}`.padEnd(bytes, '.');
    });
    this.changeEndpoint(machine);
    const putOf = (value: string, at: number) => ({ key: Buffer.from(`burst/${at}`), value: Buffer.from(value) });
    await Promise.allSettled(values.map((value, at) => this.call('Put', putOf(value, at))));
  }
}
