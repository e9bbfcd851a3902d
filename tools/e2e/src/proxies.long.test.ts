import { services, WatchCreateRequest } from '@quorate/protocol';
import { findRealEtcd, freePort } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { AnyCall } from './access/any-call.ts';
import { openChannel } from './client/unary-call.ts';
import { Authority, tlsFlags } from './cluster/certificates.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { DnsZone, missingForDnsZone } from './network/dns-zone.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';

const newer = findRealEtcd('etcd', '3.7');

/** Our own server, and the etcd release whose proxy ours replaces. */
const kinds = [
  { behind: 'quorate', kind: 'quorate', program: undefined },
  ...('path' in newer ? ([{ behind: 'etcd 3.7', kind: 'etcd', program: [newer.path] }] as const) : []),
] as const;

function through(proxy: MemberProcess): Etcdctl {
  return new Etcdctl('3.5', [proxy.endpoint]);
}

async function metric(proxy: MemberProcess, name: string): Promise<number> {
  const text = await (await fetch(`${proxy.endpoint}/proxy/metrics`)).text();
  return Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1]);
}

it('the gateway skips a member that is down, and returns to it', async () => {
  const members = [await MemberProcess.single(), await MemberProcess.single()] as const;
  const [first, second] = members;
  await using _first = first;
  await using _second = second;
  await using gateway = await startProxy('gateway', [
    `--endpoints=${first.endpoint},${second.endpoint}`,
    '--retry-delay=100ms',
  ]);
  const status = async () => {
    const responses = (await through(gateway).json(['endpoint', 'status'])) as {
      Status: { header: { member_id: number } };
    }[];
    return responses[0]?.Status.header.member_id;
  };
  /** etcdctl may open several connections for one request, so requests do not simply alternate between the members. */
  const reachesBoth = async () => {
    const reached = new Set<number | undefined>();
    await expect.poll(async () => reached.add(await status()).size, { timeout: 30_000 }).toBe(2);
  };
  await reachesBoth();
  await first.stop();
  expect(new Set([await status(), await status()]).size).toBe(1);
  await gateway.log.waitFor('deactivated endpoint', 10_000);
  first.restart();
  await gateway.log.waitFor('"activated"', 60_000);
  await first.ready();
  await reachesBoth();
});

it.each(kinds)(
  'proxies in front of $behind share a namespace, find each other, and cache what is true',
  async (given) => {
    const { kind, program } = given;
    await using member = await MemberProcess.single({ kind, ...(program ? { program } : {}) });
    const shared = [
      `--endpoints=${member.endpoint}`,
      '--namespace=team/',
      '--resolver-prefix=proxies',
      '--resolver-ttl=5',
    ];
    await using one = await startProxy('grpc-proxy', [...shared, '--advertise-client-url=one:1', '--enable-pprof']);
    await using two = await startProxy('grpc-proxy', [...shared, '--advertise-client-url=two:2']);
    for (const proxy of [one, two]) await proxy.log.waitFor('registered session with lease', 60_000);
    expect((await fetch(`${one.endpoint}/debug/pprof/heap`)).status).toBe(200);
    expect((await fetch(`${two.endpoint}/debug/pprof/heap`)).status).toBe(404);
    const [direct, inside] = [new Etcdctl('3.5', [member.endpoint]), through(one)];

    expect(await inside.output(['member', 'list', '-w', 'json'])).toMatch(/"one:1".*"two:2"/);
    await inside.output(['put', 'color', 'red']);
    expect(await direct.output(['get', '', '--prefix', '--keys-only'])).toBe(
      'team/color\n\nteam/proxies/one:1\n\nteam/proxies/two:2\n\n',
    );
    expect(await inside.output(['lock', 'door', 'echo', 'locked'])).toBe('locked\n');
    const swap = await inside.output(['txn'], 'value("color") = "red"\n\nput color blue\nget c --prefix\n\n\n');
    expect(swap).toBe('SUCCESS\n\nOK\n\ncolor\nblue\n');

    const read = () => inside.output(['get', 'color', '--consistency=s', '--print-value-only']);
    await expect
      .poll(async () => [await read(), await metric(one, 'etcd_grpc_proxy_cache_hits_total')], {
        timeout: 30_000,
      })
      .toEqual(['blue\n', expect.not.toSatisfy((hits: number) => hits === 0)]);
    await direct.output(['put', 'team/color', 'green']);
    await expect.poll(read, { timeout: 30_000 }).toBe('green\n');

    await two.stop();
    expect(await inside.output(['member', 'list', '-w', 'json'])).not.toContain('two:2');
  },
);

