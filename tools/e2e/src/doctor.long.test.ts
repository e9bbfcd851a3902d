import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, renameSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { freePort } from '@quorate/real-etcd';
import { describe, expect, it } from 'vitest';
import { gateway, put } from './browser/gateway.ts';
import { PeerNetwork } from './network/peer-network.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { TlsFiles } from './process/tls-files.ts';
import { inRepository } from './programs/repository.ts';
import { call } from './scenarios/suite/gateway.ts';

async function ctl(member: MemberProcess, ...words: string[]): Promise<{ code?: number; stdout: string }> {
  return promisify(execFile)(inRepository('bin/quoratectl'), [`--endpoints=${member.endpoint}`, ...words]).catch(
    (error) => error,
  );
}

/** The exit status, and the findings other than notes as `level: text $ command`. */
async function doctor(member: MemberProcess, ...flags: string[]): Promise<(number | string)[]> {
  const { code = 0, stdout } = await ctl(member, 'doctor', '-w', 'json', ...flags);
  const { findings } = JSON.parse(stdout) as { findings: { level: string; text: string; command?: string }[] };
  const shown = findings.filter(({ level, text }) => level !== 'note' && !text.startsWith('Slow disks'));
  return [code, ...shown.map(({ level, text, command = '' }) => `${level}: ${text} $ ${command}`)];
}

const like = (pattern: RegExp) => expect.stringMatching(pattern);
const patience = { timeout: 60_000 };

