import { describe, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';
import { findEarlierRelease } from './programs/earlier-release.ts';
import { serverProgram } from './programs/server-program.ts';
import { call } from './scenarios/suite/gateway.ts';

/** Releases whose members may run beside today's. Of older ones, `stored-formats.test.ts` opens the data. */
const releases = [
  { version: '0.4.0', commit: 'e5d5cd8a' },
  { version: '0.5.0', commit: 'f29cf07e' },
];

/** Replaces a member's program while the others serve. */
async function runAs(member: MemberProcess, program: string, cluster: Cluster, load: WriteLoad): Promise<void> {
  load.target(cluster.members.filter((other) => other !== member).map(({ endpoint }) => endpoint));
  await member.stop();
  member.runAs('quorate', [program]);
  member.restart();
  await member.ready();
  load.target(cluster.endpoints);
  await load.more(50);
}

describe.each(releases)('members of $version', ({ commit }) => {
  const release = findEarlierRelease(commit);
  if ('missing' in release) console.log(`upgrade from ${commit}: not tested: ${release.missing}`);

  it.runIf('path' in release)('are upgraded in turn, and back, while keys, leases and users change', async () => {
    const old = (release as { path: string }).path;
    await using cluster = await Cluster.start([1, 2, 3].map(() => ({ kind: 'quorate', program: [old] })));
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 100 });
    const steps = [...cluster.members, ...cluster.members].map((member, at) => ({ member, isUpgrade: at < 3 }));
    for (const [number, { member, isUpgrade }] of steps.entries()) {
      await runAs(member, isUpgrade ? serverProgram('quorate') : old, cluster, load);
      // An old member gets the first user, which it refuses unless the upgraded one announces what it waits for.
      for (const asked of cluster.members.toReversed()) {
        const name = `${number}-${asked.name}`;
        await call(asked, 'auth/user/add', { name, options: { no_password: true } });
        await call(asked, 'lease/grant', { TTL: 600 });
      }
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
  });
});
