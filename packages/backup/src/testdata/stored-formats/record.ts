import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import type { PointQuery } from '../../restore/found-point.ts';
import { contentOf, keyFile, type StoredBackup } from './stored-backup.ts';

// Records twelve minutes of a member's backups for `stored-formats.test.ts`, once plain and once encrypted. The member,
// the writer and the restores are those of the clone, in virtual time.
//
//   node --conditions=@quorate/source record.ts FORMAT CLONE
//
// CLONE is a built clone of the repository at a commit that writes the format.

const [format, clone] = process.argv.slice(2);
if (format === undefined || clone === undefined) throw new Error('usage: node record.ts FORMAT CLONE');
const commit = execFileSync('git', ['-C', clone, 'rev-parse', '--short=8', 'HEAD'], { encoding: 'utf8' }).trim();
const load = (name: string, file = 'index') => import(resolve(clone, `packages/${name}/src/${file}.ts`));
const { BackupWriter, DatabaseSource, EncryptionKey, FolderTarget, restoreBackup } = await load('backup');
const { clusterId, compressionNow: compression } = await load('backup', 'testdata/small-cluster');
const { TestCluster } = await load('member', 'testdata/test-cluster');
const { SeededRandom, SimulatedDisk } = await load('ports', 'simulated-index');
const { silentLogger: logger } = await load('ports');
const { Database } = await load('bbolt');
const protocol = await load('protocol');

const stored = await record('plain', undefined);
assert.deepEqual(await record('encrypted', EncryptionKey.parse(keyFile)), stored);
writeFileSync(join(import.meta.dirname, `${format}.json`), `${JSON.stringify(stored, undefined, 2)}\n`);

async function record(name: string, key: unknown): Promise<StoredBackup> {
  const cluster = new TestCluster(1, { heartbeatMs: 1000, electionMs: 5000 });
  await cluster.start();
  const { clock, leader } = cluster;
  const { store } = leader.member.state;
  const target = new FolderTarget(new SimulatedDisk(), '/backups');
  const source = new DatabaseSource({ clusterId, store, clock, log: leader.member });
  const common = { source, target, clock, key, compression, logger, random: new SeededRandom(1) };
  new BackupWriter({ ...common, isResponsible: () => true, copyEveryMs: 7 * 60_000 }).start();

  const ask = (kind: string, type: string, fields: object) => {
    const request = protocol[type].create(fields);
    return cluster.finish(leader.member.propose(kind, request, protocol[type].encode(request)));
  };
  const perm = { permType: 0, key: Buffer.from('a'), rangeEnd: Buffer.from('b') };
  // The first ten minutes are merged. The second base backup is taken in the seventh.
  const steps: readonly (() => Promise<unknown>)[] = [
    () => leader.grant(1001n, 100_000),
    () => leader.put('leased', '1', 1001n),
    () => ask('authRoleAdd', 'AuthRoleAddRequest', { name: 'reader' }),
    () => ask('authUserAdd', 'AuthUserAddRequest', { name: 'alice', options: { noPassword: true } }),
    () => leader.delete('k1'),
    () => ask('compaction', 'CompactionRequest', { revision: store.revision - 2 }),
    () => leader.grant(1002n, 200_000),
    () => ask('authUserGrantRole', 'AuthUserGrantRoleRequest', { user: 'alice', role: 'reader' }),
    () => leader.put('also leased', '2', 1002n),
    () => ask('authRoleGrantPermission', 'AuthRoleGrantPermissionRequest', { name: 'reader', perm }),
    () => ask('leaseRevoke', 'LeaseRevokeRequest', { id: 1001n }),
    () => ask('authRoleAdd', 'AuthRoleAddRequest', { name: 'late' }),
  ];
  const queries: PointQuery[] = [{}];
  for (const [minute, step] of steps.entries()) {
    await leader.put(`k${minute % 3}`, `${minute}`);
    await clock.advance(20_000);
    await step();
    await clock.advance(20_000);
    queries.push({ atMs: Math.trunc(clock.wallMs()) }, { revision: store.revision });
    await clock.advance(20_000);
  }
  await clock.advance(30_000);

  const objects: Record<string, string> = {};
  for (const each of await target.list('')) objects[each.name] = Buffer.from(await target.get(each.name)).toString('base64');
  writeFileSync(join(import.meta.dirname, `${format}-${name}.br`), brotliCompressSync(JSON.stringify(objects)));
  const restores: StoredBackup['restores'][number][] = [];
  for (const query of queries) {
    const disk = new SimulatedDisk();
    const { revision, snapDirectory } = await restoreBackup({ disk, target, key, compression, bumpRevision: 0, ...query });
    restores.push({ query, revision, content: contentOf(await Database.open({ disk, path: `${snapDirectory}/db` })) });
  }
  return { commit, endMs: Math.trunc(clock.wallMs()), restores };
}
