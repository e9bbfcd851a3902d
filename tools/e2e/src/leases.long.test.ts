import { describe, expect, it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { etcdctlReleases } from './programs/cases.ts';

async function grant(etcdctl: Etcdctl, seconds: number): Promise<string> {
  const output = await etcdctl.output(['lease', 'grant', String(seconds)]);
  const match = /^lease ([0-9a-f]{16}) granted with TTL\((\d+)s\)\n$/.exec(output);
  if (match?.[1] === undefined) throw new Error(`unexpected: ${output}`);
  expect(match[2]).toBe(String(seconds));
  return match[1];
}

for (const release of etcdctlReleases) {
  describe(`leases, through etcdctl ${release}`, () => {
    it('expire together with their keys, unless they are kept alive', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      const kept = await grant(etcdctl, 2);
      const left = await grant(etcdctl, 2);
      const keepAlive = etcdctl.start(['lease', 'keep-alive', kept]);
      await keepAlive.printed(`lease ${kept} keepalived with TTL(2)\n`);
      await etcdctl.output(['put', 'kept', 'v', '--lease', kept]);
      await etcdctl.output(['put', 'left', 'v', '--lease', left]);
      const watch = etcdctl.start(['watch', '--prefix', '', '--rev', '1']);
      await watch.printed('DELETE\nleft\n');
      expect(await etcdctl.output(['get', '--prefix', '', '--keys-only'])).toBe('kept\n\n');
      await keepAlive.interrupt();
      await watch.printed('DELETE\nkept\n');
      await watch.interrupt();
      expect(await etcdctl.output(['lease', 'list'])).toBe('found 0 leases\n');
      member.assertCleanLog();
    });

    it('survive kill -9 with their keys', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      const id = await grant(etcdctl, 1_000);
      await etcdctl.output(['put', 'a', '1', '--lease', id]);
      await member.stop('SIGKILL');
      member.restart();
      await member.ready();
      expect(await etcdctl.output(['lease', 'timetolive', id, '--keys'])).toMatch(
        new RegExp(`^lease ${id} granted with TTL\\(1000s\\), remaining\\(\\d+s\\), attached keys\\(\\[a\\]\\)\n$`),
      );
      await etcdctl.output(['lease', 'revoke', id]);
      expect(await etcdctl.output(['get', 'a'])).toBe('');
      member.assertCleanLog();
    });
  });
}
