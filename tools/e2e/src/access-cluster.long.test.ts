import { execFileSync } from 'node:child_process';
import { request } from 'node:http';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Metadata } from '@grpc/grpc-js';
import { services, WatchCreateRequest, type WatchRequest } from '@quorate/protocol';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { openChannel } from './client/unary-call.ts';
import { Authority, etcdctlFlags, secured } from './cluster/certificates.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';
import { inRepository } from './programs/repository.ts';

const cheap = '--bcrypt-cost=4';

/** An etcdctl that returns the output whether or not the command succeeded. */
class Tool {
  readonly #etcdctl: Etcdctl;
  readonly #flags: readonly string[];

  constructor(members: readonly MemberProcess[], flags: readonly string[] = []) {
    this.#etcdctl = new Etcdctl(
      '3.5',
      members.map(({ endpoint }) => endpoint),
    );
    this.#flags = flags;
  }

  /** Runs a command, as the given user unless it is empty. Returns the output or the error message. */
  async as(user: string, line: string): Promise<string> {
    const { status, stdout, stderr } = await this.#etcdctl.run([
      ...this.#flags,
      ...(user ? ['--user', user] : []),
      ...line.split(' '),
    ]);
    return status === 0 ? stdout.trim() : (/Error: (?:etcdserver: )?(.*)/.exec(stderr)?.[1] ?? stderr);
  }

  /** Creates a root user, and one with access to everything below `team/`, and turns authentication on. */
  async guard(): Promise<void> {
    for (const line of [
      'user add root:pw',
      'user add u:pw',
      'role add r',
      'role grant-permission r readwrite team/ --prefix',
      'user grant-role u r',
      'auth enable',
    ]) {
      await this.as('', line);
    }
  }

  /** Expects access control to work as configured by `guard`. */
  async expectGuarded(): Promise<void> {
    expect(await this.as('', 'get team/a')).toBe('user name is empty');
    expect(await this.as('u:pw', 'put team/a v')).toBe('OK');
    expect(await this.as('u:pw', 'get team/a --print-value-only')).toBe('v');
    expect(await this.as('u:pw', 'put other v')).toBe('permission denied');
    expect(await this.as('u:wrong', 'get team/a')).toBe('authentication failed, invalid user ID or password');
  }
}

