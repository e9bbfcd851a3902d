import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../../../../../tools/e2e/src/process/cluster.ts';
import { packDirectory } from './packed-directory.ts';
import type { StoredCluster } from './stored-cluster.ts';

// Records the data directories of three restored members for `stored-formats.test.ts`. Two of them are killed while
// they write. The third was killed earlier, and the others have dropped the log entries that it lacks.
//
//   node --conditions=@quorate/source record.ts FORMAT CLONE
//
// CLONE is a built clone of the repository at the commit that introduces the format.

const [format, clone] = process.argv.slice(2);
if (format === undefined || clone === undefined) throw new Error('usage: node record.ts FORMAT CLONE');
const commit = execFileSync('git', ['-C', clone, 'rev-parse', '--short=8', 'HEAD'], { encoding: 'utf8' }).trim();

const flags = ['--snapshot-count=100', '--snapshot-catchup-entries=20'];
const options = { kind: 'quorate', program: [resolve(clone, 'bin/quorate')], flags } as const;
await using cluster = await Cluster.start([options, options, options]);
const { members } = cluster;

writeFileSync(join(import.meta.dirname, `${format}.json`), `${JSON.stringify(await record(), undefined, 2)}\n`);
for (const { name, dataDir } of members) {
  writeFileSync(join(import.meta.dirname, `${format}-${name}.br`), packDirectory(dataDir));
}

async function record(): Promise<StoredCluster> {
  await untilDone('kv/put', { key: text('first'), value: text('1') });
  await restoreAll();
  await untilDone('kv/put', { key: text('second'), value: text('2') });
  const leases = ['1001', '1002'];
  for (const ID of leases) await ask('lease/grant', { ID, TTL: '100000000' });
  await ask('kv/put', { key: text('leased'), value: text('1'), lease: leases[0] });
  await ask('auth/role/add', { name: 'reader' });
  const perm = { permType: 'READ', key: text('a'), range_end: text('b') };
  await ask('auth/role/grant', { name: 'reader', perm });
  await ask('auth/user/add', { name: 'root', password: 'secret' });
  await ask('auth/user/add', { name: 'alice', options: { no_password: true } });
  await ask('auth/user/grant', { user: 'alice', role: 'reader' });
  await putMany(0, 60);
  await members[2]?.stop('SIGKILL');
  // It may have been the leader.
  await untilDone('kv/deleterange', { key: text('k3'), range_end: text('k5') });
  const { header } = await putMany(20, 400);
  await ask('kv/compaction', { revision: String(Number(header.revision) - 50), physical: true });
  await ask('kv/deleterange', { key: text('k7') });
  const last = await putMany(0, 30);
  // These are not awaited. Some are in the log when the members are killed, and some are not.
  for (let i = 0; i < 200; i++) void ask('kv/put', { key: text(`late${i}`), value: text('x') }).catch(() => {});
  const { revision } = last.header;
  const hashed = await ask('maintenance/hashkv', { revision });
  const { members: listed } = await ask('cluster/member/list', {});
  const memberID = listed[0].ID;
  await ask('maintenance/alarm', { action: 'ACTIVATE', memberID, alarm: 'NOSPACE' });
  await Promise.all(members.map((member) => member.stop('SIGKILL')));
  return {
    commit,
    revision: Number(revision),
    compactRevision: Number(hashed.compact_revision),
    hash: hashed.hash,
    leases: [
      { id: leases[0] as string, ttl: 100_000_000, keys: ['leased'] },
      { id: leases[1] as string, ttl: 100_000_000, keys: [] },
    ],
    users: { alice: ['reader'], root: [] },
    roles: { reader: 'READ a b' },
    alarms: [`NOSPACE ${memberID}`],
    members: members.map(({ name }) => {
      const { ID: id, peerURLs, clientURLs } = listed.find((member: { name: string }) => member.name === name);
      return { id, name, peerUrls: peerURLs, clientUrls: clientURLs };
    }),
  };
}

/** A restored member stores its origin, and has the entry that raises the revision in its log. */
async function restoreAll(): Promise<void> {
  const run = (...words: string[]) => execFileSync(resolve(clone as string, 'bin/quoratectl'), words);
  const file = join(members[0]?.folder as string, 'snapshot.db');
  run(`--endpoints=${cluster.endpoints[0]}`, 'snapshot', 'save', file);
  await Promise.all(members.map((member) => member.stop()));
  for (const { name, dataDir } of members) {
    run('snapshot', 'restore', file, `--member=${name}`, `--data-dir=${dataDir}`);
    rmSync(join(dataDir, 'member.before-restore-1'), { recursive: true });
  }
  for (const member of members) member.restart();
  await Promise.all(members.map((member) => member.ready()));
}

/** Puts fifty keys in turn. */
async function putMany(from: number, count: number) {
  let last = await ask('kv/put', { key: text('k'), value: text(`${from}`) });
  for (let i = 0; i < count; i++) last = await ask('kv/put', { key: text(`k${i % 50}`), value: text(`${from + i}`) });
  return last;
}

/** Repeats a request until a leader has answered it. */
async function untilDone(path: string, body: object): Promise<void> {
  while ((await ask(path, body).catch(() => undefined)) === undefined) await sleep(100);
}

/** Calls the first member through the JSON gateway. */
// biome-ignore lint/suspicious/noExplicitAny: the responses are read by hand
async function ask(path: string, body: object): Promise<any> {
  const response = await fetch(`${cluster.endpoints[0]}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  return response.json();
}

function text(value: string): string {
  return Buffer.from(value).toString('base64');
}
