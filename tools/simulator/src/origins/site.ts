import type { Member } from '@quorate/member';
import { type MemberSettings, type RunningMember, runMember } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { SeededRandom, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { KeyValue, PutRequest, RangeRequest } from '@quorate/protocol';
import { restoreSnapshot } from '@quorate/snapshot';
import { clusterIdFromMemberIds, parseInitialCluster } from '@quorate/snapshot/cluster';
import { outcome } from '../checks/backup-check.ts';
import { simulatedPasswords } from '../cluster/simulated-passwords.ts';
import { Switchboard } from './switchboard.ts';

export const names = ['m1', 'm2', 'm3'] as const;
export type Name = (typeof names)[number];

const urlOf = (name: Name) => `http://${name}:2380`;
const initialCluster = names.map((name) => `${name}=${urlOf(name)}`).join();

/** Short, because nothing is slow here. */
const electionMs = 500;

/** Three machines, and what an operator can do with them. */
export class Site {
  /** The default time is so early that a restore takes the clock for one that has not been set. */
  readonly clock = new VirtualClock({ wallStartMs: Date.UTC(2027, 0, 1) });
  readonly disks = new Map(names.map((name) => [name, new SimulatedDisk()]));
  /** Why each member has last exited. */
  readonly errors = new Map<Name, string>();
  /** Members that follow a leader after their next start, but never publish themselves. */
  readonly stalled = new Set<Name>();
  readonly #switchboard = new Switchboard(this.clock);
  readonly #running = new Map<Name, Promise<RunningMember | undefined>>();
  readonly #random: SeededRandom;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  /** Starts a member, unless it runs. */
  start(name: Name, token: string, forceNewCluster = false): void {
    if (this.#running.has(name)) return;
    const ended = (error: unknown) => {
      this.errors.set(name, String(error));
      this.#running.delete(name);
      return undefined;
    };
    const hit = (point: string) => (point === 'beforePublishing' ? new Promise<void>(() => {}) : undefined);
    const machine = {
      ...(this.stalled.has(name) && { hooks: { failpoints: { hit, skips: () => false } } }),
      clock: this.clock,
      random: new SeededRandom(this.#random.below(2 ** 32)),
      disk: this.#diskOf(name),
      log: { named: () => silentLogger },
      memoryBytes: Number.POSITIVE_INFINITY,
      mounts: { isMounted: async () => true, findWitness: async () => undefined, async record() {} },
      freeBytes: async () => Number.POSITIVE_INFINITY,
      openBackupStorage: () => Promise.reject(new Error('there are no backups')),
      openNetwork: async () => this.#switchboard.open(urlOf(name)),
    };
    const settings = { ...settingsOf(name, token), forceNewCluster };
    const running = runMember(settings, machine, (end) => ended('error' in end ? end.error : end.kind));
    this.#running.set(name, running.catch(ended));
  }

  async stop(...stopped: readonly Name[]): Promise<void> {
    await outcome(Promise.all(stopped.map(async (name) => (await this.#running.get(name))?.stop())), this.clock);
    for (const name of stopped) this.#running.delete(name);
  }

  /** `etcdutl` records no fingerprint, and keeps the revision. */
  async restore(name: Name, database: Uint8Array, token: string, tool: 'quoratectl' | 'etcdutl'): Promise<void> {
    const disk = new SimulatedDisk();
    this.disks.set(name, disk);
    disk.place('/saved', database);
    const member = { name, initialCluster, initialClusterToken: token, initialAdvertisePeerUrls: urlOf(name) };
    const files = { disk, snapshotPath: '/saved', skipHashCheck: true, dataDirectory: '/data' };
    await restoreSnapshot({ ...files, ...member, ...(tool === 'etcdutl' && { bumpRevision: 0, isTemporary: true }) });
  }

  /** The database of a member that was stopped. */
  databaseOf(name: Name): Uint8Array {
    return this.#diskOf(name).contents('/data/member/snap/db')?.slice() ?? new Uint8Array(0);
  }

  /** Whether a member has acknowledged a write of this key. */
  async put(name: Name, key: string): Promise<boolean> {
    const member = this.#serving(name);
    if (!member?.leadership.hasLeader) return false;
    const request = PutRequest.create({ key: Buffer.from(key) });
    const [written] = await outcome(
      Promise.allSettled([member.propose('put', request, PutRequest.encode(request))]),
      this.clock,
    );
    return written.status === 'fulfilled';
  }

  keysAt(name: Name): string[] {
    const all = RangeRequest.create({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
    const { store } = this.#serving(name)?.state ?? {};
    return store?.range(all).kvs.map((kv) => Buffer.from(KeyValue.decode(kv).key).toString()) ?? [];
  }

  revisionAt(name: Name): number {
    return this.#serving(name)?.state.store.revision ?? 0;
  }

  originIdAt(name: Name): string | undefined {
    return this.#serving(name)?.gate.origin.id;
  }

  #serving(name: Name): Member | undefined {
    const station = this.#switchboard.stations.get(urlOf(name));
    return station?.isServing ? station.member : undefined;
  }

  #diskOf(name: Name): SimulatedDisk {
    return this.disks.get(name) as SimulatedDisk;
  }
}

function settingsOf(name: Name, token: string): MemberSettings {
  const members = parseInitialCluster(initialCluster, token);
  const [memberId = 0n] = members.flatMap((each) => (each.name === name ? [each.id] : []));
  const clusterId = clusterIdFromMemberIds(members.map(({ id }) => id));
  const passwords = simulatedPasswords(() => undefined, new SeededRandom(1));
  return {
    name,
    clientUrls: [`http://${name}:2379`],
    peerUrls: [urlOf(name)],
    initialCluster: {
      members: new Map(names.map((each) => [each, [urlOf(each)]])),
      founding: { state: 'new', memberId, clusterId, members },
    },
    auth: { tokens: { simpleTtlMs: 300_000 }, passwords, passwordChecksMax: 1 },
    dataDirectory: '/data',
    heartbeatMs: 100,
    electionMs,
    preVote: true,
    electionTickAdvance: true,
    requestBytesMax: 65_536,
    quotaBytes: Number.POSITIVE_INFINITY,
    // Old logs no longer begin at their first entry.
    snapshotEntries: 5,
    catchUpEntries: 5,
    walSegmentsMax: 5,
    walSegmentBytes: 16_384,
    snapshotFilesMax: 5,
    learnersMax: 1,
    strictReconfigCheck: true,
    scrubBytesPerSecond: 0,
  };
}
