// Restores one member with etcd's usual commands, adds two as kubeadm does, and restores all three with --member. The
// API server and an informer keep running, and must show the restored objects and every later write.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/restore.ts PROGRAMS WORK
//
// Called by tools/e2e/kubernetes.sh.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Authority, secured } from '../cluster/certificates.ts';
import { MemberProcess } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { eventually } from '../scenarios/suite/gateway.ts';
import { ControlPlane } from './control-plane.ts';
import { Informer } from './informer.ts';

const patience = [120_000, 500] as const;

const [programs = '', work = ''] = process.argv.slice(2);
const folder = join(work, 'restore');
mkdirSync(folder);
symlinkSync(inRepository('bin/quoratectl'), join(folder, 'etcdctl'));
using authority = new Authority();
const client = authority.issue('client');

await using first = await MemberProcess.single({ ...secured(authority), name: 'm1' });
await using second = await MemberProcess.prepare({ ...secured(authority), name: 'm2' });
await using third = await MemberProcess.prepare({ ...secured(authority), name: 'm3' });
const members = [first, second, third];
const plane = await ControlPlane.start({ programs, work }, authority, [first.endpoint]);
const informer = new Informer(plane.api, '/api/v1/namespaces/shop/configmaps');

function etcdctl(...words: readonly string[]): Promise<unknown> {
  const tls = { ETCDCTL_CACERT: client.ca, ETCDCTL_CERT: client.cert, ETCDCTL_KEY: client.key };
  const env = { ...process.env, ...tls, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: first.endpoint };
  return promisify(execFile)(join(folder, 'etcdctl'), words, { cwd: folder, env });
}

/** Loses an object and gains another after a snapshot, and expects `restore` to undo both. */
async function story(name: string, restore: () => Promise<void>): Promise<void> {
  const configMap = (verb: string, which: string) => plane.kubectl(verb, 'configmap', `${name}-${which}`, '-n', 'shop');
  const known = () => [...informer.objects.keys()].flatMap((key) => key.split(`shop/${name}-`).slice(1)).sort();
  const expectKnown = (...wanted: string[]) =>
    eventually('such objects in the informer', () => assert.deepEqual(known(), wanted), ...patience);
  await configMap('create', 'saved');
  await etcdctl('snapshot', 'save', 'snapshot.db');
  await configMap('delete', 'saved');
  await configMap('create', 'undone');
  await expectKnown('undone');
  await restore();
  await expectKnown('saved');
  await configMap('create', 'written');
  await expectKnown('saved', 'written');
  assert.deepEqual(informer.stepsBack, []);
  say(`${name} restored: the informer has the restored state and the next write`);
}

try {
  await plane.kubectl('create', 'namespace', 'shop');
  const restored = join(folder, 'etcd-restore');
  await story('one', async () => {
    await etcdctl(`--data-dir=${restored}`, 'snapshot', 'restore', 'snapshot.db');
    await first.bounce('SIGTERM', first.kind, [`--data-dir=${restored}`]);
  });
  for (const member of [second, third]) {
    // A member counts as connected after five seconds.
    await eventually(
      'added member',
      () => etcdctl('member', 'add', member.name, `--peer-urls=${member.peerUrl}`),
      ...patience,
    );
    member.start(members.slice(0, members.indexOf(member) + 1), 'existing');
    await member.ready();
  }
  await story('three', async () => {
    await Promise.all(members.map((member) => member.stop()));
    for (const member of members) {
      const dataDir = member === first ? restored : member.dataDir;
      await etcdctl('snapshot', 'restore', 'snapshot.db', '--member', member.name, '--data-dir', dataDir);
      member.restart(member.kind, [`--data-dir=${dataDir}`]);
    }
    await Promise.all(members.map((member) => member.ready()));
  });
} catch (error) {
  console.error(error);
  console.error(plane.logTails);
  process.exitCode = 1;
} finally {
  informer.stop();
  await plane.stop();
}
