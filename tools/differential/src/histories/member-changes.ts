import { join } from 'node:path';
import { AlarmAction, AlarmType, services } from '@quorate/protocol';
import { type Cluster, Fault } from './cluster.ts';
import { type ListedMember, Machine } from './machine.ts';
import { type Program, runTool } from './programs.ts';

const members = services['etcdserverpb.Cluster'];

/** Waits until all running members have applied a change of the membership. */
async function everyoneLists(cluster: Cluster, what: string, has: (list: ListedMember[]) => boolean): Promise<void> {
  for (const machine of cluster.machines.filter(({ isUp }) => isUp)) {
    await cluster.until(`${machine} lists ${what}`, async () => {
      if (!has(await machine.membersForPeers())) throw new Error('it does not');
    });
  }
}

/** Starts a new cluster. */
export async function found(cluster: Cluster, program: Program, size: number): Promise<void> {
  for (let count = 0; count < size; count++) cluster.machines.push(await cluster.newMachine(program));
  cluster.tell(`found a cluster of ${cluster.machines.join(', ')}`);
  for (const machine of cluster.machines) cluster.start(machine);
  await cluster.caughtUp();
  await cluster.hasVersion(program.minor);
}

export async function add(cluster: Cluster, through: Machine, program: Program, isLearner: boolean): Promise<Machine> {
  await removeAbsent(cluster, through);
  const machine = await cluster.newMachine(program);
  machine.isLearner = isLearner;
  cluster.tell(`add ${machine} through ${through}`);
  const find = (list: ListedMember[]) => list.find(({ peerUrls }) => peerUrls.includes(machine.peerUrl));
  // The second voter takes the quorum away, so a repeated call would get no response.
  await cluster.until(`${through} adds a member`, async () => {
    if (find(await through.membersForPeers()) !== undefined) return;
    await cluster.call(through, members.MemberAdd, { peerUrls: [machine.peerUrl], isLearner });
  });
  await everyoneLists(cluster, machine.name, (list) => find(list) !== undefined);
  cluster.machines.push(machine);
  cluster.start(machine, ['--initial-cluster-state=existing']);
  await cluster.caughtUp();
  return machine;
}

/** If etcd lists the learner as a voter, it cannot be promoted. Quorate corrects that if it can. */
export async function promote(cluster: Cluster, through: Machine, machine: Machine): Promise<void> {
  if (machine.isMislisted) {
    const hasQuorate = cluster.servers.some(({ program }) => program.kind === 'quorate');
    // Later releases ignore the role in an update, so they keep the wrong one.
    const isKept = cluster.machines.some(({ program }) => program.kind === 'etcd' && !program.mislistsLearners);
    if (!hasQuorate || isKept) return remove(cluster, through, machine);
    await everyoneLists(cluster, `${machine}`, (list) =>
      list.some(({ id, isLearner }) => id === machine.id && isLearner),
    );
    machine.isMislisted = false;
  }
  cluster.tell(`promote ${machine} through ${through}`);
  // Before 3.5.28, a follower forwards the call without the token.
  const target = cluster.ledger.isAuthEnabled ? () => cluster.leader() : async () => through;
  await cluster.ensure(target, members.MemberPromote, { id: machine.id }, /only promote a learner member$/);
  machine.isLearner = false;
  await cluster.caughtUp();
}

export async function remove(cluster: Cluster, through: Machine, machine: Machine): Promise<void> {
  cluster.tell(`remove ${machine} through ${through}`);
  // It exits by itself.
  machine.isUp = false;
  await cluster.ensure(through, members.MemberRemove, { id: machine.id }, /member not found/);
  cluster.machines = cluster.machines.filter((other) => other !== machine);
  cluster.absent = cluster.absent.filter((other) => other !== machine);
  await everyoneLists(cluster, `no ${machine.name}`, (list) => list.every(({ id }) => id !== machine.id));
  await discard(machine);
  await cluster.caughtUp();
}

/** A member that never returns takes the learner's place, and keeps any program from raising the cluster version. */
export async function removeAbsent(cluster: Cluster, through: Machine): Promise<void> {
  for (const absent of cluster.absent) await remove(cluster, through, absent);
}

async function discard(machine: Machine): Promise<void> {
  await machine.stop('SIGKILL');
  await machine.process.wipe();
}

