import { Account, type HeldBytes, Sharing, type Slices } from '@quorate/sharing';
import { type SeededRandom, VirtualClock } from '@quorate/simulated-ports';
import { Violation } from './violation.ts';

const mebibyte = 1024 ** 2;
const processBytes = 512 * mebibyte;
const sliceBytes = 2 * mebibyte;

/** The slowest client receives this many bytes in a millisecond, and so the largest answer within five seconds. */
const bytesPerMsMin = 50_000;

/**
 * Lets clients ask a small member for long lists at the same time. Throws a `Violation` if it holds more than its
 * budget for answers, or drops one of them although all read.
 */
export async function checkAnswers(random: SeededRandom): Promise<void> {
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes });
  const clients = Array.from({ length: 2 + random.below(2) }, () => new Lister(sharing, clock, random));
  let heldMax = 0;
  const measure = () => {
    heldMax = Math.max(
      heldMax,
      clients.reduce((bytes, { bytesFound, bytesQueued }) => bytes + bytesFound + bytesQueued, 0),
    );
  };
  const lists = Promise.all(clients.map((client) => client.list(measure)));
  await clock.advance(20_000);
  await lists;
  if (heldMax > sharing.answers.bytesMax + clients.length * sliceBytes) {
    throw new Violation('memory stays within its budget', `long lists held ${heldMax} bytes`);
  }
  if (clients.some(({ isDropped }) => isDropped)) {
    throw new Violation('long lists wait for each other', 'a client that read its answer was dropped');
  }
}

/** A client that asks for one long list, and reads it at a steady pace. */
class Lister {
  readonly account = new Account(() => {
    this.isDropped = true;
  });
  readonly saysWhenWaiting = true;
  isDropped = false;
  bytesFound = 0;
  readonly #sharing: Sharing;
  readonly #clock: VirtualClock;
  readonly #bytes: number;
  readonly #bytesPerMs: number;
  #answeredMs: number | undefined;

  constructor(sharing: Sharing, clock: VirtualClock, random: SeededRandom) {
    this.#sharing = sharing;
    this.#clock = clock;
    this.#bytes = (50 + random.below(50)) * sliceBytes;
    this.#bytesPerMs = bytesPerMsMin * (1 + random.below(4));
  }

  get bytesQueued(): number {
    return this.#answeredMs === undefined ? 0 : this.#bytes - this.stats.bytesSent;
  }

  get stats(): { readonly bytesSent: number } {
    const nowMs = this.#clock.monotonicMs();
    return { bytesSent: Math.min(this.#bytes, (nowMs - (this.#answeredMs ?? nowMs)) * this.#bytesPerMs) };
  }

  async list(onGrowth: () => void): Promise<void> {
    await this.#sharing.reads.run((held) => this.#read(held, onGrowth), this.account);
    this.bytesFound = 0;
    this.#answeredMs = this.#clock.monotonicMs();
    this.#sharing.unread.add(this);
  }

  *#read(held: HeldBytes, onGrowth: () => void): Slices<void> {
    while (this.bytesFound < this.#bytes) {
      for (let wait = held.room(); wait; wait = held.room()) yield wait;
      this.bytesFound += sliceBytes;
      if (!held.add(sliceBytes)) throw new Violation('long lists wait for each other', 'one that fits was refused');
      onGrowth();
      yield;
    }
  }
}