describe.concurrent('quoratectl doctor', () => {
  it('turns red for a member that is cut off, one that is down, and a lost quorum', async ({ expect }) => {
    await using network = new PeerNetwork();
    await using cluster = await Cluster.start([{}, {}, {}], network);
    const [first, second, third] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    expect(await doctor(first)).toEqual([0]);
    network.isolate([third]);
    await expect
      .poll(() => doctor(first), patience)
      .toEqual([1, like(/^warning: m3 responds, but knows of no leader/)]);
    await third.stop('SIGKILL');
    const quickly = '--command-timeout=2s';
    await expect.poll(() => doctor(first, quickly), patience).toEqual([1, like(/^warning: m3 is not responding/)]);
    await second.stop('SIGKILL');
    await expect
      .poll(() => doctor(first, quickly), patience)
      .toEqual([1, like(/^critical: m2 and m3 are not responding/)]);
    expect(await doctor(second, quickly)).toEqual([
      2,
      like(/^unchecked: Nothing could be checked.*connection refused/),
    ]);
  });

  it('prints commands that work in a shell with ETCDCTL_ENDPOINTS', async ({ expect }) => {
    await using cluster = await Cluster.start([{}]);
    const [member] = cluster.members as [MemberProcess];
    const { header } = (await call(member, 'maintenance/status', {})) as { header: { member_id: string } };
    await call(member, 'maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE', memberID: header.member_id });
    const env = { PATH: `${inRepository('bin')}:${process.env.PATH}`, ETCDCTL_ENDPOINTS: member.endpoint };
    const shell = async (line: string) => (await promisify(execFile)('sh', ['-c', line], { env })).stdout;
    const { findings } = JSON.parse(await shell('quoratectl doctor -w json || true'));
    await shell(findings[0].command);
    expect(await shell('quoratectl alarm list')).toBe('');
  });

  it.for(['quorate', 'etcd'] as const)(
    'gives one finding for a full %s, and commands that help',
    async (kind, { expect }) => {
      const options = { kind, flags: [`--quota-backend-bytes=${4 * 1024 * 1024}`] };
      await using cluster = await Cluster.start([options, options]);
      const [member] = cluster.members as [MemberProcess];
      const value = Buffer.alloc(100_000);
      const write = () => put(member.endpoint, 'jobs/state', value).then(() => 'written', String);
      await expect.poll(write, { ...patience, interval: 20 }).toContain('database space exceeded');
      const [code, finding = '', ...others] = await doctor(member);
      expect([code, finding, others]).toEqual([1, like(/^critical: The database of m.* has reached its quota/), []]);
      if (kind === 'quorate') expect(finding).toMatch(/Most space is taken by jobs\/ .*The key jobs\/state alone/);
      const commands = String(finding).split(' $ ')[1]?.split('; ') ?? [];
      const run = async (command = '') =>
        expect((await ctl(member, ...command.split(' ').slice(3))).code).toBeUndefined();
      await run(commands[0]);
      await expect
        .poll(() => doctor(member), patience)
        .toEqual([1, like(/A defragmentation frees.*\$ \S+ \S+ \S+ defrag/)]);
      for (const command of commands.slice(1)) await run(command);
      expect(await doctor(member)).toEqual([0]);
    },
  );

  it('names a prefix near its quota, and backups that fail', async ({ expect }) => {
    await using member = await MemberProcess.prepare();
    const target = join(member.folder, 'backups');
    // A file can replace a link in one step. The member may create a folder anew in the moment that it is gone.
    mkdirSync(`${target}.folder`);
    symlinkSync(`${target}.folder`, target);
    member.startWith([`--initial-cluster=m1=${member.peerUrl}`, '--quota-prefix=jobs/=1MiB', `--backup-to=${target}`]);
    await member.ready();
    await put(member.endpoint, 'jobs/a', Buffer.alloc(900_000));
    expect(await doctor(member)).toEqual([1, like(/^warning: The keys below jobs\/ .* 85 % .* usage jobs\/$/)]);
    await expect.poll(() => readdirSync(target), patience).not.toEqual([]);
    writeFileSync(`${target}.file`, '');
    renameSync(`${target}.file`, target);
    await put(member.endpoint, 'other', 'value');
    await expect.poll(() => doctor(member), patience).toContainEqual(like(/^warning: Backups fail at m1/));
  });

  it('finds certificates of every use, and sees them replaced', async ({ expect }) => {
    using files = new TlsFiles();
    files.trustAlso(TlsFiles.authority('old', 7.5).certificate);
    const flags = [...files.memberFlags('server', 5.5), ...files.memberFlags('peer', 6.5)];
    await using member = await MemberProcess.single({ kind: 'quorate', scheme: 'https', peerScheme: 'https', flags });
    const admin = files.clientFlags('admin', 365);
    await ctl(member, ...files.clientFlags('apiserver', 8.5), 'get', 'a');
    expect(await doctor(member, ...admin)).toEqual([
      1,
      like(/^warning: The server certificate "CN=server" of m1 .*server.pem.* in 5 d/),
      like(/^warning: The peer certificate "CN=peer" of m1 .* in 6 d/),
      like(/^warning: The CA and peer CA certificate "CN=old" .* in 7 d.*or remove it/),
      like(/^warning: The certificate "CN=apiserver" of a client \(127.0.0.1\).* in 8 d/),
    ]);
    await member.log.waitFor('"use":"client","subject":"CN=apiserver"', patience.timeout);
    expect(member.log.raw.filter((line) => line.includes('a certificate expires soon'))).toHaveLength(4);
    files.issue('server', 365);
    files.issue('peer', 365);
    files.trustAlso('');
    await ctl(member, ...files.clientFlags('apiserver', 365), 'get', 'a');
    await expect.poll(() => doctor(member, ...admin), patience).toEqual([0]);
  });

  it("finds etcd's certificates from outside", async ({ expect }) => {
    using files = new TlsFiles();
    const flags = [...files.memberFlags('server', 5.5), ...files.memberFlags('peer', -1)];
    await using member = await MemberProcess.single({ kind: 'etcd', scheme: 'https', peerScheme: 'https', flags });
    expect(await doctor(member, ...files.clientFlags('admin', 8.5))).toEqual([
      1,
      like(/^critical: The peer certificate "CN=peer" of m1 .* expired on/),
      like(/^warning: The server certificate "CN=server" of m1 .* in 5 d/),
      like(/^warning: The certificate "CN=admin" of a client \(--cert\)/),
    ]);
  });

  it('needs a login, writes a bundle without secrets, and suggests commands with the user', async ({ expect }) => {
    using files = new TlsFiles();
    const flags = [
      ...files.memberFlags('peer', 365),
      '--initial-cluster-token=hunter2',
      '--warning-unary-request-duration=1ns',
    ];
    const options = {
      kind: 'quorate',
      peerScheme: 'https',
      flags,
      environment: { ETCD_ROOT_PASSWORD: 'hunter2' },
    } as const;
    await using cluster = await Cluster.start([options, options]);
    const [member] = cluster.members as [MemberProcess];
    const post = (path: string, request = {}) => gateway(member.endpoint, path, request);
    for (const name of ['root', 'guest']) await post('auth/user/add', { name, password: 'hunter2' });
    await post('auth/role/add', { name: 'root' });
    await post('auth/user/grant', { user: 'root', role: 'root' });
    await post('auth/enable');
    const root = '--user=root:hunter2';
    expect((await ctl(member, root, 'put', 'sessions/hunter2', 'hunter2')).stdout).toBe('OK\n');
    const bundle = join(member.folder, 'bundle.tar.gz');
    expect(await doctor(member)).toEqual([2, like(/^unchecked: Nothing could be checked.*--user/)]);
    expect(await doctor(member, '--user=guest:hunter2')).toEqual([0]);
    expect(await doctor(member, '--user=guest:hunter2', `--bundle=${bundle}`)).toEqual([
      2,
      like(/^unchecked: The bundle lacks .* m1: .*permission denied/),
      like(/^unchecked: The bundle lacks .* m2/),
    ]);
    expect(await doctor(member, root, `--bundle=${bundle}`)).toEqual([0]);
    expect(statSync(bundle).mode & 0o777).toBe(0o600);
    const tar = (flag: string) => execFileSync('tar', [flag, bundle], { encoding: 'utf8', maxBuffer: 2 ** 26 });
    expect(
      tar('-tzf').match(/\/(status.json|metrics.txt|metrics-history.json|settings.json|log.jsonl)$/gm),
    ).toHaveLength(10);
    const content = tar('-xzOf');
    for (const kept of ['request stats', 'starting an etcd server', 'peer.pem', 'etcd_server_has_leader 1'])
      expect(content).toContain(kept);
    const keyLine =
      readFileSync(flags[0]?.split('=')[1] ?? '', 'utf8')
        .split('PRIVATE KEY-----\n')[1]
        ?.slice(40, 60) ?? '';
    for (const secret of ['hunter2', btoa('hunter2'), '$2a$', keyLine]) expect(content).not.toContain(secret);
    expect(member.log.raw.filter((line) => line.includes('hunter2') && !line.includes('sessions/'))).toEqual([]);

    const { token } = await post('auth/authenticate', { name: 'root', password: 'hunter2' });
    await call(member, 'maintenance/alarm', { action: 'ACTIVATE', memberID: '1', alarm: 'NOSPACE' }, String(token));
    expect(await doctor(member, root)).toEqual([
      1,
      like(/^critical: All writes are rejected.* --user root alarm disarm$/),
    ]);

    await cluster.members[1]?.stop('SIGKILL');
    await expect
      .poll(() => doctor(member, root, '--command-timeout=2s'), patience)
      .toEqual([1, like(/^critical: There is no leader at .* nobody can log in/)]);
  });
});