/** Gives a member another peer URL. */
export async function move(cluster: Cluster, through: Machine, machine: Machine): Promise<void> {
  const url = await Machine.newPeerUrl();
  cluster.tell(`move ${machine} to ${url} through ${through}`);
  await cluster.ensure(through, members.MemberUpdate, { id: machine.id, peerUrls: [url] });
  machine.isMislisted ||= machine.isLearner && through.program.mislistsLearners === true;
  machine.wasMislisted ||= machine.isMislisted;
  await everyoneLists(cluster, url, (list) => list.some(({ peerUrls }) => peerUrls.includes(url)));
  await machine.stop();
  machine.peerUrl = url;
  cluster.start(machine);
}

/** Stops a member, and starts a program on its data directory. */
export async function restart(
  cluster: Cluster,
  machine: Machine,
  signal: 'SIGTERM' | 'SIGKILL',
  program = machine.program,
): Promise<void> {
  cluster.tell(`${signal === 'SIGKILL' ? 'kill' : 'stop'} ${machine}, and start ${program.name}`);
  await machine.stop(signal);
  machine.program = program;
  cluster.start(machine);
  await cluster.caughtUp();
}

/** The same while the alarm CORRUPT is raised, which every member must heed until it is disarmed. */
export async function restartUnderAlarm(cluster: Cluster, machine: Machine, program: Program): Promise<void> {
  const { Alarm } = services['etcdserverpb.Maintenance'];
  const alarm = { memberId: machine.id, alarm: AlarmType.Corrupt };
  cluster.tell(`raise CORRUPT for ${machine}, stop it, and start ${program.name}`);
  await cluster.ensure(machine, Alarm, { action: AlarmAction.Activate, ...alarm });
  await machine.stop();
  machine.program = program;
  cluster.start(machine);
  for (const each of cluster.servers) {
    await cluster.until(`${each} refuses a write`, async () => {
      const outcome = await cluster
        .call(each, services['etcdserverpb.KV'].Put, { key: Buffer.from('alarm') })
        .catch(String);
      if (typeof outcome !== 'string') throw new Fault(`${each} acknowledges a write under CORRUPT`);
      if (!outcome.includes('corrupt cluster')) throw new Error(outcome);
    });
  }
  await cluster.ensure(machine, Alarm, { action: AlarmAction.Deactivate, ...alarm });
}

/** Keeps one member, which becomes a cluster of its own. No client may be writing. */
export async function forceNewCluster(cluster: Cluster, machine: Machine): Promise<void> {
  cluster.tell(`--force-new-cluster on ${machine}`);
  await Promise.all([machine.stop(), ...cluster.machines.filter((other) => other !== machine).map(discard)]);
  const learners = [...cluster.machines, ...cluster.absent].filter(({ isLearner }) => isLearner);
  [cluster.machines, cluster.absent] = [[machine], []];
  cluster.start(machine, ['--force-new-cluster']);
  await cluster.caughtUp();
  if (machine.program.kind === 'quorate') return;
  // etcd before 3.5.25 keeps a learner that is in its last snapshot.
  const listed = await cluster.until(`${machine} lists its members`, () => machine.membersForPeers());
  cluster.absent = learners.filter((learner) => listed.some(({ id }) => id === learner.id));
}

/** Replaces the cluster with one that a program has restored from a snapshot. No client may be writing. */
export async function restore(cluster: Cluster, from: Machine, program: Program, size: number): Promise<void> {
  cluster.tell(`restore a snapshot of ${from} on ${size} of ${program.name}`);
  const file = join(from.process.folder, 'snapshot.db');
  await cluster.until('a snapshot is saved', () => cluster.asRoot(from, (token) => from.saveSnapshot(file, token)));
  await Promise.all(cluster.machines.map(discard));
  // The first machines are used again.
  cluster.machines = cluster.machines.slice(0, size);
  while (cluster.machines.length < size) cluster.machines.push(await cluster.newMachine(program));
  cluster.absent = [];
  cluster.generation++;
  cluster.hasRunQuorate ||= program.kind === 'quorate';
  for (const machine of cluster.machines) {
    Object.assign(machine, { program, id: 0n, isLearner: false, isMislisted: false });
    const own = [`--name=${machine.name}`, `--initial-advertise-peer-urls=${machine.peerUrl}`];
    const target = `--data-dir=${machine.process.dataDir}`;
    const asEtcd = program.kind === 'quorate' ? ['--bump-revision=0'] : [];
    await runTool(program, ['snapshot', 'restore', file, target, ...own, ...asEtcd, ...cluster.initialFlags]);
  }
  for (const machine of cluster.machines) cluster.start(machine);
  await cluster.caughtUp();
}
