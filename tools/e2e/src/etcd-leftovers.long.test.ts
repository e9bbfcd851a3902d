import { execFileSync } from 'node:child_process';
import { copyFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Database, type WriteBucket } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import { AlarmAction, Permission, PutRequest, RangeRequest, type RequestOp, services } from '@quorate/protocol';
import { revisionKey } from '@quorate/protocol/conventions';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { describe, expect, it } from 'vitest';
import { callUnary, openChannel, type UnaryMethod } from './client/unary-call.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

// Files as the fixed bugs of etcd leave them. Those that take a crash at the right moment are made by changing a real
// directory. The histories in tools/differential cover the bugs in the membership.

const { 'etcdserverpb.KV': kv, 'etcdserverpb.Auth': auth, 'etcdserverpb.Maintenance': maintenance } = services;
const bytes = (text: string) => Buffer.from(text);
const flags = ['--snapshot-count=5', '--logger=zap', '--bcrypt-cost=4'];
const snapFolder = (member: MemberProcess) => join(member.dataDir, 'member/snap');

async function call<Request, Response>(
  member: MemberProcess,
  method: UnaryMethod<Request, Response>,
  request: Partial<Request>,
  token?: string,
): Promise<Response> {
  const channel = openChannel(member.endpoint);
  return callUnary(channel, method, method.request.create(request), {}, token).finally(() => channel.close());
}

/** A stopped member of etcd with the keys k1 to k9, which has then deleted k9 at revision 11. */
async function stoppedEtcd(before?: (member: MemberProcess) => Promise<unknown>): Promise<MemberProcess> {
  const member = await MemberProcess.single({ kind: 'etcd', program: [realEtcdProgram('etcd', '3.5.16')], flags });
  for (let number = 1; number <= 9; number++) await call(member, kv.Put, { key: bytes(`k${number}`) });
  await call(member, kv.DeleteRange, { key: bytes('k9') });
  await before?.(member);
  await member.stop();
  return member;
}

async function change(member: MemberProcess, edit: (bucket: (name: string) => WriteBucket) => void): Promise<void> {
  const database = await Database.open({ disk: new NodeDisk(), path: join(snapFolder(member), 'db') });
  const transaction = database.beginWrite();
  edit((name) => transaction.createBucketIfMissing(name));
  await transaction.commit();
  await database.close();
}

async function startQuorate(member: MemberProcess): Promise<void> {
  member.restart('quorate');
  await member.ready();
}

async function expectAllKeys(member: MemberProcess): Promise<void> {
  const { header, count } = await call(member, kv.Range, { key: bytes('k'), rangeEnd: bytes('l') });
  expect({ revision: header?.revision, count }).toEqual({ revision: 11, count: 8 });
}