describe.concurrent('a member that', () => {
  it.for(['quorate', 'etcd'] as const)(
    'is %s, and serves HTTP on its own port, is checked',
    async (kind, { expect }) => {
      const http = `http://127.0.0.1:${await freePort()}`;
      await using member = await MemberProcess.single({ kind, flags: [`--listen-client-http-urls=${http}`] });
      const advice = like(/^unchecked: Could not read the metrics .* serves gRPC but no metrics.*--metrics-endpoints/);
      expect(await doctor(member)).toEqual(kind === 'etcd' ? [2, advice] : [0]);
      expect(await doctor(member, `--metrics-endpoints=${http}/metrics`)).toEqual([0]);
    },
  );

  it('has no CA for client URLs still reaches the others for the console', async ({ expect }) => {
    using files = new TlsFiles();
    const options = (name: string) => {
      const path = files.issue(name, 30);
      return { scheme: 'https', flags: [`--cert-file=${path}`, `--key-file=${path}`] } as const;
    };
    await using cluster = await Cluster.start([options('one'), options('two')]);
    const status = async ({ endpoint }: MemberProcess, headers = {}) => {
      const sent = request(`${endpoint}/v3/maintenance/status`, {
        method: 'POST',
        ca: readFileSync(files.ca),
        headers,
      });
      const [response] = await once(sent.end('{}'), 'response');
      return (await json(response)) as { header: { member_id: string } };
    };
    const [first, second] = cluster.members as [MemberProcess, MemberProcess];
    const { member_id } = (await status(second)).header;
    expect(await status(first, { 'quorate-member': BigInt(member_id).toString(16) })).toMatchObject({
      header: { member_id },
    });
  });

  it('refuses writes well below the quota of their prefix is reported until there is room', async ({ expect }) => {
    await using member = await MemberProcess.single({ flags: ['--quota-prefix=blobs/=400KiB'] });
    const write = () => put(member.endpoint, 'blobs/a', Buffer.alloc(105_000));
    for (let n = 0; n < 3; n++) await write();
    expect(await doctor(member)).toEqual([0]);
    await expect(write()).rejects.toThrow('prefix quota exceeded');
    expect(await doctor(member)).toEqual([
      1,
      like(/^warning: The keys below blobs\/ .* 76 %.* rejected: 1 write in the last/),
    ]);
    await ctl(member, 'compaction', '--physical', '4');
    await expect.poll(() => doctor(member), patience).toEqual([0]);
  });

  it('holds many empty leases for a client names it, and the command revokes only those', async ({ expect }) => {
    await using member = await MemberProcess.single({});
    const grant = () => gateway(member.endpoint, 'lease/grant', { TTL: 600 });
    for (let n = 0; n < 110; n++) await Promise.all(Array.from({ length: 10 }, grant));
    await gateway(member.endpoint, 'kv/put', { key: 'YQ==', lease: (await grant()).ID });
    const holders = JSON.parse((await ctl(member, 'top', '-w', 'json')).stdout)[0].holders as { emptyLeases: number }[];
    expect(holders.reduce((sum, { emptyLeases }) => sum + emptyLeases, 0)).toBe(1100);
    const prune = async (...flags: string[]) => (await ctl(member, 'lease', 'prune', '127.0.0.1', ...flags)).stdout;
    await expect.poll(() => prune('--dry-run'), patience).toBe('1,100 leases without keys would be revoked\n');
    expect((await ctl(member, 'doctor')).stdout).toMatch(
      /holds 1,100 leases without keys for a client at 127.0.0.1.*\n.*lease prune 127.0.0.1/,
    );
    expect(await ctl(member, 'lease', 'prune', 'leeky')).toMatchObject({
      stderr: expect.stringContaining('No member knows a client "leeky"'),
    });
    expect(await prune()).toBe('1,100 leases without keys revoked\n');
    expect((await ctl(member, 'lease', 'list')).stdout).toMatch(/^found 1 leases/);
  });
});
