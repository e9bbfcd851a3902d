import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { comparable } from './comparable.ts';
import { MemberProcess } from './harness.ts';
import { runTool, type ToolResult, type Whose } from './run-tool.ts';

let folder: string;
let snapshot: string;
let hash: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-etcdutl-'));
  snapshot = join(folder, 'snapshot.db');
  await using member = await MemberProcess.single({ kind: 'etcd' });
  const ask = (...words: string[]) => runTool('etcd', 'etcdctl', ['--endpoints', member.endpoint, ...words]);
  for (let index = 0; index < 20; index++) await ask('put', `key${index % 7}`, `value${index}`);
  await ask('compaction', '9');
  hash = (await ask('endpoint', 'hashkv')).stdout.toString().trim().split(', ')[1] ?? '';
  await ask('snapshot', 'save', snapshot);
  const content = await readFile(snapshot);
  await writeFile(join(folder, 'cut.db'), content.subarray(0, -10));
  await writeFile(join(folder, 'changed.db'), content.fill(0xff, 5000, 5004));
  await writeFile(join(folder, 'garbage.db'), new Uint8Array(8192));
});

afterAll(() => rm(folder, { recursive: true, force: true }));

/** etcdutl writes its log to standard error, like its errors. */
const logLine = /^\d{4}-\d\d-\d\dT/;

function run(whose: Whose, line: string): Promise<ToolResult> {
  const files: Readonly<Record<string, string>> = {
    DIR: join(folder, whose),
    FILE: snapshot,
    CUT: join(folder, 'cut.db'),
    CHANGED: join(folder, 'changed.db'),
    GARBAGE: join(folder, 'garbage.db'),
  };
  return runTool(whose, 'etcdutl', line.replace(/\$([A-Z]+)/g, (_, name: string) => files[name] ?? '').split(' '));
}

