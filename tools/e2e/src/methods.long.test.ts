// Calls every method of the table in every role, and checks the status and the audit line, with etcd as the oracle.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { methodRows } from '@quorate/protocol/conventions';
import { findRealEtcd, freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { AnyCall, type Outcome } from './access/any-call.ts';
import { redLease, type SampleCall, sampleCalls } from './access/sample-calls.ts';
import { openChannel } from './client/unary-call.ts';
import { Authority, clientCertificates } from './cluster/certificates.ts';
import { change } from './cluster/membership.ts';
import { PeerNetwork } from './network/peer-network.ts';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';

const etcd = findRealEtcd('etcd', '3.7');
const stack = new AsyncDisposableStack();
const folder = stack.adopt(mkdtempSync(join(tmpdir(), 'quorate-methods-')), (it) => rmSync(it, { recursive: true }));
const authority = stack.use(new Authority());
const certificates = new Map(['server', 'root', 'nina', 'carl'].map((name) => [name, authority.issue(name)]));
const network = new PeerNetwork();
const bytes = (text: string) => Buffer.from(text);
const sampleOf = (title: string) => sampleCalls.find((each) => each.title === title) as SampleCall;
const isRefusal = ({ text }: Outcome) =>
  /permission denied|user name (is empty|not found)|invalid auth token|revision of auth store is old/.test(text);

/** A member with a plain port, and one that identifies clients by their certificates. */
class Server {
  readonly process: MemberProcess;
  readonly #securePort: number;
  readonly #channels = new Map<string, ReturnType<typeof openChannel>>();
  #linesRead = 0;

  constructor(process: MemberProcess, securePort: number) {
    this.process = process;
    this.#securePort = securePort;
  }

  static async prepare(name: string, { flags = [], ...options }: MemberOptions): Promise<Server> {
    const [plain, peer, secure] = [await freePort(), await freePort(), await freePort()];
    const { ca, cert, key } = certificates.get('server') ?? expect.fail();
    const all = [
      `--listen-client-urls=http://127.0.0.1:${plain},https://127.0.0.1:${secure}`,
      ...[`--cert-file=${cert}`, `--key-file=${key}`, `--trusted-ca-file=${ca}`, '--client-cert-auth'],
      ...(options.program ? [] : [`--audit-log=${join(folder, name)}`, `--backup-to=${join(folder, 'backups')}`]),
      ...['--bcrypt-cost=4', '--auth-token-ttl=3600', ...flags],
    ];
    return new Server(
      stack.use(await MemberProcess.prepare({ ...options, name, ports: [plain, peer], flags: all })),
      secure,
    );
  }

  start({ method, request }: SampleCall, { certificate = '', ...headers }: Record<string, string>, fields?: object) {
    const files = certificates.get(certificate);
    const channel =
      this.#channels.get(certificate) ??
      stack.adopt(
        files
          ? openChannel(`127.0.0.1:${this.#securePort}`, clientCertificates(files))
          : openChannel(this.process.endpoint),
        (opened) => opened.close(),
      );
    this.#channels.set(certificate, channel);
    return new AnyCall(channel, method, fields ?? request(), headers);
  }

  async ask(sample: SampleCall, caller: Record<string, string>, fields?: object): Promise<Outcome> {
    using call = this.start(sample, caller, fields);
    return await call.answered;
  }

  /** Calls a method as root. */
  async administer(title: string, fields: object): Promise<void> {
    expect(await this.ask(sampleOf(title), { certificate: 'root' }, fields)).toMatchObject({ code: 'OK' });
  }

  async addUser(name: string, role?: string): Promise<void> {
    await this.administer('Auth.UserAdd', { name, password: 'pw' });
    if (role) await this.administer('Auth.UserGrantRole', { user: name, role });
  }

  async login(name: string): Promise<{ token: string }> {
    const { response } = await this.ask(sampleOf('Auth.Authenticate'), {}, { name, password: 'pw' });
    return { token: response?.token as string };
  }

  async populate(): Promise<void> {
    await this.administer('Auth.RoleAdd', { name: 'red' });
    const perm = { permType: 2, key: bytes('red/'), rangeEnd: bytes('red0') };
    await this.administer('Auth.RoleGrantPermission', { name: 'red', perm });
    for (const [name, role] of [['root', 'root'], ['rita', 'red'], ['nina']]) await this.addUser(name as string, role);
    await this.administer('Lease.LeaseGrant', { id: redLease, ttl: 3600 });
    await this.administer('KV.Put', { key: bytes('red/leased'), lease: redLease });
  }

  /** The audit lines since the last call. */
  newLines(): { user: string; request: string; outcome: string; key?: string }[] {
    const lines = readFileSync(join(folder, this.process.name), 'utf8').split('\n').slice(this.#linesRead, -1);
    this.#linesRead += lines.length;
    return lines.map((line) => JSON.parse(line));
  }
}

let [first, second, follower, learner] = [] as unknown as [Server, Server, Server, Server];
let oracle: Server | undefined;

beforeAll(async () => {
  stack.use(network);
  // It keeps its leader while nothing reaches it.
  const patient = { flags: ['--election-timeout=50000'] };
  [first, second, follower, learner] = [
    await Server.prepare('first', {}),
    await Server.prepare('second', {}),
    await Server.prepare('follower', patient),
    await Server.prepare('learner', {}),
  ];
  const voters = [first.process, second.process, follower.process];
  await network.join([...voters, learner.process]);
  for (const each of voters) each.start(voters);
  oracle = 'path' in etcd ? await Server.prepare('etcd', { kind: 'etcd', program: [etcd.path] }) : undefined;
  oracle?.process.start([oracle.process]);
  await Promise.all([...voters, oracle?.process].map((each) => each?.ready()));
  await change(voters, ['member', 'add', 'learner', `--peer-urls=${learner.process.peerUrl}`, '--learner']);
  learner.process.start([...voters, learner.process], 'existing');
  await learner.process.ready();
  await oracle?.administer('Cluster.MemberAdd', { peerUrls: ['http://127.0.0.1:2'], isLearner: true });
  await Promise.all([first.populate(), oracle?.populate()]);
  const readBackup = async () => (await first.ask(sampleOf('Backup.Range'), {})).response?.revision;
  await vi.waitUntil(readBackup, { timeout: 90_000, interval: 200 });
}, 240_000);

afterAll(() => stack.disposeAsync());

it('there is a call for every row and every variant', () => {
  const rows = [...methodRows.values()].flatMap((row) => [row, ...row.variants.map(([, variant]) => variant)]);
  expect(new Set(sampleCalls.map(({ row }) => row))).toEqual(new Set(rows));
});

it('streams that began before authentication was enabled end then, so that their clients log in', async () => {
  using watch = first.start(sampleOf('Watch.Watch'), {});
  using entitled = first.start(sampleOf('Watch.Watch'), { certificate: 'root' });
  using observe = first.start(sampleOf('Election.Observe'), {});
  await Promise.all([watch.answered, entitled.answered, observe.answered]);
  await Promise.all([first, oracle].map((each) => each?.administer('Auth.AuthEnable', {})));
  await first.administer('KV.Put', { key: bytes('red/k') });
  expect(await watch.ended).toMatchObject({ code: 'Unavailable', text: 'etcdserver: user name is empty' });
  expect(await observe.ended).toMatchObject({ text: 'etcdserver: user name is empty' });
  await expect.poll(() => entitled.responses).toHaveLength(2);
  expect(watch.responses).toHaveLength(1);
});

/** 0: anonymous, 1: any user, 2: with rights on `red/`, 3: root. */
function rankNeeded({ title, row }: SampleCall): number {
  if (row.who === 'anyone' || title === 'Auth.AuthStatus') return 0;
  // The list of leases has one with a key.
  if (row.who === 'user') return row.lease || row.keys || title === 'Lease.LeaseLeases' ? 2 : 1;
  return row.who === 'root' ? 3 : 2;
}

async function leader(): Promise<Server> {
  const { response } = await first.ask(sampleOf('Maintenance.Status'), { certificate: 'root' });
  const { leader, header } = response ?? expect.fail();
  return leader === (header as { memberId: bigint }).memberId ? first : second;
}

/** The line is there when the response is, unless the stream has been cancelled before it did anything. */
async function expectLine(server: Server, { name }: SampleCall, line: object): Promise<void> {
  const lines = server.newLines();
  if (name === 'Health.Watch' && lines.length === 0) {
    await expect.poll(() => server.newLines()).toMatchObject([{ request: name }]);
  } else expect(lines, name).toMatchObject([{ request: name, ...line }]);
}

describe.each([
  ['anonymous', '', 0],
  ['without rights', 'nina', 1],
  ['with rights', 'rita', 2],
  ['as root', 'root', 3],
  ['by certificate, without rights', 'nina', 1],
  ['by certificate, as root', 'root', 3],
])('%s', (role, user, rank) => {
  const callerAt = async (server: Server) =>
    role.includes('certificate') ? { certificate: user } : user ? server.login(user) : {};

  it('every method ends as its row says, as in etcd, and has its audit line', async () => {
    const [caller, callerOfEtcd] = [await callerAt(first), oracle && (await callerAt(oracle))];
    for (const sample of sampleCalls) {
      const isAllowed = rank >= rankNeeded(sample);
      if (isAllowed && sample.title === 'Auth.AuthDisable') continue;
      // As in etcd, a follower passes on only a token with this one.
      const server = sample.title === 'Cluster.MemberPromote' ? await leader() : first;
      server.newLines();
      const outcome = await server.ask(sample, caller);
      expect([sample.title, !isAllowed && isRefusal(outcome) ? 'refused' : outcome.code], outcome.text).toEqual([
        sample.title,
        isAllowed ? sample.ends : 'refused',
      ]);
      const refusal = user ? 'PermissionDenied' : 'InvalidArgument';
      await expectLine(server, sample, { user, outcome: isAllowed ? sample.ends : refusal });
      if (!oracle || !callerOfEtcd || sample.method.service.startsWith('quoratepb')) continue;
      // etcd ends this stream without an error.
      if (!isAllowed && sample.title === 'Election.Observe') continue;
      const { code, text } = await oracle.ask(sample, callerOfEtcd);
      expect
        .soft([sample.title, outcome.code, isAllowed || outcome.text])
        .toEqual([sample.title, code, isAllowed || text]);
    }
  });
});

it('a learner serves what the table says, and records what it refuses', async () => {
  const caller = { certificate: 'root' };
  learner.newLines();
  for (const sample of sampleCalls) {
    const { code, text } = await learner.ask(sample, caller);
    expect([sample.title, text]).toEqual([
      sample.title,
      sample.row.learners === 'none' ? 'etcdserver: rpc not supported for learner' : '',
    ]);
    const about = sample.title === 'KV.Put' ? { key: 'red/k' } : {};
    await expectLine(learner, sample, { user: 'root', outcome: code, ...about });
  }
});

/** What access.md lists as decided by the member alone. Moving the leader is refused by every follower. */
const local = [
  ...['KV.Range serializable', 'KV.Txn serializable', 'Lease.LeaseKeepAlive', 'Lease.LeaseTimeToLive'],
  ...['Lease.LeaseLeases', 'Cluster.MemberList', 'Maintenance.Status', 'Maintenance.MoveLeader', 'Backup.Status'],
  ...['Support.Certificates', 'Support.CheckStart', 'Support.Metrics', 'Usage.Status'],
];

it.each(['token', 'certificate'])(
  'an administrator with a %s, deleted while its calls wait at a lagging follower, achieves nothing',
  async (kind) => {
    await first.addUser('carl', 'root');
    const caller = kind === 'token' ? await first.login('carl') : { certificate: 'carl' };
    expect(await follower.ask(sampleOf('KV.Range'), caller)).toMatchObject({ code: 'OK' });
    network.rule([first.process, second.process], [follower.process], { cut: true });
    await first.administer('Auth.UserDelete', { name: 'carl' });
    follower.newLines();
    // As in etcd, a certificate identifies its holder even if there is no such user.
    const needing = sampleCalls.filter((sample) => rankNeeded(sample) > (kind === 'token' ? 0 : 1));
    const guarded = needing.filter(({ title }) => !local.includes(title));
    const outcomes = Promise.all(guarded.map((sample) => follower.ask(sample, caller)));
    // This follows them on their connection, and shows that the follower still knows the user.
    expect(await follower.ask(sampleOf('KV.Range serializable'), caller)).toMatchObject({ code: 'OK' });
    network.heal();
    const passed = (await outcomes).flatMap((outcome, at) =>
      isRefusal(outcome) ? [] : `${guarded[at]?.title}: ${outcome.code} ${outcome.text}`,
    );
    expect(passed).toEqual([]);
    const lines = follower.newLines().filter(({ outcome }) => outcome !== 'OK');
    expect(lines.map(({ request }) => request).sort()).toEqual(guarded.map(({ name }) => name).sort());
    for (const sample of needing.filter(({ title }) => local.includes(title))) {
      expect(isRefusal(await follower.ask(sample, caller)), sample.title).toBe(true);
    }
  },
);

it('calls that wait end when their right is revoked, and at no other change of users', async () => {
  await first.addUser('wanda', 'red');
  const caller = await first.login('wanda');
  const queue = { name: bytes('red/queue') };
  await first.administer('Lock.Lock', queue);
  first.newLines();
  using calls = new DisposableStack();
  const [watch, ...waiters] = [
    first.start(sampleOf('Watch.Watch'), caller),
    first.start(sampleOf('Election.Observe'), caller, { name: bytes('red/leaderless') }),
    first.start(sampleOf('Lock.Lock'), caller, queue),
    first.start(sampleOf('Election.Campaign'), caller, queue),
  ].map((call) => calls.use(call)) as [AnyCall, ...AnyCall[]];
  const queued = { key: bytes('red/queue/'), rangeEnd: bytes('red/queue0') };
  await expect.poll(async () => (await first.ask(sampleOf('KV.Range'), caller, queued)).response?.count).toBe(3);
  // One more read index, which comes after those of the waiters.
  await first.ask(sampleOf('KV.Range'), caller);
  await first.addUser('someone', 'red');
  await first.administer('Auth.UserDelete', { name: 'someone' });
  // This also ends her token.
  await first.administer('Auth.UserChangePassword', { name: 'wanda', password: 'other' });
  await first.administer('KV.Put', { key: bytes('red/k') });
  await expect.poll(() => watch.responses).toHaveLength(2);
  first.newLines();
  await first.administer('Auth.UserRevokeRole', { name: 'wanda', role: 'red' });
  await first.administer('KV.Put', { key: bytes('red/k') });
  expect(await watch.ended).toMatchObject({ code: 'PermissionDenied' });
  expect(watch.responses.map(({ canceled }) => canceled)).toEqual([false, false, true]);
  for (const { ended } of waiters) expect(await ended).toMatchObject({ text: 'etcdserver: permission denied' });
  const denied = first.newLines().filter(({ user, outcome }) => user === 'wanda' && outcome === 'PermissionDenied');
  const names = ['Election.Campaign', 'Election.Observe', 'Lock.Lock', 'Watch.Watch'];
  expect(denied.map(({ request }) => request).sort()).toEqual(names);
});

it('a watch through the proxy ends with its right, although it shares its events with another user', async () => {
  await first.addUser('paula', 'red');
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${first.process.endpoint}`]);
  const channel = stack.adopt(openChannel(proxy.endpoint), (opened) => opened.close());
  const { method, request } = sampleOf('Watch.Watch');
  using kept = new AnyCall(channel, method, request(), await first.login('rita'));
  await kept.answered;
  using revoked = new AnyCall(channel, method, request(), await first.login('paula'));
  await revoked.answered;
  await first.administer('Auth.UserRevokeRole', { name: 'paula', role: 'red' });
  expect(await revoked.ended).toMatchObject({ code: 'PermissionDenied' });
  await first.administer('KV.Put', { key: bytes('red/k') });
  await expect.poll(() => kept.responses).toMatchObject([{ created: true }, { canceled: false }]);
});

it('root can disable authentication and enable it again', async () => {
  first.newLines();
  for (const title of ['Auth.AuthDisable', 'Auth.AuthEnable']) {
    await first.administer(title, {});
    await expectLine(first, sampleOf(title), { user: 'root', outcome: 'OK' });
  }
});

it('without a quorum, status, snapshots and defragmentation work, for those who may', async () => {
  const [root, rita] = [await first.login('root'), await first.login('rita')];
  await Promise.all([second, follower].map(({ process }) => process.stop('SIGKILL')));
  for (const title of ['Maintenance.Status', 'Maintenance.Snapshot', 'Maintenance.Defragment']) {
    expect(await first.ask(sampleOf(title), root), title).toMatchObject({ code: 'OK' });
  }
  expect(await first.ask(sampleOf('Maintenance.Snapshot'), rita)).toMatchObject({ code: 'PermissionDenied' });
  expect(await first.ask(sampleOf('Cluster.MemberAdd'), root)).toMatchObject({ text: 'etcdserver: unhealthy cluster' });
  first.newLines();
  expect(await first.ask(sampleOf('KV.Put'), { ...rita, hasleader: 'true' })).toMatchObject({ code: 'Unavailable' });
  await expectLine(first, sampleOf('KV.Put'), { user: 'rita', outcome: 'Unavailable', key: 'red/k' });
});