describe.runIf('path' in findRealEtcd('etcd', '3.5.16'))('what a bug of etcd has left behind', () => {
  it.each([
    { bug: 'ahead of the log (before 3.5.5 and 3.5.36)', index: 100n, error: 'the log lost its end' },
    { bug: 'behind the log (before 3.5.5 and 3.5.35)', index: 3n, error: 'the entries in between are lost' },
  ])('a database $bug is refused, and can be restored', async ({ index, error }) => {
    await using member = await stoppedEtcd();
    const position = Buffer.alloc(8);
    position.writeBigUInt64BE(index);
    await change(member, (bucket) => bucket('meta').put(bytes('consistent_index'), position));
    await expect(startQuorate(member)).rejects.toThrow(error);

    const file = join(member.folder, 'db');
    await copyFile(join(snapFolder(member), 'db'), file);
    await member.wipe();
    const restore = [
      'snapshot',
      'restore',
      file,
      '--skip-hash-check',
      '--bump-revision=0',
      `--data-dir=${member.dataDir}`,
    ];
    execFileSync(inRepository('bin/quoratectl'), restore, { stdio: 'pipe' });
    await startQuorate(member);
    await expectAllKeys(member);
  });

  it('files of an interrupted snapshot or defragmentation do not count (before 3.4.8, 3.4.20 and 3.5.17)', async () => {
    await using member = await stoppedEtcd();
    const folder = snapFolder(member);
    const oldest = (await readdir(folder)).sort().find((name) => name.endsWith('.snap')) ?? 'none';
    await copyFile(join(folder, oldest), join(folder, '0000000000000009-0000000000000100.snap'));
    const leftovers = ['db.tmp.1', 'tmp1', '0000000000000100.snap.db'];
    for (const name of leftovers) await writeFile(join(folder, name), 'incomplete');
    await startQuorate(member);
    await expectAllKeys(member);
    expect((await readdir(folder)).filter((name) => leftovers.includes(name))).toEqual([]);
  });

  it('an interrupted compaction that removed the last deletion does not lower the revision (before 3.5.14)', async () => {
    await using member = await stoppedEtcd();
    await change(member, (bucket) => {
      bucket('meta').put(bytes('scheduledCompactRev'), revisionKey(11, 0));
      expect(bucket('key').delete(revisionKey(10, 0))).toBe(true);
      expect(bucket('key').delete(Buffer.concat([revisionKey(11, 0), bytes('t')]))).toBe(true);
    });
    await startQuorate(member);
    await expectAllKeys(member);
    await expect(call(member, kv.Range, { key: bytes('k1'), revision: 10 })).rejects.toThrow('compacted');
  });

  it('a database without the configuration and the term opens (before 3.6.5)', async () => {
    await using member = await stoppedEtcd();
    await change(member, (bucket) => {
      for (const key of ['confState', 'term']) expect(bucket('meta').delete(bytes(key))).toBe(true);
    });
    await startQuorate(member);
    await expectAllKeys(member);
  });

  it('a key whose lease is lost stays, and can be deleted (before 3.4.20 and 3.5.5)', async () => {
    await using member = await stoppedEtcd(async (etcd) => {
      await call(etcd, services['etcdserverpb.Lease'].LeaseGrant, { id: -1n, ttl: 1_000 });
      await call(etcd, kv.Put, { key: bytes('leased'), lease: -1n });
    });
    await change(member, (bucket) => expect(bucket('lease').delete(Buffer.alloc(8, 0xff))).toBe(true));
    await startQuorate(member);
    expect((await call(member, kv.DeleteRange, { key: bytes('leased') })).deleted).toBe(1);
  });

  it('permissions on empty ranges allow nothing, and an alarm of no kind stops nothing (before 3.5.8)', async () => {
    const program = [realEtcdProgram('etcd', '3.4')];
    await using member = await MemberProcess.single({ kind: 'etcd', program, flags });
    for (const name of ['root', 'user']) {
      await call(member, auth.UserAdd, { name, password: name });
      await call(member, auth.RoleAdd, { name });
      await call(member, auth.UserGrantRole, { user: name, role: name });
    }
    for (const [key, end] of ['z-a', 'm-m', '-', 'b-c'].map((range) => range.split('-').map(bytes))) {
      const perm = Permission.create({ permType: 2, key: key ?? bytes(''), rangeEnd: end ?? bytes('') });
      await call(member, auth.RoleGrantPermission, { name: 'user', perm });
    }
    await call(member, maintenance.Alarm, { action: AlarmAction.Activate, memberId: 1n });
    await call(member, auth.AuthEnable, {});
    await member.stop();
    member.runAs('etcd', [realEtcdProgram('etcd', '3.5.16')]);
    member.restart();
    await member.ready();
    await expect.poll(async () => (await fetch(`${member.endpoint}/version`)).text()).toContain('cluster":"3.5');
    await member.stop();

    await startQuorate(member);
    const { token } = await call(member, auth.Authenticate, { name: 'user', password: 'user' });
    await call(member, kv.Put, { key: bytes('b') }, token);
    for (const key of ['a', 'm', 'n', 'z']) {
      await expect(call(member, kv.Put, { key: bytes(key) }, token)).rejects.toThrow('permission denied');
    }
  });

  // Stands for every bug after which one member has applied more or less than the others.
  it('a member whose keys differ is found once Quorate runs on all (before 3.7)', async () => {
    const options = { kind: 'etcd', program: [realEtcdProgram('etcd', '3.5.16')], flags } as const;
    await using cluster = await Cluster.start([options, options, options]);
    const [odd, ...others] = cluster.members as [MemberProcess, ...MemberProcess[]];
    const success: RequestOp[] = [
      { request: { case: 'requestPut', value: PutRequest.create({ key: bytes('only on the others') }) } },
      { request: { case: 'requestRange', value: RangeRequest.create({ key: bytes('k'), revision: 1_000 }) } },
    ];
    await expect(call(odd, kv.Txn, { success })).rejects.toThrow('future revision');
    await call(odd, kv.Put, { key: bytes('k') });
    for (const member of cluster.members) await call(member, kv.Range, { key: bytes('k') });
    await Promise.all(cluster.members.map((member) => member.stop()));
    await Promise.all(others.map(startQuorate));
    odd.restart('quorate');
    await odd.log.waitFor('its keys differ from those of', 120_000);
    await expect(call(odd, kv.Range, { key: bytes('k') })).rejects.toThrow();
    for (const member of others) {
      expect((await call(member, kv.Range, { key: bytes('only on the others') })).count).toBe(1);
    }
  }, 300_000);
});
