import type { Machine, Mounts, Network } from '@quorate/member';
import { announcedEntryKinds, type Member } from '@quorate/member';
import { type Logger, pause } from '@quorate/ports';
import type { Violations } from '../checks/violation.ts';
import type { Settings } from '../run/settings.ts';
import type { Backups } from './backups.ts';
import type { Life } from './member-life.ts';
import { noNetwork } from './run-alone.ts';
import type { MemberProcess, SimulatedMember } from './simulated-member.ts';
import { type PeerCluster, SimulatedPeers } from './simulated-peers.ts';
import { SimulatedTransport } from './simulated-transport.ts';

/** How often a member that stops looks whether its calls have ended, in milliseconds. */
const drainLookMs = 5;

export interface MachineCluster extends PeerCluster {
  readonly settings: Settings;
  readonly violations: Violations;
  readonly members: readonly SimulatedMember[];
  readonly backups: Backups | undefined;
  readonly autoReplace: { readonly unmounted: ReadonlySet<SimulatedMember> } | undefined;
  loggerOf(machine: SimulatedMember, process: MemberProcess): Logger;
  hooksOf(machine: SimulatedMember, process: MemberProcess): NonNullable<Machine['hooks']>;
  /** Called when a member has opened its files. */
  opened(machine: SimulatedMember, life: Life, member: Member): void;
}

/** What the simulator gives a member in place of a real machine. */
export function simulatedMachine(cluster: MachineCluster, machine: SimulatedMember, process: MemberProcess): Machine {
  const logger = cluster.loggerOf(machine, process);
  return {
    clock: process.life.clock,
    random: cluster.random.fork(`member ${machine.id} ${process.life.number}`),
    disk: machine.disk,
    log: { named: () => logger },
    hooks: cluster.hooksOf(machine, process),
    memoryBytes: cluster.settings.memoryBytes,
    mounts: mountsOf(cluster, machine, process),
    freeBytes: async () => (machine.trouble.isFull ? 0 : Number.POSITIVE_INFINITY),
    openBackupStorage: async (_settings, member) =>
      cluster.backups?.storageOf(process.life, member) ?? Promise.reject(new Error('the run has no backups')),
    async openNetwork(sharing) {
      const life = process.beginLife();
      const { violations, settings } = cluster;
      const random = cluster.random.fork(`server ${machine.name} ${life.number}`);
      life.ports = { sharing, random, logger, violations, quotaBytes: settings.quotaBytes };
      return networkOf(cluster, machine, life);
    },
  };
}

/** The data of every second machine is on the file system of its parent directory, where a marker outlives it. */
function mountsOf({ autoReplace, members }: MachineCluster, machine: SimulatedMember, process: MemberProcess): Mounts {
  return {
    async isMounted() {
      if (!autoReplace?.unmounted.has(machine)) return true;
      process.life.hadDiskFault = true;
      return false;
    },
    findWitness: async () => machine.marker,
    async record(_directory, otherUrls, memberId) {
      if (members.indexOf(machine) % 2 === 1) machine.marker = { path: '/.data.quorate', otherUrls, memberId };
    },
  };
}

function networkOf(cluster: MachineCluster, machine: SimulatedMember, life: Life): Network {
  const peers = new SimulatedPeers(cluster, machine, life);
  cluster.repairs.starts(machine);
  return {
    createTransport({ memberId, fingerprint, gate }) {
      if (!life.clock.isDead) machine.id = memberId;
      Object.assign(life, { fingerprint, gate });
      const entryKinds = machine.isEtcd ? 'etcd' : new Set(announcedEntryKinds);
      const urlsOf = (id: bigint) => cluster.members.flatMap((each) => (each.id === id ? each.url : []));
      return new SimulatedTransport(cluster.network, memberId, life, entryKinds, urlsOf);
    },
    remote: peers.remote,
    peers,
    callers: noNetwork.callers,
    onFounding(isFounding) {
      life.isFounding = isFounding;
    },
    async listen({ member, defragmenter, backups }) {
      // Nothing continues in a process that has died meanwhile.
      if (life.clock.isDead) await new Promise(() => {});
      Object.assign(life, { member, defragmenter, backups });
      cluster.opened(machine, life, member);
    },
    servePeers() {},
    serveClients() {
      life.isServing = true;
    },
    async drainClients(graceMs) {
      if (life.member) life.stopping = life.member;
      life.member = undefined;
      const untilMs = life.clock.monotonicMs() + graceMs;
      void life.server?.grpc.shutdown(graceMs);
      // A watch keeps a real one waiting, and its peers can ask it meanwhile.
      const hasFailed = life.stopping?.hasFailed === true;
      while ((hasFailed || life.callers.size > 0) && life.clock.monotonicMs() < untilMs) {
        await pause(life.clock, drainLookMs);
      }
    },
    async close() {},
  };
}