it('with a leasing prefix, a proxy serves the keys it has leased, and releases them for writes', async () => {
  await using member = await MemberProcess.single();
  const flags = [`--endpoints=${member.endpoint}`, '--experimental-leasing-prefix=leasing/'];
  await using one = await startProxy('grpc-proxy', flags);
  await using two = await startProxy('grpc-proxy', flags);
  const direct = new Etcdctl('3.5', [member.endpoint]);
  const read = (proxy: MemberProcess) => through(proxy).output(['get', 'k', '--print-value-only']);
  await through(two).output(['put', 'k', 'old']);
  const holds = async () => [await read(one), await direct.output(['get', 'leasing/', '--prefix', '--keys-only'])];
  await expect.poll(holds, { timeout: 30_000 }).toEqual(['old\n', 'leasing/k\n\n']);
  member.signal('SIGSTOP');
  expect(await read(one)).toBe('old\n');
  member.signal('SIGCONT');
  await through(two).output(['put', 'k', 'new']);
  expect([await read(one), await read(two)]).toEqual(['new\n', 'new\n']);
});

it('while a follower hangs, a revoked user gets nothing from the watch that others share', async () => {
  await using cluster = await Cluster.start([1, 2, 3].map(() => ({ kind: 'quorate', flags: ['--bcrypt-cost=4'] })));
  const direct = new Etcdctl('3.5', cluster.endpoints);
  await direct.output(['role', 'add', 'reader']);
  await direct.output(['role', 'grant-permission', 'reader', 'read', 'k']);
  for (const name of ['root', 'bob']) {
    await direct.output(['user', 'add', `${name}:pw`]);
    await direct.output(['user', 'grant-role', name, name === 'root' ? 'root' : 'reader']);
  }
  await direct.output(['auth', 'enable']);
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${cluster.endpoints.join(',')}`]);
  using stack = new DisposableStack();
  const channel = stack.adopt(openChannel(proxy.endpoint), (opened) => opened.close());
  const watch = async (name: string) => {
    const login = new AnyCall(channel, services['etcdserverpb.Auth'].Authenticate, { name, password: 'pw' });
    const token = String((await login.ended).response?.token);
    const requestUnion = { case: 'createRequest', value: WatchCreateRequest.create({ key: Buffer.from('k') }) };
    const call = stack.use(new AnyCall(channel, services['etcdserverpb.Watch'].Watch, { requestUnion }, { token }));
    await call.answered;
    return call;
  };
  const kept = await watch('root');
  const revoked: AnyCall[] = [];
  for (let count = 0; count < 8; count++) revoked.push(await watch('bob'));
  expect(await metric(proxy, 'etcd_grpc_proxy_watchers_coalescing_total')).toBe(7);

  const asRoot = (member: MemberProcess, ...words: string[]) =>
    new Etcdctl('3.5', [member.endpoint]).output(['--user=root:pw', ...words]);
  const eventsOf = ({ responses }: AnyCall) => responses.flatMap(({ events }) => events as unknown[]).length;
  const metricsOf = async ({ endpoint }: MemberProcess) => (await fetch(`${endpoint}/metrics`)).text();
  const texts = await Promise.all(cluster.members.map(metricsOf));
  const leader = cluster.members[texts.findIndex((text) => /^etcd_server_is_leader 1$/m.test(text))] as MemberProcess;
  const follower = cluster.members.findLast((member) => member !== leader) as MemberProcess;
  await asRoot(leader, 'put', 'k', 'before');
  await expect.poll(() => [kept, ...revoked].map(eventsOf), { timeout: 30_000 }).toEqual(Array(9).fill(1));
  follower.signal('SIGSTOP');
  await asRoot(leader, 'user', 'revoke-role', 'bob', 'reader');
  await asRoot(leader, 'put', 'k', 'after');
  await expect.poll(() => eventsOf(kept), { timeout: 30_000 }).toBe(2);
  for (const { ended } of revoked) expect(await ended).toMatchObject({ code: 'PermissionDenied' });
  expect(revoked.map(eventsOf)).toEqual(Array(8).fill(1));
});

it('a proxy uses TLS with members and clients, and members check permissions', async () => {
  using authority = new Authority();
  const certificates = authority.issue('server');
  const nameless = authority.issue('');
  await using member = await MemberProcess.single({
    scheme: 'https',
    peerScheme: 'https',
    flags: tlsFlags(certificates),
  });
  const toMembers = (files: typeof nameless) => [
    `--endpoints=${member.endpoint}`,
    `--cacert=${files.ca}`,
    `--cert=${files.cert}`,
    `--key=${files.key}`,
  ];
  await expect(startProxy('grpc-proxy', toMembers(certificates))).rejects.toThrow(/non empty Common Name/);
  const toClients = [`--cert-file=${certificates.cert}`, `--key-file=${certificates.key}`];
  await using proxy = await startProxy('grpc-proxy', [...toMembers(nameless), ...toClients], {
    scheme: 'https',
  });
  const ask = (...words: string[]) => through(proxy).run([`--cacert=${certificates.ca}`, ...words]);
  const done = async (...words: string[]) => expect((await ask(...words)).status).toBe(0);
  await done('put', 'secret', 'x');
  await done('user', 'add', 'root:pw');
  await done('user', 'add', 'guest:pw');
  for (let time = 0; time < 5; time++) await done('get', 'secret', '--consistency=s');
  await done('auth', 'enable');
  await expect
    .poll(async () => (await ask('get', 'secret', '--consistency=s')).status, { timeout: 30_000 })
    .not.toBe(0);
  for (const command of ['get', 'watch']) {
    const refused = await ask('--user=guest:pw', command, 'secret', ...(command === 'get' ? ['--consistency=s'] : []));
    expect(refused.stderr).toContain('permission denied');
    expect(refused.stdout).toBe('');
  }
  expect((await ask('--user=root:pw', 'get', 'secret', '--print-value-only')).stdout).toBe('x\n');
});

it('a proxy that requires certificates of its clients is healthy in its own eyes', async () => {
  using authority = new Authority();
  const { ca, cert, key } = authority.issue('proxy');
  await using member = await MemberProcess.single();
  const [port, metricsPort] = [await freePort(), await freePort()];
  const flags = [
    `--endpoints=${member.endpoint}`,
    `--advertise-client-url=127.0.0.1:${port}`,
    `--metrics-addr=http://127.0.0.1:${metricsPort}`,
    `--cert-file=${cert}`,
    `--key-file=${key}`,
    `--trusted-ca-file=${ca}`,
  ];
  await using _proxy = await startProxy('grpc-proxy', flags, { scheme: 'https', ports: [port, metricsPort] });
  const health = async () => (await fetch(`http://127.0.0.1:${metricsPort}/proxy/health`)).text();
  await expect.poll(health, { timeout: 30_000 }).toContain('"health":"true"');
});

