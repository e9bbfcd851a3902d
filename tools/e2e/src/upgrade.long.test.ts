import { readdirSync, readFileSync } from 'node:fs';
import { describe, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';
import { findEarlierRelease } from './programs/earlier-release.ts';
import { inRepository } from './programs/repository.ts';
import { serverProgram } from './programs/server-program.ts';
import { call } from './scenarios/suite/gateway.ts';

const formats = inRepository('packages/member/src/testdata/stored-formats');
const commits = readdirSync(formats)
  .filter((name) => name.endsWith('.json'))
  .map((name) => (JSON.parse(readFileSync(`${formats}/${name}`, 'utf8')) as { commit: string }).commit);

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

describe.each(commits)('members of %s', (commit) => {
  const release = findEarlierRelease(commit);
  if ('missing' in release) console.log(`upgrade from ${commit}: not tested: ${release.missing}`);

  it.runIf('path' in release)('are upgraded in turn, and back, while keys, leases and users change', async () => {
    const old = (release as { path: string }).path;
    await using cluster = await Cluster.start([1, 2, 3].map(() => ({ kind: 'quorate', program: [old] })));
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 100 });
    await call(cluster.members[0] as MemberProcess, 'auth/user/add', { name: 'first', options: { no_password: true } });
    const steps = [...cluster.members, ...cluster.members].map((member, at) => ({ member, isUpgrade: at < 3 }));
    for (const [number, { member, isUpgrade }] of steps.entries()) {
      await runAs(member, isUpgrade ? serverProgram('quorate') : old, cluster, load);
      for (const asked of cluster.members) {
        const name = `${number}-${asked.name}`;
        await call(asked, 'auth/user/add', { name, options: { no_password: true } });
        await call(asked, 'lease/grant', { TTL: 600 });
      }
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
  });
});
