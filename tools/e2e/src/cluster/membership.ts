import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Etcdctl } from '../etcdctl/etcdctl.ts';
import type { MemberProcess } from '../process/member-process.ts';

/**
 * How long to retry, in milliseconds. Membership changes are refused until every member has been connected for five
 * seconds.
 */
const changeMsMax = 30_000;

/** Adds a prepared member to a running cluster, starts it and waits until it serves clients. */
export async function addMember(members: readonly MemberProcess[], added: MemberProcess): Promise<void> {
  await change(members, ['member', 'add', added.name, `--peer-urls=${added.peerUrl}`]);
  added.start([...members, added], 'existing');
  await added.ready();
}

/** Removes a member from the cluster through the other members. The caller has to stop its process. */
export async function removeMember(members: readonly MemberProcess[], removed: MemberProcess): Promise<void> {
  const [id = ''] = await memberRow(members, removed);
  await change(members, ['member', 'remove', id]);
}

/** A member's row in `member list`: id, state, name, peer URLs, client URLs, and whether it is a learner. */
export async function memberRow(members: readonly MemberProcess[], wanted: MemberProcess): Promise<string[]> {
  const rows = (await ask(members).output(['member', 'list'])).trim().split('\n');
  const row = rows.map((line) => line.split(', ')).find((columns) => columns[3] === wanted.peerUrl);
  assert.ok(row, `${wanted.name} is no member`);
  return row;
}

/** Changes the membership through the first member, once the cluster counts as healthy. */
export async function change(members: readonly MemberProcess[], words: readonly string[]): Promise<void> {
  for (const endMs = performance.now() + changeMsMax; ;) {
    const { status, stderr } = await ask(members).run(words);
    if (status === 0) return;
    assert.match(stderr, /unhealthy cluster/, `etcdctl ${words.join(' ')}: ${stderr}`);
    assert.ok(performance.now() < endMs, `the cluster stays unhealthy: ${stderr}`);
    await sleep(200);
  }
}

function ask(members: readonly MemberProcess[]): Etcdctl {
  return new Etcdctl('3.5', [members[0]?.endpoint ?? '']);
}
