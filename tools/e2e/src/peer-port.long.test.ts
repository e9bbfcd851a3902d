import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request as plainRequest } from 'node:http';
import { request as secureRequest } from 'node:https';
import { createServer as createTcpServer } from 'node:net';
import { join } from 'node:path';
import { services } from '@quorate/protocol';
import { describe, it, vi } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { callUnary, openChannel } from './client/unary-call.ts';
import {
  Authority,
  type CertificateFiles,
  clientCertificates,
  etcdctlFlags,
  tlsFlags,
} from './cluster/certificates.ts';
import { coldValue, damageColdValue, putColdValue } from './damage/cold-value.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const patience = { timeout: 60_000, interval: 300 };

function statusOf(url: string, headers: Record<string, string>, files?: CertificateFiles, method = 'GET') {
  return new Promise<number | undefined>((resolve, reject) => {
    const options = { method, headers, agent: false, ...(files && clientCertificates(files)) };
    const sent = (files ? secureRequest : plainRequest)(url, options, (response) => {
      resolve(response.statusCode);
      response.destroy();
    });
    sent.on('error', reject).end(method === 'POST' ? '{"key":"YQ=="}' : undefined);
  });
}

/** The headers of a request from one member to another, which any client can work out. */
async function posingAs(from: MemberProcess, to: MemberProcess, ctl: (words: string) => Promise<string>) {
  const list = await ctl('member list');
  const idOf = ({ peerUrl }: MemberProcess) =>
    list
      .split('\n')
      .find((line) => line.includes(peerUrl))
      ?.split(',')[0];
  const [, cluster = ''] = /"cluster_id":(\d+)/.exec(await ctl('member list -w json')) ?? [];
  return {
    'X-Etcd-Cluster-ID': BigInt(cluster).toString(16),
    'X-Server-From': String(idOf(from)),
    'X-Raft-To': String(idOf(to)),
    'X-Server-Version': '3.7.0',
    'X-Min-Cluster-Version': '3.0.0',
  };
}

const ctlOf = (member: MemberProcess, files: CertificateFiles) => (words: string) =>
  new Etcdctl('3.5', [member.endpoint]).output([...etcdctlFlags(files), ...words.split(' ')]);

const withUsers = [
  ...['user add root:r', 'user grant-role root root', 'role add red', 'role grant-permission red read red/ --prefix'],
  ...['user add rita --no-password', 'user grant-role rita red', 'auth enable'],
];

describe('with one authority for both ports, and users', () => {
  const optionsOf = (files: CertificateFiles): MemberOptions => ({
    scheme: 'https',
    peerScheme: 'https',
    flags: tlsFlags(files),
  });

  it('the peer port refuses clients, and members of etcd and newer members get in', async ({ expect }) => {
    using authority = new Authority();
    const root = authority.issue('root');
    // Only their peer URLs show that these are the certificates of members.
    const options = (name: string) => optionsOf(authority.issue(`certificate-${name}`));
    await using cluster = await Cluster.start([options('a'), options('b'), { ...options('c'), kind: 'etcd' }]);
    const [first, second, etcd] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    const ctl = ctlOf(first, root);
    for (const words of withUsers) await ctl(words);
    const headers = await posingAs(second, first, ctl);
    const paths = ['/members/database/0', `/raft/stream/message/${headers['X-Server-From']}`, '/raft/probing'];
    for (const client of [authority.issue('rita'), authority.issue('rita', ''), authority.issue('deleted')]) {
      for (const path of paths) expect(await statusOf(first.peerUrl + path, headers, client), path).toBe(401);
      expect(await statusOf(`${first.peerUrl}/raft`, headers, client, 'POST')).toBe(401);
    }
    expect(await statusOf(first.peerUrl + paths[0], headers, authority.issue('m2', ''))).toBe(200);

    // The second member misses the arrival of one that then leads, and which only its name makes a member.
    await using fourth = await MemberProcess.prepare({
      ...options('d'),
      name: 'm4',
      host: '127.0.0.4',
      flags: [...tlsFlags(authority.issue('d', 'IP:127.0.0.4')), '--peer-skip-client-san-verification'].concat(
        Object.entries(authority.issue('m4', '')).flatMap(([part, path]) =>
          part === 'ca' ? [] : `--peer-client-${part}-file=${path}`,
        ),
      ),
    });
    await etcd.stop();
    etcd.restart();
    await etcd.ready();
    await second.stop();
    await first.stop();
    first.restart('quorate', ['--strict-reconfig-check=false']);
    await first.ready();
    const added = await vi.waitFor(() => ctl(`member add m4 --learner --peer-urls=${fourth.peerUrl}`), patience);
    const [, id] = /Member\s+(\w+)/.exec(added) ?? [];
    fourth.start([...cluster.members, fourth], 'existing');
    await vi.waitFor(() => ctl(`--user=root:r member promote ${id}`), patience);
    const all = new Etcdctl('3.5', [first.endpoint, etcd.endpoint, fourth.endpoint]);
    await vi.waitFor(() => all.output([...etcdctlFlags(root), 'move-leader', String(id)]), patience);
    await ctl('put red/a 2');
    second.restart();
    await second.ready();
    expect(await ctlOf(second, root)('get red/a --print-value-only')).toBe('2\n');
  });

  it('the start check finds a member that the others take for a client', async ({ expect }) => {
    using authority = new Authority();
    const root = authority.issue('root');
    const { cert, key } = authority.issue('caller');
    const { flags = [], ...options } = optionsOf(authority.issue('m1'));
    const calling = {
      ...options,
      flags: [...flags, `--peer-client-cert-file=${cert}`, `--peer-client-key-file=${key}`],
    };
    await using cluster = await Cluster.start([calling, optionsOf(authority.issue('m2'))]);
    const [first] = cluster.members as [MemberProcess];
    for (const words of withUsers) await ctlOf(first, root)(words);
    const { CheckStart } = services['quoratepb.Support'];
    const channel = openChannel(first.endpoint, clientCertificates(root));
    const check = async () => {
      const { problems } = await callUnary(channel, CheckStart, CheckStart.request.create());
      expect(problems).toMatchObject([{ check: 'peers', text: expect.stringContaining('--peer-cert-allowed-cn') }]);
    };
    await vi.waitFor(check, { ...patience, timeout: 30_000 }).finally(() => channel.close());
  });
});

