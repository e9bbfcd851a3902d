import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { change } from './cluster/membership.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const output = (program: string, ...words: string[]) => execFileSync(program, words, { encoding: 'utf8' });

it('members, learners too, say which build they are, and etcd has none', async () => {
  const text = output(inRepository('bin/quorate'), '--version');
  const [, commit = '', version = ''] = /^Git SHA: (\S+)$.*^Quorate Version: (\S+)$/ms.exec(text) ?? [];
  expect(commit).toMatch(/^[\da-f]{8}(-dirty)?$/);
  expect(output('git', '-C', inRepository('.'), 'cat-file', '-t', commit.slice(0, 8))).toBe('commit\n');

  await using cluster = await Cluster.start([{ kind: 'etcd' }]);
  await using learner = await MemberProcess.prepare({ name: 'learner', kind: 'quorate' });
  await change(cluster.members, ['member', 'add', learner.name, `--peer-urls=${learner.peerUrl}`, '--learner']);
  learner.start([...cluster.members, learner], 'existing');
  await learner.ready();

  const metrics = await (await fetch(`${learner.endpoint}/metrics`)).text();
  expect(metrics).toMatch(
    new RegExp(`^quorate_build_info\\{(?=.*version="${version}").*commit="${commit}".*\\} 1$`, 'm'),
  );
  const response = await fetch(`${learner.endpoint}/v3/build/status`, { method: 'POST', body: '{}' });
  expect(await response.json()).toMatchObject({ version, commit });
  const endpoints = `--endpoints=${[...cluster.endpoints, learner.endpoint]}`;
  expect(
    JSON.parse(output(inRepository('bin/quoratectl'), endpoints, 'endpoint', 'version', '-w', 'json')),
  ).toMatchObject([
    { etcdVersion: expect.stringMatching(/^3\.5\./), quorateVersion: '', commit: '' },
    { endpoint: learner.endpoint, etcdVersion: '3.7.1', quorateVersion: version, commit },
  ]);
});
