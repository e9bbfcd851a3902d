import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { stopAndChange } from './damage/stop-and-change.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { hashesOf } from './harm/probe.ts';
import { Cluster } from './process/cluster.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import type { ServerKind } from './programs/server-program.ts';

/** A member that compares all members every second. The flag depends on the server. */
function comparing(kind: ServerKind): MemberOptions {
  return { kind, flags: [kind === 'etcd' ? '--experimental-corrupt-check-time=1s' : '--corrupt-check-time=1s'] };
}

/** A member that compares compaction hashes every second. The flags depend on the server. */
function comparingCompactions(kind: ServerKind): MemberOptions {
  const flags =
    kind === 'etcd'
      ? ['--experimental-compact-hash-check-enabled=true', '--experimental-compact-hash-check-time=1s']
      : ['--feature-gates=CompactHashCheck=true', '--compact-hash-check-time=1s'];
  return { kind, flags };
}

/** The flag that makes a member compare itself with the others before it serves clients. */
const initialCheck: Readonly<Record<ServerKind, readonly string[]>> = {
  etcd: ['--experimental-initial-corrupt-check=true'],
  quorate: ['--feature-gates=InitialCorruptCheck=true'],
};

/**
 * The second member runs a different server from the other two, so whichever leads compares itself with the other kind.
 */
const mixed = [
  ['etcd', 'quorate', 'etcd'],
  ['quorate', 'etcd', 'quorate'],
] as const;

async function responseOf(url: string): Promise<{ readonly status: number; readonly text: string }> {
  const response = await fetch(url);
  return { status: response.status, text: await response.text() };
}

/** Waits until a member has the expected alarms. */
async function untilAlarms(etcdctl: Etcdctl, expected: RegExp): Promise<void> {
  await expect.poll(() => etcdctl.output(['alarm', 'list']), { timeout: 120_000, interval: 100 }).toMatch(expected);
}

async function idOf(member: MemberProcess): Promise<string> {
  const row = (await new Etcdctl('3.5', [member.endpoint]).output(['endpoint', 'status'])).split(', ');
  return row[1] ?? '';
}