it('without peer certificates, a database goes only to the member at its own peer URL', async ({ expect }) => {
  using authority = new Authority();
  const root = authority.issue('root');
  // The client port would not give the database to this certificate.
  const flags = tlsFlags(authority.issue('member')).filter((flag) => !flag.startsWith('--peer-'));
  await using cluster = await Cluster.start(Array(3).fill({ scheme: 'https', flags }));
  const [first, second] = cluster.members as [MemberProcess, MemberProcess];
  const ctl = ctlOf(first, root);
  const headers = await posingAs(second, first, ctl);
  for (const ticket of [{}, { 'X-Quorate-Ticket': crypto.randomUUID() }]) {
    expect(await statusOf(`${first.peerUrl}/members/database/0`, { ...headers, ...ticket })).toBe(404);
  }
  const client = new KvClient(first.endpoint, clientCertificates(root));
  await putColdValue((key, value) => client.put(key, value)).finally(() => client.close());
  for (const words of withUsers) await ctl(words);
  await first.stop();
  await damageColdValue(first);
  first.restart();
  await first.log.waitFor('replaced the damaged database', patience.timeout);
  expect(await vi.waitFor(() => ctl('get cold --print-value-only'), patience)).toBe(`${coldValue}\n`);
});

it('a page needs a known host at both ports', async ({ expect }) => {
  await using member = await MemberProcess.prepare();
  member.start([member]);
  await member.stop();
  member.restart('quorate', ['--advertise-client-urls=http://db.example:2379']);
  await member.ready();
  const page = (host: string) => ({ host, origin: `http://${host}` });
  const read = (headers: Record<string, string>) =>
    statusOf(`${member.endpoint}/v3/kv/range`, headers, undefined, 'POST');
  expect(await read(page('evil.example:32379'))).toBe(421);
  expect(await read(page('db.example:32379'))).toBe(200);
  expect(await read({ host: 'alias.example' }), 'no browser').toBe(200);
  const members = (host: string, encoding: string) =>
    statusOf(`${member.peerUrl}/members`, { host, 'accept-encoding': encoding });
  expect(await members('evil.example', 'gzip, deflate')).toBe(421);
  expect(await members('evil.example', 'identity')).toBe(421);
  expect(await members('127.0.0.1', 'gzip, deflate')).toBe(200);
  expect(await members('alias.example', 'gzip'), 'as Go asks').toBe(200);
});

it('--check-config tells beside a running member whether it could start with other flags', async ({ expect }) => {
  using authority = new Authority();
  await using member = await MemberProcess.single();
  const check = (...flags: string[]) => {
    const ports = [`--listen-client-urls=${member.endpoint}`, `--advertise-client-urls=${member.endpoint}`];
    const words = ['--check-config', `--data-dir=${member.dataDir}`, ...ports, ...flags];
    const { status, stdout, stderr } = spawnSync(inRepository('bin/quorate'), words, { encoding: 'utf8' });
    return `${status} ${stdout}${stderr}`;
  };
  const { cert, key, ca } = authority.issue('member');
  const secure = [`--listen-client-urls=https://127.0.0.1:${member.clientPort}`, `--cert-file=${cert}`];
  const file = join(member.folder, 'member.yml');
  writeFileSync(file, 'name: m1\n');
  expect(check()).toBe('0 A member can start with this configuration.\n');
  if (process.platform === 'linux') {
    const everywhere = `--listen-client-urls=http://0.0.0.0:${member.clientPort}`;
    expect(check(everywhere)).toMatch(/^0 /);
    await using other = createTcpServer().listen(member.clientPort, '127.0.0.2');
    await once(other, 'listening');
    expect(check(everywhere)).toMatch(/^1 addresses: .*address already in use/);
  }
  expect(check(...secure, `--key-file=${key}`, '--client-cert-auth', `--trusted-ca-file=${ca}`)).toMatch(/^0 /);
  expect(check(...secure, `--key-file=${key}`, '--client-cert-auth')).toMatch(/^1 configuration: .*public authority/);
  expect(check(...secure, `--key-file=${authority.issue('other').key}`)).toMatch(/^1 certificates: .*does not match/);
  expect(check(`--config-file=${file}`, '--client-cert-auth')).toMatch(
    /^1 warning: ignored flags.*\nconfiguration: .*move it into/,
  );
  expect(check('--listen-client-urls=http://192.0.2.1:2379')).toMatch(/^1 addresses: /);
  expect(check('--audit-log=/nowhere/audit.jsonl')).toMatch(/^1 files: /);
  expect(check('--backup-to=relative')).toMatch(/^1 configuration: .*absolute path/);
  expect(check(`--data-dir=${file}`)).toMatch(/^1 configuration: .*not a directory/);
  const founders = '--initial-cluster=other=http://127.0.0.1:1';
  expect(check(founders)).toMatch(/^0 /);
  expect(check(founders, `--data-dir=${file}.new`)).toMatch(/^1 configuration: couldn't find local name/);
  writeFileSync(file, 'datadir: data\n');
  expect(check(`--config-file=${file}`)).toMatch(/^1 configuration: unknown key datadir/);
  expect(member.isRunning).toBe(true);
});
