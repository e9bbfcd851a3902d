import type { MemberEnd, MemberSettings } from '@quorate/member';
import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { clusterMember, restoreSnapshot } from '@quorate/snapshot';
import { restoredAlone, runAlone } from '../cluster/run-alone.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { rollBack } from '../faults/damage-file.ts';
import { outcome } from './backup-check.ts';
import { Violation } from './violation.ts';

/** Time for a single member to apply its log and elect itself, in milliseconds. */
const electionMsMax = 60_000;

/**
 * Tries on copies of the disks what operators do after a disaster: forcing a new cluster of a member or a former one,
 * starting a restored database with the old log, and starting a member without its disk or on a copy from when it was
 * alone. Throws a Violation.
 */
export async function checkRecoveries(cluster: SimulatedCluster): Promise<void> {
  const [running] = cluster.running;
  if (!running?.life) return;
  const settings = cluster.settingsOf(running);
  const onCopyOf = ({ disk: original }: SimulatedMember) => {
    const disk = new SimulatedDisk();
    for (const path of original.paths()) disk.place(path, original.contents(path) ?? new Uint8Array(0));
    return { settings, disk, clock: new VirtualClock() };
  };
  await checkOldLogRefused(onCopyOf(running));
  await checkSecondCluster(running, settings);
  await checkOldCopyStops(onCopyOf(running));
  // Former members were learners or voters, and may or may not know that they were removed.
  const former = cluster.members.findLast((machine) => machine.isGone && cluster.wasTold(machine) && hasLog(machine));
  const machine = former ?? running;
  await checkForced(machine, onCopyOf(machine));
}

/** A member whose disk hung from its first start has none, and there is nothing to force. */
function hasLog({ disk }: SimulatedMember): boolean {
  return disk.paths().some((path) => path.startsWith('/data/member/wal/') && path.endsWith('.wal'));
}

interface Copy {
  readonly settings: MemberSettings;
  readonly disk: SimulatedDisk;
  readonly clock: VirtualClock;
}

async function checkOldLogRefused({ settings, disk, clock }: Copy): Promise<void> {
  const dataDirectory = '/restored';
  await restoreSnapshot({ disk, snapshotPath: '/data/member/snap/db', skipHashCheck: true, dataDirectory });
  const opening = runAlone({ ...settings, dataDirectory, walDirectory: '/data/member/wal' }, { disk, clock });
  const result = await outcome(opening, clock).then(() => 'it starts', String);
  if (!result.includes('do not belong together')) throw new Violation('a restore refuses the old log', result);
}

/** The flags of kubeadm's first member name only itself, so with an empty disk it founds its cluster again. */
async function checkSecondCluster({ id, url, name, member }: SimulatedMember, usual: MemberSettings): Promise<void> {
  const former = member && { clusterId: member.clusterId, members: member.state.membership.list() };
  if (!former || former.members.length < 2) return;
  const members = [clusterMember({ id, peerUrls: [url] })];
  const founding = { state: 'new', memberId: id, clusterId: former.clusterId, members } as const;
  const settings = { ...usual, initialCluster: { members: new Map([[name, [url]]]), founding } };
  const clock = new VirtualClock();
  let result = 'it goes on';
  const opening = runAlone(settings, { disk: new SimulatedDisk(), clock, former }, (end) => {
    result = end.kind === 'failed' ? String(end.error) : end.kind;
  });
  const running = await outcome(opening, clock);
  await clock.advance(5 * settings.electionMs);
  await outcome(running.stop(), clock);
  if (!result.includes('has founded a second cluster')) throw new Violation('one cluster per id', result);
}

/** A member was restored alone, and others were added after its directory had been copied. */
async function checkOldCopyStops({ settings: usual, disk, clock }: Copy): Promise<void> {
  const settings = restoredAlone(usual, '/restored');
  await restoreSnapshot({
    disk,
    snapshotPath: '/data/member/snap/db',
    skipHashCheck: true,
    dataDirectory: '/restored',
  });
  const { member, stop } = await outcome(runAlone(settings, { disk, clock }), clock);
  await outcome(stop(), clock);
  rollBack(disk, disk.copy(), '/restored');
  const members = [member.id, member.id + 1n].map((id) => clusterMember({ id, peerUrls: [`http://${id}:2380`] }));
  const former = { clusterId: member.clusterId, origin: member.gate.shown, members };
  let result = 'it goes on';
  const opening = runAlone(settings, { disk, clock, former }, (end) => {
    result = end.kind === 'failed' ? String(end.error) : end.kind;
  });
  const running = await outcome(opening, clock);
  await clock.advance(5 * settings.electionMs);
  await outcome(running.stop(), clock);
  if (!result.includes('has founded a second cluster')) throw new Violation('one cluster per id', result);
}

async function checkForced({ name, isGone }: SimulatedMember, { settings, disk, clock }: Copy): Promise<void> {
  let end: MemberEnd | undefined;
  const opening = runAlone({ ...settings, forceNewCluster: true }, { disk, clock }, (how) => {
    end = how;
  });
  const running = await outcome(opening, clock).catch((error) => {
    // It may also have been replaced because its files are damaged.
    if (!isGone) throw error;
  });
  if (!running) return;
  const { member } = running;
  const leadsAlone = () => member.leadership.isLeader && member.state.membership.list().length === 1;
  for (let ms = 0; ms < electionMsMax && !end && !leadsAlone(); ms += 500) await clock.advance(500);
  const problem = end?.kind === 'failed' ? String(end.error) : leadsAlone() ? undefined : 'it does not lead alone';
  await outcome(running.stop(), clock);
  if (problem) throw new Violation('a forced cluster works or is refused', `${name}: ${problem}`);
}