describe('as etcdutl', () => {
  it.concurrent.each([
    'snapshot status',
    'snapshot status a b',
    'snapshot status /nowhere',
    '-w protobuf snapshot status $FILE',
    '-w nope snapshot status $FILE',
    'snapshot restore',
    'snapshot restore a b --data-dir $DIR-0',
    'snapshot restore --data-dir $DIR-nowhere /nowhere',
    'snapshot restore --data-dir $DIR-1 $FILE --bump-revision x',
    'snapshot restore --data-dir $DIR-1 $FILE --name other --initial-cluster default=http://localhost:2380',
    'snapshot restore --data-dir $DIR-1 $FILE --initial-cluster nope',
    'snapshot restore --data-dir $DIR-1 $FILE --initial-advertise-peer-urls http://127.0.0.1:1',
    'snapshot restore --data-dir $DIR-cut $CUT',
    'snapshot restore --data-dir $DIR-changed $CHANGED',
    'snapshot',
    'snapshot nope',
    'help snapshot status',
    'foo',
    'defrag',
    'defrag --nope',
    'defrag --help',
  ])('%s', async (line) => {
    const [etcd, ours] = await Promise.all([run('etcd', line), run('ours', line)]);
    const told = (result: ToolResult) => {
      const { code, stdout, stderr } = comparable(result);
      const lines = stderr
        .replaceAll(join(folder, 'etcd'), '<dir>')
        .replaceAll(join(folder, 'ours'), '<dir>')
        // These two flags differ on purpose.
        .replace(/^( +--(?:bump-revision uint|mark-compacted)) .*/gm, '$1')
        .split('\n');
      // etcdutl prints some errors again after the usage.
      const isRepeated = (text: string, at: number) => text.startsWith('Error: ') && lines.indexOf(text) < at;
      return { code, stdout, stderr: lines.filter((text, at) => !logLine.test(text) && !isRepeated(text, at)) };
    };
    expect(told(ours)).toEqual(told(etcd));
  });

  it('rejects a file that is not a database', async () => {
    for (const flags of ['', ' --skip-hash-check']) {
      const result = await run('ours', `snapshot restore --data-dir $DIR-4 $GARBAGE${flags}`);
      expect(result.code).toBe(1);
      expect(result.stderr).toMatch(/^Error: .+\n$/);
    }
    const { stderr } = await run('ours', 'snapshot status $GARBAGE');
    expect(stderr).toMatch(/^Error: .+ is not a bbolt database: .+ no other meta page is good\n$/);
    expect(await readdir(folder)).not.toContain('ours-4');
  });

  it.each(['', ' --bump-revision 5', ' --mark-compacted'])('logs that it raises the revision%s', async (flags) => {
    const result = await run('ours', `snapshot restore $FILE --data-dir $DIR-raised-${flags.slice(3, 4)}${flags}`);
    expect(logged(result)[0]).toMatch(
      flags.endsWith('5') ? /^Raised .* 21 to 26\./ : /^Raised .* 21 to \d{10,13}, and/,
    );
  });

  it('rejects an existing directory', async () => {
    for (const whose of ['etcd', 'ours'] as const) {
      expect((await run(whose, `--data-dir $DIR-2 snapshot restore $FILE`)).code, whose).toBe(0);
      const again = await run(whose, `--data-dir $DIR-2 snapshot restore $FILE`);
      expect([again.code, again.stderr.split('\n').at(-2)]).toEqual([
        1,
        `Error: data-dir "${join(folder, whose)}-2" not empty or could not be read`,
      ]);
    }
  });

  it('prints the status of a snapshot in every format of etcd 3.7', async () => {
    const [etcd, ours] = [
      await run('etcd', '-w json snapshot status $FILE'),
      await run('ours', '-w json snapshot status $FILE'),
    ];
    const { hash: theirHash, revision, totalSize } = JSON.parse(etcd.stdout.toString());
    expect(JSON.parse(ours.stdout.toString())).toEqual({
      hash: theirHash,
      revision,
      totalKey: 7,
      totalSize,
      version: '',
    });
    const fields = (await run('ours', '-w fields snapshot status $FILE')).stdout.toString();
    expect(fields).toBe(
      `"Hash" : ${theirHash}\n"Revision" : ${revision}\n"Keys" : 7\n"Size" : ${totalSize}\n"Version" : \n`,
    );
    const table = (await run('ours', '-w table snapshot status $FILE')).stdout.toString();
    expect(table).toMatch(/│ +HASH +│ REVISION │ TOTAL KEYS │ TOTAL SIZE │ VERSION │/);
  });

  it('prints the same hash for a file as endpoint hashkv for the member', async () => {
    const result = await run('ours', 'hashkv $FILE');
    expect(result.stdout.toString()).toBe(`${hash}, 21, 9\n`);
  });

  it('defragments and migrates a directory, and back', async () => {
    const restored = await run('ours', '--data-dir $DIR-3 snapshot restore $FILE --bump-revision 0');
    expect(restored.code).toBe(0);
    expect(logged(restored)).toEqual([expect.stringMatching(/^added member\t\{"cluster-id": /), expect.any(String)]);
    expect((await run('ours', 'defrag --data-dir $DIR-3')).code).toBe(0);
    const there = await run('ours', 'migrate --data-dir $DIR-3 --target-version 3.6');
    expect(logged(there)).toEqual(['updated storage version\t{"new-storage-version": "3.6.0"}']);
    const status = await run('ours', `-w json snapshot status ${join(folder, 'ours')}-3/member/snap/db`);
    expect(JSON.parse(status.stdout.toString()).version).toBe('3.6.0');
    const back = await run('ours', 'migrate --data-dir $DIR-3 --target-version 3.5');
    expect(logged(back)).toEqual(['updated storage version\t{"new-storage-version": "3.5.0"}']);
    const theirs = await run('etcd', `defrag --data-dir ${join(folder, 'ours')}-3`);
    expect(theirs.code, theirs.stderr).toBe(0);
  });

  // The log of a 3.7 cluster contains its version, which does not keep older versions from reading it.
  it('migrates the directory of a member down, up and by force', async () => {
    await using member = await MemberProcess.single({ kind: 'quorate' });
    await member.stop();
    const to = async (target: string) => {
      const result = await run('ours', `migrate --data-dir ${member.dataDir} --target-version ${target}`);
      return [result.code, ...(result.code === 0 ? logged(result) : [result.stderr])];
    };
    expect(await to('3.7')).toEqual([0, 'storage version up-to-date\t{"storage-version": "3.7"}']);
    expect(await to('3.5')).toEqual([
      0,
      'updated storage version\t{"new-storage-version": "3.6.0"}',
      'updated storage version\t{"new-storage-version": "3.5.0"}',
    ]);
    expect(await to('3.8')).toEqual([1, 'Error: cannot create migration plan: version "3.8.0" is not supported\n']);
    expect(await to('3.8 --force')).toEqual([
      0,
      expect.stringContaining('normal migrate failed, trying with force\t{"error": "cannot create migration plan: '),
      'forcefully set storage version\t{"storage-version": "3.8"}',
    ]);
    expect(await to('3.5 --force')).toEqual([0, expect.any(String), 'forcefully cleared storage version']);
    expect(await to('3.7')).toHaveLength(3);
  });

  it('names the missing database file as etcdutl 3.7 does', async () => {
    const reason = 'stat /nowhere/member/snap/db: no such file or directory';
    expect((await run('ours', 'migrate --data-dir /nowhere --target-version 3.6')).stderr).toBe(`Error: ${reason}\n`);
    expect((await run('ours', 'defrag --data-dir /nowhere')).stderr).toBe(
      `Error: Failed to defragment etcd data[/nowhere] (${reason})\n`,
    );
  });

  it.each([
    ['3', 'wrong target version format, expected "X.Y", got "3"'],
    ['3.6.0', 'wrong target version format, expected "X.Y", got "3.6.0"'],
    ['3.a', 'failed to parse target version: strconv.ParseInt: parsing "a": invalid syntax'],
    ['3.6-rc', 'failed to parse target version: strconv.ParseInt: parsing "6-rc": invalid syntax'],
    ['3.4', 'target version "3.4" not supported. Minimal "3.5"'],
  ])('rejects the target version %s as etcdutl 3.7 does', async (target, message) => {
    const { code, stderr } = await run('ours', `migrate --data-dir $DIR-5 --target-version ${target}`);
    expect([code, stderr]).toEqual([128, `Error: ${message}\n`]);
  });
});

/** The messages and fields of log lines. */
function logged({ stderr }: ToolResult): string[] {
  const lines = stderr.split('\n').filter((line) => logLine.test(line));
  return lines.map((line) => line.split('\t').slice(3).join('\t'));
}
