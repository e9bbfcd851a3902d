import { Member, type MemberEnd, type MemberOptions, type PeerTransport } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { SimulatedDisk, VirtualClock } from '@quorate/simulated-ports';
import { restoreSnapshot } from '@quorate/snapshot';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { outcome } from './backup-check.ts';
import { Violation } from './violation.ts';

/** Time for a single member to apply its log and elect itself, in milliseconds. */
const electionMsMax = 60_000;

const noPeers: PeerTransport = {
  setHandler() {},
  send() {},
  sendSnapshot: (_message, body) => body.close(),
  addPeer() {},
  updatePeer() {},
  removePeer() {},
  activeSinceMs: () => undefined,
  stop: async () => {},
};

/**
 * Tries on copies of the disks what operators do after a disaster: forcing a new cluster of a member or a former one,
 * and starting a restored database with the old log. Throws a Violation.
 */
export async function checkRecoveries(cluster: SimulatedCluster): Promise<void> {
  const [running] = cluster.running;
  if (!running?.life) return;
  const {
    onApplied: _onApplied,
    onLeaderChanged: _onLeaderChanged,
    repair: _repair,
    ...usual
  } = cluster.optionsOf(running, running.life);
  const onCopyOf = ({ disk: original }: SimulatedMember) => {
    const disk = new SimulatedDisk();
    for (const path of original.paths()) disk.place(path, original.contents(path) ?? new Uint8Array(0));
    return { ...usual, disk, clock: new VirtualClock(), logger: silentLogger, createTransport: () => noPeers };
  };
  await checkOldLogRefused(onCopyOf(running));
  // Former members were learners or voters, and may or may not know that they were removed.
  const former = cluster.members.findLast((machine) => machine.isGone && cluster.wasTold(machine) && hasLog(machine));
  const machine = former ?? running;
  await checkForced(machine, onCopyOf(machine));
}

/** A member whose disk hung from its first start has none, and there is nothing to force. */
function hasLog({ disk }: SimulatedMember): boolean {
  return disk.paths().some((path) => path.startsWith('/data/member/wal/') && path.endsWith('.wal'));
}

type Options = MemberOptions & { readonly clock: VirtualClock };

async function checkOldLogRefused(options: Options): Promise<void> {
  const { disk, clock } = options;
  const dataDirectory = '/restored';
  await restoreSnapshot({ disk, snapshotPath: '/data/member/snap/db', skipHashCheck: true, dataDirectory });
  const opening = Member.open({ ...options, dataDirectory, walDirectory: '/data/member/wal' }, () => {});
  const result = await outcome(opening, clock).then(() => 'it starts', String);
  if (!result.includes('do not belong together')) throw new Violation('a restore refuses the old log', result);
}

async function checkForced({ name, isGone }: SimulatedMember, options: Options): Promise<void> {
  const { clock } = options;
  let end: MemberEnd | undefined;
  const opening = Member.open({ ...options, forceNewCluster: true }, (how) => {
    end = how;
  });
  const member = await outcome(opening, clock).catch((error) => {
    // It may also have been replaced because its files are damaged.
    if (!isGone) throw error;
  });
  if (!member) return;
  member.start();
  const leadsAlone = () => member.leadership.isLeader && member.state.membership.list().length === 1;
  for (let ms = 0; ms < electionMsMax && !end && !leadsAlone(); ms += 500) await clock.advance(500);
  const problem = end?.kind === 'failed' ? String(end.error) : leadsAlone() ? undefined : 'it does not lead alone';
  await outcome(member.stop(), clock);
  if (problem) throw new Violation('a forced cluster works or is refused', `${name}: ${problem}`);
}
