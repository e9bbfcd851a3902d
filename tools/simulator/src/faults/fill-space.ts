import type { Member } from '@quorate/member';
import { AlarmAction, AlarmRequest, AlarmType, DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import { Violation } from '../checks/violation.ts';
import { asRoot } from '../clients/as-root.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

const key = Buffer.from('fill');
const valueBytes = 128 * 1024;
const putsMax = 60;
const settleMs = 500;

/** The operator's tools for this task. */
export interface SpaceTools {
  readonly cluster: SimulatedCluster;
  /** Calls a running member. Returns false if none answered. */
  readonly attempt: (action: (member: Member) => Promise<unknown>) => Promise<boolean>;
  readonly sleep: (ms: number) => Promise<void>;
  /** Compacts everything that is not in use. */
  readonly compact: () => Promise<unknown>;
  readonly defragmentAll: () => Promise<void>;
}

/**
 * Fills the database up to its quota, which raises the alarm. From then on, writes that add data must be refused, while
 * deletions still work. Then follows the usual procedure: delete, compact, defragment and clear the alarm. After that,
 * writes must work again.
 */
export async function fillSpace(tools: SpaceTools, restMs: number): Promise<void> {
  const { sleep } = tools;
  if (await fill(tools)) {
    await checkRefused(tools);
    await sleep(restMs);
  }
  // Do this even if nobody could say whether the alarm was raised.
  await makeRoom(tools);
}

/** Repeats the procedure until every member has room. */
export async function makeRoom(tools: SpaceTools): Promise<void> {
  while (!(await tryToMakeRoom(tools))) await tools.sleep(settleMs);
}

/** Whether the alarm is still active on any member. Until it is cleared, all members refuse writes. */
export function isAlarmRaised(cluster: SimulatedCluster): boolean {
  return cluster.running.some(({ member }) => member?.state.alarms.isActive(AlarmType.Nospace));
}

/** Whether every running member has room for writes. */
export function hasRoomEverywhere(cluster: SimulatedCluster): boolean {
  return cluster.running.every(({ member }) => member?.hasRoomFor(2 * valueBytes));
}

/** Fills the database. Returns true once the alarm is raised. */
async function fill({ attempt, sleep }: SpaceTools): Promise<boolean> {
  const value = Buffer.alloc(valueBytes, 'x');
  const put = PutRequest.create({ key, value });
  let isRaised = false;
  for (let puts = 0; puts < putsMax && !isRaised; puts++) {
    await attempt(async (member) => {
      if (member.hasRoomFor(valueBytes + 256)) await member.propose('put', put, PutRequest.encode(put), asRoot(member));
      else {
        const raise = AlarmRequest.create({
          action: AlarmAction.Activate,
          memberId: member.id,
          alarm: AlarmType.Nospace,
        });
        await member.propose('alarm', raise, AlarmRequest.encode(raise));
        isRaised = true;
      }
    });
    await sleep(20);
  }
  return isRaised;
}

/** Checks that a running member, whichever it is, refuses writes while the alarm is raised. */
async function checkRefused({ attempt, cluster }: SpaceTools): Promise<void> {
  // These members disarm it themselves after any compaction.
  if (cluster.settings.autoDefragRatio > 0) return;
  const put = PutRequest.create({ key: Buffer.from('too much'), value: Buffer.from('x') });
  let taken: string | undefined;
  await attempt(async (member) => {
    await member.propose('put', put, PutRequest.encode(put), asRoot(member));
    taken = `m${member.id}`;
  });
  if (taken !== undefined)
    throw new Violation('no write beyond the quota', `${taken} took one while the alarm was raised`);
}

/** Tries to make room. Returns true if every member has room, no alarm is left, and a write succeeded. */
async function tryToMakeRoom(tools: SpaceTools): Promise<boolean> {
  const { attempt, sleep, compact, defragmentAll } = tools;
  const remove = DeleteRangeRequest.create({ key });
  if (
    !(await attempt((member) =>
      member.propose('deleteRange', remove, DeleteRangeRequest.encode(remove), asRoot(member)),
    ))
  )
    return false;
  await compact();
  await sleep(settleMs);
  await defragmentAll();
  if (!hasRoomEverywhere(tools.cluster)) return false;
  const isQuiet = await attempt(async (member) => {
    await member.linearizableBarrier();
    for (const { memberId } of member.state.alarms.list(AlarmType.Nospace)) {
      const end = AlarmRequest.create({ action: AlarmAction.Deactivate, memberId, alarm: AlarmType.Nospace });
      const { revision } = await member.propose('alarm', end, AlarmRequest.encode(end));
      tools.cluster.history.checkTold('alarm', revision);
    }
    const put = PutRequest.create({ key, value: Buffer.from('room again') });
    await member.propose('put', put, PutRequest.encode(put), asRoot(member));
  });
  return isQuiet;
}