describe('a member whose data differs', () => {
  it('is found by the periodic comparison, which stops writes until the alarm is disarmed; it does not start with the initial check', async () => {
    await using cluster = await Cluster.start([comparing('quorate'), comparing('quorate'), comparing('quorate')]);
    const all = new Etcdctl('3.5', cluster.endpoints);
    await all.output(['put', 'k', 'value']);
    using view = new ClusterView();
    const { member: leader } = await view.leader(cluster.members);
    const odd = cluster.members.find((member) => member !== leader) as MemberProcess;
    const others = cluster.members.filter((member) => member !== odd);
    const sound = new Etcdctl('3.5', [leader.endpoint]);
    const oddId = await idOf(odd);

    await stopAndChange(odd);
    odd.restart();
    await odd.ready();
    await untilAlarms(sound, new RegExp(`^memberID:${BigInt(`0x${oddId}`)} alarm:CORRUPT $`, 'm'));
    for (const { endpoint } of others) {
      const refused = await new Etcdctl('3.5', [endpoint]).run(['put', 'k', 'refused']);
      expect(refused.status).toBe(1);
      expect(refused.stderr).toContain('etcdserver: corrupt cluster');
      expect(await responseOf(`${endpoint}/health`)).toEqual({
        status: 503,
        text: '{"health":"false","reason":"ALARM CORRUPT"}\n',
      });
      const ready = await responseOf(`${endpoint}/readyz/data_corruption`);
      expect(ready.status).toBe(503);
      expect(ready.text).toContain('alarm activated: CORRUPT');
    }
    expect(await sound.output(['get', 'k', '--print-value-only'])).toBe('value\n');

    await odd.stop();
    odd.restart(odd.kind, initialCheck.quorate);
    expect(await odd.ended()).toEqual({ code: 1, signal: null });
    expect(odd.log.tail()).toMatch(/found data inconsistency with peers/);
    await sound.output(['alarm', 'disarm']);
    await sound.output(['put', 'k', 'taken']);
    expect(await responseOf(`${leader.endpoint}/health`)).toMatchObject({ status: 200 });
  });

  it('is found by the initial check in the background if it starts before the others', async () => {
    await using cluster = await Cluster.start([{}, {}, { kind: 'etcd' }]);
    const [odd, ...others] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    await new Etcdctl('3.5', cluster.endpoints).output(['put', 'k', 'value']);
    const oddId = await idOf(odd);
    await stopAndChange(odd);
    await Promise.all(others.map((member) => member.stop()));
    odd.restart(odd.kind, initialCheck.quorate);
    await odd.log.waitFor('initial corruption check compared nothing', 60_000);
    for (const member of others) member.restart();
    await odd.ready();
    await odd.log.waitFor('initial corruption check found different hashes', 120_000);
    // If only one of the others has answered, no quorum agrees, and the alarm names nobody.
    await untilAlarms(
      new Etcdctl('3.5', [odd.endpoint]),
      new RegExp(`^(memberID:${BigInt(`0x${oddId}`)} )?alarm:CORRUPT`),
    );
    expect(odd.log.raw.join()).not.toContain('no corruption');
  });

  it('is found in a mixed cluster, whichever member compares', async () => {
    for (const kinds of mixed) {
      await using cluster = await Cluster.start(kinds.map(comparing));
      const [leader, odd] = cluster.members as [MemberProcess, MemberProcess];
      await new Etcdctl('3.5', cluster.endpoints).output(['put', 'k', 'value']);
      await stopAndChange(odd);
      odd.restart();
      await odd.ready();
      // One of the other two members leads. etcd 3.5 does not name the corrupt member.
      await untilAlarms(new Etcdctl('3.5', [leader.endpoint]), /alarm:CORRUPT/);
    }
  });

  it('is found in a mixed cluster by the hashes of a compaction', async () => {
    for (const kinds of mixed) {
      await using cluster = await Cluster.start(kinds.map(comparingCompactions));
      const [sound, odd] = cluster.members as [MemberProcess, MemberProcess];
      const all = new Etcdctl('3.5', cluster.endpoints);
      await all.output(['put', 'k', 'value']);
      await stopAndChange(odd);
      odd.restart();
      await odd.ready();
      await all.output(['put', 'other', 'value']);
      await all.output(['compact', '3']);
      await untilAlarms(new Etcdctl('3.5', [sound.endpoint]), /alarm:CORRUPT/);
    }
  });

  it('does not start in a mixed cluster with the initial check, while a correct member does', async () => {
    for (const kinds of mixed) {
      // etcd 3.5 only compares itself with the members in its latest log snapshot. Without a snapshot, it compares
      // nothing.
      await using cluster = await Cluster.start(kinds.map((kind) => ({ kind, flags: ['--snapshot-count=5'] })));
      const [sound, odd] = cluster.members as [MemberProcess, MemberProcess];
      const all = new Etcdctl('3.5', cluster.endpoints);
      for (let put = 0; put < 10; put++) await all.output(['put', 'k', `value ${put}`]);
      for (const member of [sound, odd]) {
        await member.bounce('SIGTERM', member.kind, initialCheck[member.kind]);
      }
      await stopAndChange(odd);
      odd.restart(odd.kind, initialCheck[odd.kind]);
      expect(await odd.ended()).toEqual({ code: 1, signal: null });
      expect(odd.log.tail()).toMatch(/found data inconsistency with peers/);
      if (odd.kind === 'quorate') expect(odd.log.raw.join()).toMatch(/checking passed.*"number-of-peers-checked":2/);
    }
  });

  it('is compared with etcd without a hash, at its start and after a repair, and says if it cannot be', async () => {
    await using cluster = await Cluster.start([{}, { kind: 'etcd' }, { kind: 'etcd' }]);
    const [ours, ...others] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    const etcdctl = new Etcdctl('3.5', [ours.endpoint]);
    await etcdctl.output(['put', 'k', 'value']);
    await stopAndChange(ours);
    ours.restart('quorate', [...initialCheck.quorate, '--auto-replace']);
    await ours.log.waitFor('replaced the damaged database', 120_000);
    await expect.poll(() => etcdctl.output(['get', 'k', '--print-value-only']), { timeout: 60_000 }).toBe('value\n');
    for (const words of ['user add root:secret', 'user grant-role root root', 'auth enable'])
      await etcdctl.output(words.split(' '));
    await ours.stop();
    ours.restart('quorate', initialCheck.quorate);
    await ours.ready('its keys cannot be read at its client port');
    await ours.ready('initial corruption check compared nothing');
    expect(await hashesOf(others)).toBe(0);
  });
});

describe('a member with a flipped bit in the file of its database', () => {
  it('does not start, names the page and the remedy, and leaves the file unchanged', async () => {
    await using member = await MemberProcess.single({ kind: 'quorate' });
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    await etcdctl.output(['put', 'k', 'a value to be found again']);
    await member.stop();
    const path = join(member.dataDir, 'member/snap/db');
    const file = await readFile(path);
    let found = 0;
    for (let at = file.indexOf('found again'); at >= 0; at = file.indexOf('found again', at + 1), found++) {
      file[at] = (file[at] as number) ^ 1;
    }
    expect(found).toBeGreaterThan(0);
    await writeFile(path, file);
    member.restart();
    expect(await member.ended()).toEqual({ code: 1, signal: null });
    expect(member.log.tail()).toMatch(
      /member\/snap\/db: page \d+ \(at byte \d+ of the file\) is damaged: its checksum is wrong.* If other members have the data, remove this member/,
    );
    expect((await readFile(path)).equals(file)).toBe(true);
  });
});
