import { readCluster, stopAnswersOf } from '@quorate/diagnosis';
import type { SeededRandom } from '@quorate/ports/simulated';
import { MessageType, PutRequest } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { doctorSource } from '../bridge/doctor-source.ts';
import { asRoot } from '../clients/as-root.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { passTime } from '../run/pass-time.ts';
import type { Operator } from './operator.ts';

/** Election timeouts in which the cluster must serve again, or be whole again. */
const patienceElections = 100;

const put = PutRequest.create({ key: Buffer.from('stop drill') });

/**
 * Asks `doctor` which member can be stopped, while faults that are hard to see persist. After a yes, it stops that
 * member, and the rest must serve. Without a fault, the response must be yes for all.
 */
export class StopDrills {
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;
  readonly #random: SeededRandom;

  constructor(cluster: SimulatedCluster, operator: Operator) {
    this.#cluster = cluster;
    this.#operator = operator;
    this.#random = cluster.random.fork('stop drills');
  }

  async run(): Promise<void> {
    const { clock, settings, violations, mayStop } = this.#cluster;
    // A planted wrong record may raise an alarm at any time. Writes then fail whether or not a member stops.
    if (mayStop) return;
    for (let round = 0; round < settings.stopDrills && !violations.first; round++) {
      await this.#until('whole again', () => this.#isWhole());
      if (round === 0) {
        await this.#until('a healthy member may stop', async () => (await this.#allowed()).length === settings.members);
      }
      if (this.#random.oneIn(4)) {
        void this.#operator.visitAsLearner(30_000);
        await passTime(clock, 3_000, violations);
      }
      const ends = Array.from({ length: 1 + this.#random.below(settings.members - 1) }, () => this.#fault());
      await passTime(clock, this.#random.oneIn(2) ? 0 : this.#random.below(5_000), violations);
      const stopped = this.#pick(await this.#await(this.#allowed()));
      if (stopped) {
        this.#cluster.trace.tell('doctor', () => `says that ${stopped.name} can be stopped`);
        ends.push(this.#takeDown(stopped));
        await this.#until('the member is down', () => stopped.life === undefined || stopped.life.clock.isDead);
        await this.#until('after a yes, the cluster serves without the member', () => this.#serves());
      }
      for (const end of ends) end();
      this.#cluster.network.streamDelayMs = () => 0;
    }
    if (settings.stopDrills > 0) await this.#until('whole again', () => this.#isWhole());
  }

  /** Causes a fault, and returns a function that ends it. */
  #fault(): () => void {
    const { network, members, trace } = this.#cluster;
    const machines = members.filter(({ isGone }) => !isGone);
    const machine = this.#pick(machines);
    const other = this.#pick(machines.filter((each) => each !== machine));
    const kind = this.#pick(['link', 'link', 'log', 'database', 'appends', 'pause', 'down'] as const);
    if (!machine || !other) return () => {};
    trace.tell('fault', () => `${kind} of ${machine.name}${kind === 'link' ? ` to ${other.name}` : ''}`);
    if (kind === 'link') return network.block(machine.id, other.id);
    if (kind === 'log' || kind === 'database') return machine.trouble.hang(kind);
    if (kind === 'down') return this.#takeDown(machine, 'kill');
    if (kind === 'pause') {
      machine.pause();
      return () => machine.resume();
    }
    const earlier = network.streamDelayMs;
    const isLarge = ({ type, entries }: Parameters<typeof earlier>[0]) =>
      type === MessageType.MsgSnap || (type === MessageType.MsgApp && entries.length > 0);
    // A leader gets no appends. There, only the transport's probes find this fault, and they are not simulated.
    let hasLed = this.#cluster.leader === machine;
    network.streamDelayMs = (message) => {
      hasLed ||= message.from === machine.id && message.type === MessageType.MsgApp;
      return message.to === machine.id && isLarge(message) && !hasLed ? undefined : earlier(message);
    };
    return () => {};
  }

  #takeDown(machine: SimulatedMember, how = this.#pick(['kill', 'stop'] as const)): () => void {
    if (how === 'stop' && machine.isRunning) machine.stop();
    else machine.crash('all', 'it is killed in a drill');
    machine.heldDown++;
    return () => void machine.heldDown--;
  }

  async #allowed(): Promise<SimulatedMember[]> {
    const view = await readCluster(doctorSource(this.#cluster)).catch(() => undefined);
    const { answers = [], text = 'gets no list of members' } = view ? stopAnswersOf(view) : {};
    this.#cluster.trace.tell('doctor', () => text);
    const ids = answers.flatMap(({ member, canStop }) => (canStop ? [member.id] : []));
    return this.#cluster.members.filter(({ id, isGone }) => !isGone && ids.includes(hexId(id)));
  }

  /** Whether any member acknowledges a write. */
  #serves(): Promise<boolean> {
    const { running, clock } = this.#cluster;
    const writes = running.map((machine) =>
      machine.call((member) => member.propose('put', put, PutRequest.encode(put), asRoot(member))),
    );
    const { promise, resolve } = Promise.withResolvers<boolean>();
    clock.setTimer(2_000, () => resolve(false));
    Promise.any(writes).then(
      () => resolve(true),
      () => {},
    );
    return promise;
  }

  #isWhole(): boolean {
    const { leader, members } = this.#cluster;
    const follows = ({ isGone, life, member }: SimulatedMember) =>
      isGone || (life?.isServing && member?.leadership.leaderId === leader?.id);
    return leader !== undefined && !this.#operator.isBusy && members.every(follows);
  }

  #pick<Item>(items: readonly Item[] = []): Item | undefined {
    return items[this.#random.below(Math.max(1, items.length))];
  }

  /** Lets time pass until the promise resolves, or a guarantee is broken. */
  async #await<Value>(promise: Value | Promise<Value>): Promise<Value | undefined> {
    const { clock, violations } = this.#cluster;
    const results: Value[] = [];
    void Promise.resolve(promise).then((value) => results.push(value));
    while (results.length === 0 && !violations.first) await passTime(clock, 100, violations);
    return results[0];
  }

  async #until(promise: string, isThere: () => boolean | Promise<boolean>): Promise<void> {
    const { clock, settings, violations } = this.#cluster;
    const untilMs = clock.monotonicMs() + patienceElections * settings.electionMs;
    while (!(await this.#await(isThere())) && !violations.first) {
      if (clock.monotonicMs() > untilMs) violations.add(promise, `not so after ${patienceElections} election timeouts`);
    }
  }
}
