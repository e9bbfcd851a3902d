import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { realEtcdProgram } from '@quorate/real-etcd';
import { describe, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';

const quoratectl = inRepository('bin/quoratectl');
const databaseOf = ({ dataDir }: MemberProcess) => join(dataDir, 'member/snap/db');
const valueAt = (number: number) => `value ${number};`.repeat(40);

function run(program: string, words: readonly string[]): Promise<{ status: unknown; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    execFile(program, words, (error, stdout, stderr) => resolve({ status: error?.code ?? 0, stdout, stderr }));
  });
}

async function keysOf({ endpoint }: MemberProcess) {
  const client = new KvClient(endpoint);
  return client.range('k').finally(() => client.close());
}

/** Writes 60 keys, and the first 30 again. Returns the keys once all members have them, and stops the members. */
async function fillAndStop(members: readonly MemberProcess[]) {
  const client = new KvClient(members[0]?.endpoint ?? '');
  for (let number = 0; number < 90; number++) await client.put(`k${number % 60}`, valueAt(number));
  client.close();
  const [keys = new Map()] = await Promise.all(members.map(keysOf));
  await Promise.all(members.map((member) => member.stop()));
  return keys;
}

/** Changes a byte in every copy of a value. Returns the file. */
async function damage(member: MemberProcess, number: number): Promise<Buffer> {
  const file = await readFile(databaseOf(member));
  for (let at = file.indexOf(valueAt(number)); at >= 0; at = file.indexOf(valueAt(number))) file[at] = 0;
  await writeFile(databaseOf(member), file);
  return file;
}

async function restoredKeys(snapshot: string, kind: ServerKind) {
  await using member = await MemberProcess.prepare({ kind });
  const program = kind === 'etcd' ? realEtcdProgram('etcdutl', '3.5') : quoratectl;
  const { status, stderr } = await run(program, ['snapshot', 'restore', snapshot, ...member.restoreFlags()]);
  if (status !== 0) throw new Error(stderr);
  member.start([member]);
  await member.ready();
  await new Etcdctl('3.5', [member.endpoint]).output(['put', 'after', 'the restore']);
  return await keysOf(member);
}

describe.concurrent('snapshot salvage', () => {
  it('loses nothing of three members that are damaged on different pages', async ({ expect }) => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const keys = await fillAndStop(cluster.members);
    const files = await Promise.all(cluster.members.map((member, index) => damage(member, 35 + 22 * index)));
    const paths = cluster.members.map(databaseOf);
    const output = join(cluster.members[0]?.folder ?? '', 'salvaged.db');
    const result = await run(quoratectl, ['snapshot', 'salvage', ...paths, '--output', output]);
    expect(result).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^Saved 60 keys at revision 91 .*\nNothing is lost/),
    });
    for (const [index, path] of paths.entries()) expect(files[index]?.equals(await readFile(path))).toBe(true);
    expect(await restoredKeys(output, 'quorate')).toEqual(keys);
  });

  it('lists the keys that a single member has lost, and refuses the database of another cluster', async ({
    expect,
  }) => {
    const environment = { ETCD_HOLD_CLUSTER_VERSION: 'true' };
    await using member = await MemberProcess.single({ kind: 'etcd', environment });
    await member.stop();
    // Taken over from etcd 3.5, so that it can restore the result.
    member.restart('quorate');
    await member.ready();
    const keys = await fillAndStop([member]);
    for (const number of [45, 75]) await damage(member, number);
    const output = join(member.folder, 'salvaged.db');
    const { status, stdout } = await run(quoratectl, ['snapshot', 'salvage', databaseOf(member), '--output', output]);
    expect(status).toBe(3);
    for (const kind of ['quorate', 'etcd'] as const) {
      const restored = await restoredKeys(output, kind);
      const wrong = [...keys].filter(([key, { value }]) => restored.get(key)?.value !== value);
      const lines = wrong.map(([key]) => `${restored.has(key) ? 'outdated' : 'lost'} key ${key}`);
      expect(stdout.match(/^\w+ key .*$/gm)?.sort()).toEqual(lines.sort());
    }

    await using other = await MemberProcess.single({ kind: 'etcd' });
    await other.stop();
    const mixed = await run(quoratectl, [
      'snapshot',
      'salvage',
      databaseOf(member),
      databaseOf(other),
      '--output',
      `${output}2`,
    ]);
    expect(mixed).toMatchObject({ status: 1, stderr: expect.stringContaining('not of the same cluster') });
  });
});
