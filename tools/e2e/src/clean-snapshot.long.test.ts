import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';

it.each(['quorate', 'etcd'] as const)('a snapshot lacks what %s has compacted, and etcd restores it', async (kind) => {
  await using member = await MemberProcess.single({ kind });
  const etcdctl = new Etcdctl('3.5', [member.endpoint]);
  // They share pages with values that stay.
  const puts = Array.from(
    { length: 40 },
    (_, at) => `put gone/${at} ${'SECRET'.repeat(at * 30 + 1)}\nput kept/${at} v\n`,
  );
  await etcdctl.output(['txn'], `\n${puts.join('')}\n\n`);
  await member.bounce();
  await etcdctl.output(['del', 'gone/', '--prefix']);
  await etcdctl.output(['compaction', '3', '--physical']);
  if (kind === 'etcd') await member.bounce('SIGTERM', 'quorate');
  const file = `${member.dataDir}/saved.db`;
  await etcdctl.output(['snapshot', 'save', file]);
  const hasSecrets = (path: string) => readFileSync(path).includes('SECRET');
  expect([`${member.dataDir}/member/snap/db`, file].map(hasSecrets)).toEqual([true, false]);

  // The status checks every page, and the restore checks the hash.
  await using restored = await MemberProcess.prepare({ kind: 'etcd' });
  for (const words of [
    ['status', file],
    ['restore', file, ...restored.restoreFlags()],
  ]) {
    execFileSync(realEtcdProgram('etcdutl', '3.5'), ['snapshot', ...words], { stdio: 'pipe' });
  }
  restored.start([restored]);
  await restored.ready();
  expect(await new Etcdctl('3.5', [restored.endpoint]).json(['get', '', '--prefix'])).toMatchObject({ count: 40 });
});
