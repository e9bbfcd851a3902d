import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import { call, eventually, writes } from '../suite/gateway.ts';
import type { NameServer } from '../suite/name-server.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

/** Starts a member of a cluster whose peer URLs have the names m1.test, m2.test and so on. */
export function startByName(
  member: MemberProcess,
  members: readonly MemberProcess[],
  flags: readonly string[] = [],
): void {
  const [scheme] = member.peerUrl.split(':');
  member.startWith([
    `--initial-cluster=${members.map(({ name }) => `${name}=${scheme}://${name}.test:2380`)}`,
    `--initial-advertise-peer-urls=${scheme}://${member.name}.test:2380`,
    ...flags,
  ]);
}

/** Starts a DNS server that knows the members. A query without a response takes as long as the system allows. */
export async function serveNames(world: World, members: readonly MemberProcess[]): Promise<NameServer> {
  const dns = await world.nameServer();
  world.file('resolv.conf', 'nameserver 10.0.0.254\nsearch test\noptions timeout:30 attempts:5\n');
  for (const { name, host } of members) dns.addresses.set(`${name}.test`, host);
  return dns;
}

/** Flags for members that check each other's certificates, which have these alternative names. */
export async function peerCertificate(names: string): Promise<string[]> {
  const { Authority, tlsFlags } = await import('../../cluster/certificates.ts');
  return tlsFlags(new Authority().issue('peer', names)).filter((flag) => flag.startsWith('--peer-'));
}

/** Endpoints whose names get no response, and then that of m1. */
const silentFirst = ['gone1', 'gone2', 'gone3', 'gone4', 'm1'].map((name) => `http://${name}.test:2379`).join(',');

/** Adds a member under one URL, and starts it with `cluster` for the URLs of both members. */
async function joinAs(first: MemberProcess, added: MemberProcess, peerUrl: string, cluster: readonly string[]) {
  await eventually('added member', () => call(first, 'cluster/member/add', { peerURLs: [peerUrl] }));
  added.startWith([
    `--initial-cluster=m1=${cluster[0]},m2=${cluster[1]}`,
    `--initial-advertise-peer-urls=${cluster[1]}`,
    '--listen-peer-urls=http://[::]:2380',
    '--initial-cluster-state=existing',
  ]);
  await writes([first, added]);
}

