import type { SeededRandom } from '@quorate/ports/simulated';
import { Account, Budget, Gate, limits, type Place } from '@quorate/scheduler';
import { BusyLoop } from '../sharing/busy-loop.ts';
import { Violation } from './violation.ts';

/** The longest step of any work in these checks, in milliseconds. */
const stepMsMax = 4;

/** How long a turn may take: each lane may exceed its time by one step, and upkeep goes on after the others. */
const turnMsMax = limits.lightTurn.max + limits.heavyTurn.max + limits.upkeepTurn.max + 4 * stepMsMax;

const turns = 300;

/**
 * Lets greedy clients, a thousand small ones and upkeep share an event loop, a gate and memory, each in its own way and
 * for as long as the seed says. Throws a `Violation` if one of them does not get its share.
 */
export async function checkSharing(random: SeededRandom): Promise<void> {
  await checkTurns(random);
  checkGate(random);
  checkBudget(random);
}

async function checkTurns(random: SeededRandom): Promise<void> {
  const loop = new BusyLoop();
  const greedy = new Shares('a greedy client');
  const upkeep = new Shares('upkeep');
  const addGreedy = () => {
    const stepMs = (1 + random.below(100)) * (stepMsMax / 100);
    loop.turns.offer(loop.task(new Account(), Number.POSITIVE_INFINITY, stepMs, greedy.add()));
  };
  for (let more = random.below(20); more >= 0; more--) addGreedy();
  for (let more = random.below(3); more > 0; more--) void keepUp(loop, upkeep.add());
  // Until the greedy clients are known to be that.
  for (let turn = 0; turn < 20 * greedy.count; turn++) await loop.turn();
  // It has used nothing so far, and the others must not wait until it has caught up with them.
  addGreedy();

  let waiting = 0;
  greedy.begin();
  upkeep.begin();
  for (let turn = 0; turn < turns; turn++) {
    const arriving = random.below(8);
    waiting += arriving;
    for (let request = 0; request < arriving; request++) loop.request(0.1, () => waiting--);
    const tookMs = await loop.turn();
    if (tookMs > turnMsMax) throw new Violation('a turn ends in time', `one took ${tookMs} ms`);
    if (waiting > 0) {
      throw new Violation('short requests do not wait for long ones', `${waiting} waited for more than a turn`);
    }
    greedy.endTurn();
    upkeep.endTurn();
  }
}

/** Counts for how many turns each of those that always have work had to wait. */
class Shares {
  readonly #name: string;
  #waited: number[] = [];

  constructor(name: string) {
    this.#name = name;
  }

  get count(): number {
    return this.#waited.length;
  }

  /** Adds one more. Call the returned function whenever it gets on. */
  add(): () => void {
    const number = this.#waited.push(0) - 1;
    return () => {
      this.#waited[number] = 0;
    };
  }

  begin(): void {
    this.#waited.fill(0);
  }

  endTurn(): void {
    this.#waited = this.#waited.map((turnsWaited) => turnsWaited + 1);
    const longest = Math.max(0, ...this.#waited);
    if (longest <= this.count + 2) return;
    throw new Violation('nobody starves', `${this.#name} of ${this.count} waited for ${longest} turns`);
  }
}

async function keepUp(loop: BusyLoop, onPause: () => void): Promise<never> {
  const pace = loop.turns.pace();
  for (;;) {
    while (!pace.isOver) loop.work(0.5);
    await pace.pause();
    onPause();
  }
}

/** One client wants all places again and again, and others want one now and then. */
function checkGate(random: SeededRandom): void {
  const gate = new Gate({ sizeMax: 1 + random.below(8) });
  const entered: number[] = [];
  const places: Place[] = [];
  const request = (account: string) => {
    const number = places.length;
    places.push(gate.request(account, 1, () => entered.push(number)));
    return number;
  };
  for (let wish = 0; wish < 100; wish++) request('greedy');
  let left = 0;
  for (let client = 0; client < 10; client++) {
    const number = request(`small ${client}`);
    for (const end = left + 3; left < end && !entered.includes(number); left++) places[entered[left] ?? 0]?.leave();
    if (!entered.includes(number)) {
      throw new Violation('a gate lets clients in by turns', 'a client waited for all places of another');
    }
  }
}

/** Clients that do not read their responses hold more and more memory. */
function checkBudget(random: SeededRandom): void {
  const bytesMax = 1_000_000;
  const budget = new Budget({ what: 'answers', bytesMax });
  const dropped: string[] = [];
  const holdingOf = (name: string) => budget.holdingOf(new Account(() => dropped.push(name)));
  const small = Array.from({ length: 1000 }, (_, client) => holdingOf(`small ${client}`));
  for (const holding of small) holding.add(random.below(500));
  for (let client = 0; client < 20; client++) {
    const stalled = holdingOf('stalled');
    for (let response = 0; response < 20; response++) stalled.add(10_000 + random.below(10_000));
    if (budget.bytes > bytesMax)
      throw new Violation('memory stays within its budget', `${budget.bytes} bytes are held`);
  }
  const innocent = dropped.find((name) => name !== 'stalled');
  if (innocent) throw new Violation('who holds the most memory loses it', `${innocent} was dropped instead`);
}
