// Restores one member with etcd's usual commands, and then three with --member. The API server and an informer keep
// running, and must both show the restored objects and every later write.
//
//   node --conditions=@quorate/source tools/e2e/src/kubernetes/restore.ts PROGRAMS WORK
//
// Called by tools/e2e/kubernetes.sh.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Authority, secured } from '../cluster/certificates.ts';
import { Cluster } from '../process/cluster.ts';
import type { MemberProcess } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { ControlPlane } from './control-plane.ts';
import { Informer } from './informer.ts';

const currentMsMax = 120_000;

const [programs = '', work = ''] = process.argv.slice(2);
const folder = join(work, 'restore');
mkdirSync(folder);
symlinkSync(inRepository('bin/quoratectl'), join(folder, 'etcdctl'));
using authority = new Authority();
const client = authority.issue('client');

async function etcdctl({ endpoint }: MemberProcess, ...words: readonly string[]): Promise<void> {
  const tls = { ETCDCTL_CACERT: client.ca, ETCDCTL_CERT: client.cert, ETCDCTL_KEY: client.key };
  const env = { ...process.env, ...tls, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: endpoint };
  await promisify(execFile)(join(folder, 'etcdctl'), words, { cwd: folder, env });
}

async function story(size: number, restore: (members: readonly MemberProcess[]) => Promise<void>): Promise<void> {
  await using cluster = await Cluster.start(Array.from({ length: size }, () => secured(authority)));
  const plane = await ControlPlane.start({ programs, work }, authority, cluster.endpoints);
  const informer = new Informer(plane.api, '/api/v1/namespaces/shop/configmaps');
  const inShop = (...words: readonly string[]) => plane.kubectl(...words, '--namespace=shop');
  const expectKnown = async (...names: readonly string[]) => {
    const known = () =>
      [...informer.objects.keys()]
        .filter((name) => !name.endsWith('.crt'))
        .sort()
        .join();
    const wanted = names.map((name) => `shop/${name}`).join();
    for (const endMs = performance.now() + currentMsMax; known() !== wanted; await wait(200)) {
      assert.ok(performance.now() < endMs, `the informer has ${known()} instead of ${wanted}`);
    }
  };
  try {
    await plane.kubectl('create', 'namespace', 'shop');
    await inShop('create', 'configmap', 'saved');
    await etcdctl(cluster.members[0] as MemberProcess, 'snapshot', 'save', 'snapshot.db');
    await inShop('delete', 'configmap', 'saved');
    await inShop('create', 'configmap', 'undone');
    await expectKnown('undone');
    await restore(cluster.members);
    await Promise.all(cluster.members.map((member) => member.ready()));
    await expectKnown('saved');
    await plane.ready();
    await inShop('create', 'configmap', 'written');
    await expectKnown('saved', 'written');
    await informer.expectCurrent();
    assert.deepEqual(informer.stepsBack, []);
    say(`${size} restored: the informer has the restored state and the next write`);
  } catch (error) {
    console.error(plane.logTails);
    throw error;
  } finally {
    informer.stop();
    await plane.stop();
  }
}

await story(1, async ([member]) => {
  assert.ok(member);
  const dataDir = `--data-dir=${join(folder, 'etcd-restore')}`;
  await etcdctl(member, dataDir, 'snapshot', 'restore', 'snapshot.db');
  await member.stop();
  member.restart(member.kind, [dataDir]);
});

await story(3, async (members) => {
  await Promise.all(members.map((member) => member.stop()));
  for (const member of members) {
    await etcdctl(member, 'snapshot', 'restore', 'snapshot.db', '--member', member.name, '--data-dir', member.dataDir);
    member.restart();
  }
});