/** Host names and addresses. */
export const names: readonly Scenario[] = [
  {
    name: 'a member is found again when its name gets a new address',
    async run(world) {
      const members = await world.three();
      const [a, b, c] = members;
      const dns = await serveNames(world, members);
      for (const member of members) startByName(member, members);
      await writes(members);
      await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
      world.shell('ip address flush dev eth0; ip address add 10.0.1.2/16 dev eth0', b);
      b.host = '10.0.1.2';
      dns.addresses.set('m2.test', b.host);
      startByName(b, members);
      await world.timed('the outage', () => writes([a, b]));
    },
  },
  {
    name: 'a name without a response does not cost the quorum',
    async run(world) {
      const members = await world.three();
      const [a, b, c] = members;
      const dns = await serveNames(world, members);
      for (const member of members) startByName(member, members);
      await writes(members);
      dns.silentFor = /^m3\./;
      await c.stop('SIGKILL');
      await sleep(6_000);
      await b.stop('SIGKILL');
      b.restart();
      await world.timed('the outage', () => writes([a, b]));
      if (world.kind === 'quorate') await a.log.waitFor('DNS has not responded for m3.test', 60_000);
      dns.silentFor = undefined;
      c.restart();
      await world.timed('the return', () => writes([c]));
      dns.silentFor = /./;
      const before = dns.asked.length;
      await c.stop('SIGKILL');
      await eventually('pending query', () => dns.asked.slice(before).some(({ by }) => by === a.host));
      a.signal('SIGTERM');
      await world.timed('the stop', () => eventually('end', () => !a.isRunning, 30_000));
    },
  },
  {
    name: 'names without a response do not delay the command line, the proxies or the SDK',
    async run(world) {
      const member = await world.single();
      (await serveNames(world, [member])).silentFor = /^gone/;
      await world.timed('the command', () => world.tool('etcdctl', `--endpoints=${silentFirst}`, 'put', 'a', 'b'));
      for (const proxy of ['grpc-proxy', 'gateway']) {
        const machine = await world.member();
        const address = `${machine.host}:2379`;
        // etcd's gateway waits for the names of all its endpoints before it starts.
        if (proxy === 'gateway' && world.kind === 'etcd') continue;
        machine.startWithOnly([proxy, 'start', `--endpoints=${silentFirst}`, `--listen-addr=${address}`]);
        await eventually(`write through ${proxy}`, () =>
          world.tool('etcdctl', '--endpoints', address, 'put', 'a', 'b'),
        );
      }
      const program = `const { EtcdClient } = await import('${inRepository('packages/client/dist/index.js')}');
        await new EtcdClient({ endpoints: '${silentFirst}'.split(',') }).kv.put('a', 'b', { timeoutMs: 20_000 });
        process.exit(0);`;
      const { status, stderr } = await world.run([process.execPath, '--input-type=module', '--eval', program]);
      assert.equal(status, 0, stderr);
    },
  },
  {
    name: "short names are completed with the host's domain or the search domains, and a silent DNS server is passed over",
    async run(world) {
      const members = [await world.member(), await world.member()];
      await serveNames(world, members);
      world.shell('echo machine.test > /proc/sys/kernel/hostname');
      world.file('nsswitch.conf', 'hosts: files myhostname dns\n');
      world.file('resolv.conf', 'nameserver 10.0.0.254\n');
      for (const member of members) {
        const own = `--initial-advertise-peer-urls=http://${member.name}:2380`;
        member.startWith(['--initial-cluster=m1=http://m1:2380,m2=http://m2:2380', own]);
      }
      await writes(members);
      // Nothing has the first address.
      world.file('resolv.conf', 'nameserver 10.0.0.99\nnameserver 10.0.0.254\nsearch other test\n');
      await world.timed('the command', () => world.tool('etcdctl', '--endpoints=m1.test:2379', 'get', 'a'));
    },
  },
  {
    name: 'a peer is refused if its certificate has only the names of other machines',
    async run(world) {
      const flags = await peerCertificate('DNS:m1.test,DNS:*.other.test');
      const [a, b] = [await world.member({ peerScheme: 'https' }), await world.member({ peerScheme: 'https' })];
      await serveNames(world, [a, b]);
      for (const member of [a, b]) startByName(member, [a, b], flags);
      await a.log.waitFor('does not match any of DNSNames', 90_000);
    },
  },
  {
    name: 'the default URLs work without IPv6, and only on loopback, whatever else is called localhost',
    async run(world) {
      const member = await world.member();
      world.file('hosts', `127.0.0.1 localhost\n::1 localhost\n${member.host} oldname localhost\n`);
      world.shell('echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6', member);
      member.startWithOnly([]);
      await member.ready();
      const { status, stderr } = await world.run([
        ...world.on(member),
        world.program('etcdctl'),
        '--dial-timeout=30s',
        '--command-timeout=30s',
        'get',
        'a',
      ]);
      assert.equal(status, 0, stderr);
      const listening = world.shell('ss -Hltn', member).match(/\S+:23\d\d\b/g);
      assert.deepEqual(listening?.sort(), ['127.0.0.1:2379', '127.0.0.1:2380']);
    },
  },
  {
    name: 'a wildcard in a peer certificate matches any name in the hosts file',
    async run(world) {
      const members = await world.three({ peerScheme: 'https', flags: await peerCertificate('DNS:*.test') });
      world.file('hosts', '10.0.0.1 m1.test m1\n10.0.0.2 m2 M2.test # old\n10.0.0.3 m3\n10.0.0.3 m3.test\n');
      for (const member of members) startByName(member, members);
      await writes(members);
    },
  },
  {
    name: 'peer certificates with exact names need no reverse lookups',
    etcdFails: 'waits for one lookup after the other',
    async run(world) {
      const flags = await peerCertificate('DNS:m1.test,DNS:m2.test,DNS:gone.test');
      const members = [await world.member({ peerScheme: 'https' }), await world.member({ peerScheme: 'https' })];
      (await serveNames(world, members)).silentFor = /\.arpa$|^gone/;
      for (const member of members) startByName(member, members, flags);
      await writes(members);
    },
  },
  {
    name: 'a refused peer certificate is blamed on DNS if reverse lookups get no response',
    etcdFails: 'says only that the address does not match',
    async run(world) {
      const flags = await peerCertificate('DNS:*.test');
      const members = [await world.member({ peerScheme: 'https' }), await world.member({ peerScheme: 'https' })];
      (await serveNames(world, members)).silentFor = /\.arpa$/;
      world.file('resolv.conf', 'nameserver 10.0.0.254\noptions timeout:1 attempts:1\n');
      for (const member of members) startByName(member, members, flags);
      await members[0]?.log.waitFor('DNS has not responded for 10.0.0.2', 60_000);
    },
  },
  {
    name: 'a member joins with names where the cluster knows addresses',
    async run(world) {
      const [first, added] = [await world.single(), await world.member()];
      await serveNames(world, [first, added]);
      await joinAs(first, added, added.peerUrl, ['http://m1.test:2380', 'http://m2.test:2380']);
    },
  },
  {
    name: 'two spellings of an IPv6 address are the same',
    async run(world) {
      const [first, added] = [await world.member(), await world.member()];
      world.shell('ip address add fd00::a/64 dev eth0 nodad', first);
      world.shell('ip address add fd00::b/64 dev eth0 nodad', added);
      first.startWith([
        '--initial-cluster=m1=http://[fd00::a]:2380',
        '--initial-advertise-peer-urls=http://[fd00:0:0::000a]:2380',
        '--listen-peer-urls=http://[::]:2380',
      ]);
      await joinAs(first, added, 'http://[fd00::b]:2380', ['http://[FD00::A]:2380', 'http://[fd00:0::b]:2380']);
    },
  },
  {
    name: 'link-local addresses form a cluster, and serve clients',
    async run(world) {
      const members = [await world.member(), await world.member()];
      const host = (member: MemberProcess, zone = 'eth0') => `[fe80::${member.name.slice(1)}%25${zone}]`;
      world.shell('ip address add fe80::fe/64 dev switch nodad');
      for (const member of members) {
        world.shell(`ip address add fe80::${member.name.slice(1)}/64 dev eth0 nodad`, member);
        member.startWith([
          `--initial-cluster=${members.map((each) => `${each.name}=http://${host(each)}:2380`)}`,
          `--initial-advertise-peer-urls=http://${host(member)}:2380`,
          // etcd cannot listen on an address with a zone.
          `--listen-peer-urls=http://${world.kind === 'etcd' ? '[::]' : host(member)}:2380`,
          '--listen-client-urls=http://[::]:2379',
        ]);
      }
      await writes(members);
      // etcdctl cannot dial an address with a zone.
      if (world.kind === 'etcd') return;
      const endpoints = `--endpoints=${members.map((member) => `http://${host(member, 'switch')}:2379`)}`;
      await world.tool('etcdctl', endpoints, 'put', 'a', 'b');
      await world.tool('etcdctl', endpoints, 'endpoint', 'health');
    },
  },
  {
    name: 'a member waits for its own name to resolve',
    async run(world) {
      const member = await world.member();
      const dns = await serveNames(world, []);
      member.startWith([`--initial-cluster=m1=${member.peerUrl}`, '--initial-advertise-peer-urls=http://m1.test:2380']);
      await eventually('query', () => dns.asked.some(({ name }) => name === 'm1.test'));
      await sleep(3_000);
      dns.addresses.set('m1.test', member.host);
      await member.ready();
    },
  },
  {
    name: 'a snapshot is restored for a member that advertises a name for its address',
    async run(world) {
      const member = await world.single();
      world.file('hosts', `${member.host} m1.test\n`);
      await world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'snapshot', 'save', 'saved.db');
      const urls = [`--initial-cluster=m1=${member.peerUrl}`, '--initial-advertise-peer-urls=http://m1.test:2380'];
      await world.tool('etcdutl', 'snapshot', 'restore', 'saved.db', '--name=m1', ...urls);
    },
  },
];
