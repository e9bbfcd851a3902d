import type { DatabaseRequest, Member, MemberOptions } from '@quorate/member';
import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/simulated-ports';
import type { Trace } from '../trace/trace.ts';
import type { Life } from './member-life.ts';

import type { SimulatedMember } from './simulated-member.ts';
import type { SimulatedNetwork } from './simulated-network.ts';

/** How long a member waits for another one's database, in milliseconds. */
const answerMsMax = 5_000;
const chunkMs = 0.5;

/** Long enough for a running member to acknowledge entries that the database lacks. */
const transferMsMax = 500;

/** More disk operations than fetching a database takes, or installing it and starting with it. */
const operationsMax = 80;

interface Cluster {
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly trace: Trace;
  byUrls(urls: readonly string[]): SimulatedMember | undefined;
}

/** Lets members repair their databases, and cuts the power in the middle of most attempts. */
export class Repairs {
  /** Whether repairs are interrupted. */
  isUnreliable = true;
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('repairs');
  }

  optionsOf(machine: SimulatedMember, life: Life): Pick<MemberOptions, 'repair' | 'scrubBytesPerSecond'> {
    if (machine.disk.paths().some((path) => path.endsWith('.fetched'))) this.#mayCutPower(machine);
    return {
      scrubBytesPerSecond: 10 * 2 ** 20,
      repair: {
        damage: life.damage,
        repairsMax: Number.POSITIVE_INFINITY,
        fetchDatabase: (urls, request) => this.#fetch(machine, life, urls, request),
      },
    };
  }

  async *#fetch(machine: SimulatedMember, life: Life, urls: readonly string[], request: DatabaseRequest) {
    const { network, trace } = this.#cluster;
    const source = this.#cluster.byUrls(urls);
    const isOpen = () => source !== undefined && network.isOpen(machine.id, source.id);
    const asked = source && isOpen() ? source.call((member) => chunksOf(member, request)) : undefined;
    const answer = await Promise.race([asked?.catch((error: Error) => error), pause(life.clock, answerMsMax)]);
    // Nothing continues in a process that has died meanwhile.
    await pause(life.clock, this.#random.below(transferMsMax));
    if (!Array.isArray(answer)) throw answer ?? new Error('no answer');
    trace.tell(machine.name, () => `fetches the database of ${source?.name}`);
    this.#mayCutPower(machine);
    for (const chunk of answer) {
      await pause(life.clock, chunkMs);
      if (!isOpen()) throw new Error('connection lost');
      yield chunk;
    }
  }

  #mayCutPower(machine: SimulatedMember): void {
    if (!this.isUnreliable || this.#random.below(3) === 0) return;
    machine.spoilDisk((trouble) => {
      trouble.operationsToPowerCut ??= 1 + this.#random.below(operationsMax);
    });
  }
}

async function chunksOf(member: Member, request: DatabaseRequest): Promise<Uint8Array[]> {
  const body = await member.databaseFor(request);
  try {
    const chunks: Uint8Array[] = [];
    for await (const chunk of body.chunks) chunks.push(chunk.slice());
    return chunks;
  } finally {
    body.close();
  }
}