const asUser = async (member: MemberProcess, path: string, body: object, token?: string) => {
  const headers = token === undefined ? {} : { authorization: token };
  const response = await fetch(`${member.endpoint}${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  return (await response.json()) as Record<string, unknown>;
};

/** Earlier releases cannot open data that our server has written. */
const etcd37 = findRealEtcd('etcd', '3.7');
const remark = 'missing' in etcd37 ? ` (not back, and from etcd 3.5: ${etcd37.missing})` : '';
const etcd = 'path' in etcd37 ? [etcd37.path] : undefined;

it(`a data directory with users moves from etcd to ours and back, and keeps them${remark}`, async () => {
  await using member = await MemberProcess.prepare({ kind: 'etcd', flags: [cheap] });
  if (etcd !== undefined) member.runAs('etcd', etcd);
  member.start([member]);
  await member.ready();
  const tool = new Tool([member]);
  await tool.guard();
  for (const kind of ['quorate', 'etcd', 'quorate'] as const) {
    if (kind === 'etcd' && etcd === undefined) continue;
    await member.bounce('SIGTERM', kind);
    await tool.expectGuarded();
    expect(await tool.as('root:pw', `user add by-${kind}${member.starts}:pw`)).toContain('created');
    expect(await tool.as('root:pw', 'user list')).toContain(`by-${kind}${member.starts}`);
  }
});

it.each([
  ['ours', 'etcd 3.5', 'quorate', 'etcd', [realEtcdProgram('etcdutl', '3.5')]],
  ['etcd 3.5', 'ours', 'etcd', 'quorate', [inRepository('bin/quoratectl')]],
] as const)('a snapshot of %s takes users along to %s', async (_from, _to, source, target, restore) => {
  await using old = await MemberProcess.single({ kind: source, flags: [cheap] });
  await using fresh = await MemberProcess.prepare({ kind: target, flags: [cheap] });
  await new Tool([old]).guard();
  const file = join(old.folder, 'backup.db');
  expect(await new Tool([old]).as('u:pw', `snapshot save ${file}`)).toContain('permission denied');
  expect(await new Tool([old]).as('root:pw', `snapshot save ${file}`)).toContain('saved');
  execFileSync(restore[0], ['snapshot', 'restore', file, ...fresh.restoreFlags()], { stdio: 'pipe' });
  fresh.start([fresh]);
  await fresh.ready();
  await new Tool([fresh]).expectGuarded();
});

it('members of etcd and ours agree on users, tokens and rights, whichever of them is asked', async () => {
  const options: MemberOptions[] = (['etcd', 'quorate', 'quorate'] as const).map((kind) => ({ kind, flags: [cheap] }));
  await using cluster = await Cluster.start(options);
  await new Tool(cluster.members.slice(1, 2)).guard();
  for (const member of cluster.members) await new Tool([member]).expectGuarded();
  const login = { name: 'u', password: 'pw' };
  for (const at of cluster.members) {
    const { token } = await asUser(at, '/v3/auth/authenticate', login);
    for (const member of cluster.members) {
      const put = { key: btoa('team/b'), value: btoa('v') };
      expect(await asUser(member, '/v3/kv/put', put, String(token))).toHaveProperty('header');
      expect(await asUser(member, '/v3/kv/put', { ...put, key: btoa('x') }, String(token))).toMatchObject({
        code: 7,
      });
    }
  }
  for (const member of cluster.members) {
    const tool = new Tool([member]);
    await tool.as('root:pw', 'user revoke-role u r');
    for (const other of cluster.members)
      expect(await new Tool([other]).as('u:pw', 'put team/a v')).toBe('permission denied');
    await tool.as('root:pw', 'user grant-role u r');
  }
  for (const member of cluster.members) if (member.kind === 'quorate') member.assertCleanLog();
});

it('the common name of a certificate is a user, unless a token says otherwise or the call comes through the gateway', async () => {
  using authority = new Authority();
  await using cluster = await Cluster.start([1, 2, 3].map(() => ({ ...secured(authority, cheap), kind: 'quorate' })));
  const flagsOf = (name: string) => etcdctlFlags(authority.issue(name));
  const [anybody, certified] = [
    new Tool(cluster.members, flagsOf('stranger')),
    new Tool(cluster.members, flagsOf('u')),
  ];
  await anybody.guard();
  expect(await certified.as('', 'put team/a v')).toBe('OK');
  expect(await certified.as('', 'put other v')).toBe('permission denied');
  expect(await certified.as('root:pw', 'put other v')).toBe('OK');
  expect(await anybody.as('', 'get team/a')).toBe('permission denied');
  expect(await anybody.as('u:pw', 'get team/a --print-value-only')).toBe('v');
  // The certificate belongs to a user without a password, and users are added and removed meanwhile.
  expect(await anybody.as('root:pw', 'user add backup --no-password')).toContain('created');
  expect(await new Tool(cluster.members, flagsOf('backup')).as('', 'get team/a')).toBe('permission denied');
  expect(await anybody.as('backup:x', 'get team/a')).toContain('password was given for no password user');
  cluster.assertCleanLogs();
});

it('watches and leases respect the permissions of their user', async () => {
  await using member = await MemberProcess.single({ kind: 'quorate', flags: [cheap] });
  const tool = new Tool([member]);
  await tool.guard();
  const etcdctl = new Etcdctl('3.5', [member.endpoint]);
  const watch = etcdctl.start(['--user', 'u:pw', 'watch', 'team/', '--prefix']);
  for (const range of ['other', 'a z', 'team team0']) {
    expect(await tool.as('u:pw', `watch ${range}`)).toBe('watch is canceled by the server');
  }
  const lease = /lease (\S+) granted/.exec(await tool.as('u:pw', 'lease grant 100'))?.[1] ?? '';
  expect(await tool.as('u:pw', `put team/leased v --lease=${lease}`)).toBe('OK');
  expect(await watch.printed('team/leased')).toContain('PUT');
  expect(await tool.as('root:pw', `put other v --lease=${lease}`)).toBe('OK');
  for (const line of [
    `lease revoke ${lease}`,
    `lease timetolive ${lease} --keys`,
    `put team/b v --lease=${lease}`,
    'lease list',
  ]) {
    expect(await tool.as('u:pw', line)).toContain('permission denied');
  }
  expect(await tool.as('u:pw', `lease timetolive ${lease}`)).toContain('granted with TTL(100s)');
  expect(await tool.as('', `lease keep-alive --once ${lease}`)).toContain('user name is empty');
  // Turning authentication off must not interrupt open streams.
  await tool.as('root:pw', 'auth disable');
  expect(await tool.as('', 'put team/last v')).toBe('OK');
  expect(await watch.printed('team/last')).toContain('PUT');
  await watch.interrupt();
});

/** Sends creations on one stream, and adds the ids of the watches that get events, and failures, to `heard`. */
type Watching = (endpoint: string, token: string, keys: readonly Buffer[], heard: unknown[]) => Disposable;

const watchByGrpc: Watching = (endpoint, token, keys, heard) => {
  const { path, request, response } = services['etcdserverpb.Watch'].Watch;
  const channel = openChannel(endpoint);
  const encode = (message: WatchRequest) => Buffer.from(request.encode(message));
  const decode = (bytes: Buffer) => response.decode(bytes);
  const stream = channel.makeBidiStreamRequest(path, encode, decode, Metadata.fromHttp2Headers({ token }));
  stream.on('error', ({ message }) => heard.push(message));
  stream.on('data', ({ watchId, events, canceled, cancelReason }) => {
    if (canceled || events.length > 0) heard.push(canceled ? cancelReason : Number(watchId));
  });
  for (const key of keys) {
    stream.write({ requestUnion: { case: 'createRequest', value: WatchCreateRequest.create({ key }) } });
  }
  return { [Symbol.dispose]: () => channel.close() };
};

const watchByJson: Watching = (endpoint, token, keys, heard) => {
  const body = keys.map((key) => JSON.stringify({ create_request: { key: key.toString('base64') } })).join('\n');
  const sent = request(`${endpoint}/v3/watch`, { method: 'POST', headers: { authorization: token } }, (input) => {
    createInterface({ input })
      .on('error', () => {})
      .on('line', (line) => {
        const { events, watch_id } = JSON.parse(line).result ?? {};
        if (events) heard.push(Number(watch_id));
      });
  });
  sent.on('error', () => {}).end(body);
  return { [Symbol.dispose]: () => void sent.destroy() };
};

it('watches that wait for a quorum get what is written after them, also through the proxy and the gateway', async () => {
  await using cluster = await Cluster.start([1, 2, 3].map(() => ({ kind: 'quorate', flags: [cheap] })));
  const [member, ...others] = cluster.members as [MemberProcess, ...MemberProcess[]];
  await new Tool([member]).guard();
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`]);
  const { token } = (await asUser(member, '/v3/auth/authenticate', { name: 'u', password: 'pw' })) as { token: string };
  const keys = Array.from({ length: 200 }, (_, index) => Buffer.from(`team/${index}`));
  const heard = { member: [], proxy: [], gateway: [] };
  for (const other of others) other.signal('SIGSTOP');
  using _member = watchByGrpc(member.endpoint, token, keys, heard.member);
  using _gateway = watchByJson(member.endpoint, token, keys, heard.gateway);
  using _proxy = watchByGrpc(proxy.endpoint, token, keys, heard.proxy);
  const received = (service: string, method: string) => async () => {
    const lines = (await (await fetch(`${member.endpoint}/metrics`)).text()).split('\n');
    const start = `grpc_server_msg_received_total{grpc_method="${method}",grpc_service="etcdserverpb.${service}"`;
    return Number(lines.find((line) => line.startsWith(start))?.split(' ')[1]);
  };
  // The proxy asks for each permission with a transaction.
  await expect.poll(received('KV', 'Txn'), { timeout: 90_000, interval: 500 }).toBe(keys.length);
  await expect
    .poll(received('Watch', 'Watch'), { timeout: 90_000, interval: 500 })
    .toBeGreaterThanOrEqual(2 * keys.length);
  const written = asUser(member, '/v3/kv/put', { key: keys.at(-1)?.toString('base64') }, token);
  for (const other of others) other.signal('SIGCONT');
  expect(await written).toHaveProperty('header');
  await expect.poll(() => heard, { timeout: 90_000 }).toEqual({ member: [199], proxy: [199], gateway: [199] });
});
