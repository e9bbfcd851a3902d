import { describe, expect, it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { etcdctlReleases } from './programs/cases.ts';

for (const release of etcdctlReleases) {
  describe(`watches, through etcdctl ${release}`, () => {
    it('start, change and end on one stream', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      await etcdctl.output(['put', 'a', '1']);
      await etcdctl.output(['put', 'b', '2']);
      const interactive = etcdctl.start(['watch', '-i']);
      interactive.send('watch a --rev 2');
      await interactive.printed('PUT\na\n1\n');
      interactive.send('watch b --rev 3');
      await interactive.printed('PUT\nb\n2\n');
      await etcdctl.output(['put', 'a', '4']);
      await interactive.printed('PUT\na\n4\n');
      interactive.send('progress');
      await interactive.printed('progress notify: 4');
      await interactive.interrupt();
      member.assertCleanLog();
    });

    it('continue after the member was killed and restarted', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      await etcdctl.output(['put', 'k', 'before']);
      const watch = etcdctl.start(['watch', 'k', '--rev', '2']);
      await watch.printed('before');
      await member.stop('SIGKILL');
      member.restart();
      await member.ready();
      await etcdctl.output(['put', 'k', 'after']);
      expect(await watch.printed('after')).toBe('PUT\nk\nbefore\nPUT\nk\nafter\n');
      await watch.interrupt();
    });
  });
}