it('the proxy finds the other members, and goes on without the one it was given', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [given] = cluster.members;
  if (given === undefined) throw new Error('no member');
  await using proxy = await startProxy('grpc-proxy', [
    `--endpoints=${given.endpoint}`,
    '--endpoints-auto-sync-interval=100ms',
  ]);
  await proxy.log.waitFor('set etcd endpoints by autoSync', 30_000);
  await given.stop();
  await expect.poll(async () => (await through(proxy).run(['put', 'k', 'v'])).stdout, { timeout: 30_000 }).toBe('OK\n');
});

it('a watch through the proxy misses nothing when its member is killed', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${cluster.endpoints.join(',')}`]);
  const direct = new Etcdctl('3.5', cluster.endpoints);
  await direct.output(['put', 'n', 'first']);
  const watch = through(proxy).start(['watch', 'n', '--rev=1']);
  await watch.printed('first');
  // An interrupted write may have taken effect, so ask a member for the result.
  const write = (value: string) =>
    expect.poll(async () => (await direct.run(['put', 'n', value])).status, { timeout: 60_000 }).toBe(0);
  const metrics = await Promise.all(
    cluster.members.map(async (member) => (await fetch(`${member.endpoint}/metrics`)).text()),
  );
  const watched = metrics.findIndex((text) => /^etcd_debugging_mvcc_watcher_total [1-9]/m.test(text));
  await cluster.members[watched]?.stop('SIGKILL');
  await write('last');
  await watch.printed('last');
  const history = direct.start(['watch', 'n', '--rev=1']);
  await history.printed('last');
  expect((await watch.interrupt()).stdout).toBe((await history.interrupt()).stdout);
});

const missing = missingForDnsZone();

it(`both proxies find the cluster through DNS${missing === undefined ? '' : ` (not tried: ${missing})`}`, async () => {
  if (missing !== undefined) return;
  await using member = await MemberProcess.single();
  await using zone = await DnsZone.start({ '_etcd-client-blue._tcp': [member.clientPort] });
  const flags = [`--discovery-srv=${zone.domain}`, '--discovery-srv-name=blue'];
  for (const kind of ['gateway', 'grpc-proxy'] as const) {
    await expect(startProxy(kind, flags, zone)).rejects.toThrow(
      /is insecure. To use them anyway, add --insecure-discovery/,
    );
    await using proxy = await startProxy(kind, [...flags, '--insecure-discovery'], zone);
    expect(await through(proxy).output(['put', 'by', kind])).toBe('OK\n');
  }
});
