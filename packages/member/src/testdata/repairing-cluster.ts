import type { SimulatedDisk } from '@quorate/ports/simulated';
import { repairs } from '../assembly/open-member.ts';
import type { Damage } from '../state/database-damage.ts';
import type { DatabaseRequest, RepairOptions } from '../boot/repair/repair-options.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import { TestCluster, type TestMember } from './test-cluster.ts';

export const databasePath = '/data/member/snap/db';

/** Large enough for a page of its own, which later writes leave alone. */
export const coldValue = 'a cold value '.repeat(1000);

/** A cluster whose members scrub their databases and fetch those of the others. */
export class RepairingCluster extends TestCluster {
  repair: Partial<RepairOptions> | undefined = {};
  #damage: Damage | undefined;

  /** Starts the members and writes the key `cold`. */
  static override async started(size: number, overrides: Partial<MemberOptions> = {}): Promise<RepairingCluster> {
    const cluster = new RepairingCluster(size, { walSegmentBytes: 32 * 1024, ...overrides });
    await cluster.start();
    await cluster.leader.put('cold', coldValue);
    for (let at = 0; at < 8; at++) await cluster.leader.put(`filler ${at}`, 'x'.repeat(3000));
    await cluster.clock.advance(500);
    return cluster;
  }

  override optionsOf(member: TestMember): MemberOptions {
    const options = super.optionsOf(member);
    const repair: RepairOptions = {
      fetchDatabase: this.#fetch.bind(this),
      hashOf: async (urls, _request, revision) => this.at(urls).hashForPeer(revision),
      membersOf: options.membersOf,
      freeBytes: async () => Number.POSITIVE_INFINITY,
      isMounted: async () => false,
      keepsOutvoted: false,
      knownPeerUrls: [],
      ignoresStoredUrls: false,
      damage: this.#damage,
      ...this.repair,
    };
    const isOn = repairs({ ...options, autoRepair: this.repair !== undefined });
    return { ...options, scrubBytesPerSecond: 2 ** 20, repair: isOn ? repair : undefined };
  }

  /** Waits until a member ends because of damage, and starts it again as the server does. */
  async restartDamaged(member: TestMember): Promise<void> {
    await this.clock.runUntil(() => member.end !== undefined, 120_000);
    if (member.end?.kind !== 'damaged') throw new Error(`the member ended as ${member.end?.kind}`);
    this.#damage = member.end.damage;
    member.end = undefined;
    await member.stop();
    await member.start().finally(() => {
      this.#damage = undefined;
    });
  }

  /** The members' hashes, once all have applied everything. */
  async hashes(): Promise<Set<number>> {
    await this.clock.advance(3000);
    const hashes = await this.finish(Promise.all(this.running.map(({ member }) => member.state.store.hashKv(0))));
    return new Set(hashes.map(({ hash }) => hash));
  }

  async *#fetch(urls: readonly string[], request: DatabaseRequest): AsyncGenerator<Uint8Array> {
    const body = await this.at(urls).databaseFor(request);
    try {
      yield* body.chunks;
    } finally {
      body.close();
    }
  }
}

/** Flips a bit in every copy of the cold value in a member's database. */
export function damageColdValue({ disk }: TestMember): void {
  const file = Buffer.from(disk.contents(databasePath) ?? []);
  for (let at = file.indexOf(coldValue); at >= 0; at = file.indexOf(coldValue, at + coldValue.length)) {
    disk.flipBit(databasePath, at + 100, 1);
  }
}

/** Changes the last byte of the latest record, without the member noticing. */
export function changeRecord({ member }: TestMember, bits = 1): void {
  const { backend } = member.state;
  const cursor = backend.bucket('key').cursor();
  cursor.last();
  const [key, value] = [cursor.key.slice(), cursor.value?.slice() as Uint8Array];
  value[value.length - 1] = (value.at(-1) as number) ^ bits;
  backend.put('key', key, value);
}

export async function stoppedFollower(cluster: RepairingCluster): Promise<TestMember> {
  const victim = cluster.follower;
  await victim.stop();
  return victim;
}

export function filesOf(disk: SimulatedDisk): Map<string, Uint8Array> {
  return new Map(disk.paths().map((path) => [path, disk.contents(path)?.slice() ?? new Uint8Array(0)]));
}

