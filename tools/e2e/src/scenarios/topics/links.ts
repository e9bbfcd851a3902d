import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, holds, listening, put, writes } from '../suite/gateway.ts';
import { HttpProxy, slowUrl } from '../suite/relays.ts';
import type { Scenario } from '../suite/scenario.ts';
import { ownAddress, type World } from '../suite/world.ts';
import { etcdMember, hasEtcd, lead } from './leases.ts';

const statuses = [200, 204, 301, 400, 401, 403, 404, 405, 408, 409, 410, 412, 413, 421, 429, 500, 502, 503, 504];

async function putMegabytes(member: MemberProcess, count: number): Promise<void> {
  for (let at = 0; at < count; at++) {
    await eventually('large write', () => put(member, `large/${at}`, randomBytes(500_000).toString('hex')));
  }
}

/** Shapes what the switch sends to a member's machine, with a queue of a second. */
function slowDown(world: World, member: MemberProcess, rate: string): void {
  world.shell(`tc qdisc add dev ${member.name} root tbf rate ${rate} burst 16k latency 1s`);
}

/** The third member misses some megabytes, and gets them through a slow link. */
async function catchUpSlowly(world: World, flags: readonly string[], smallWrites: number): Promise<void> {
  const [leader, other, far] = await world.cluster({ flags });
  await lead(leader, [leader, other, far]);
  await far.stop();
  await putMegabytes(leader, 3);
  for (let at = 0; at < smallWrites; at++) await writes([leader]);
  await writes([leader], 'last');
  slowDown(world, far, '1mbit');
  far.restart();
  await world.timed('catching up', () => holds([far], ['last']));
}

/** Each member is behind a proxy. That of the third gives every status in turn, first for the leader. */
async function behindProxies(members: readonly MemberProcess[]): Promise<void> {
  const [first, second, third] = members as [MemberProcess, MemberProcess, MemberProcess];
  const proxies = await Promise.all(members.map(({ peerUrl }) => HttpProxy.start(peerUrl)));
  const cluster = members.map(({ name }, at) => `${name}=${proxies[at]?.url}`);
  for (const [at, member] of members.entries()) {
    member.startWith([`--initial-cluster=${cluster}`, `--initial-advertise-peer-urls=${proxies[at]?.url}`]);
  }
  await lead(third, members);
  const { ID } = await call<{ ID: string }>(first, 'lease/grant', { TTL: 600 });
  const ttls = () => [
    call<{ TTL?: string }>(first, 'lease/timetolive', { ID }).then(({ TTL }) => Number(TTL)),
    call<{ result?: { TTL?: string } }>(first, 'lease/keepalive', { ID }).then(
      ({ result }) => result && Number(result.TTL ?? 0),
    ),
  ];
  const isAlive = (ttl: number | undefined) => Number(ttl) > 0;
  assert.ok((await Promise.all(ttls())).every(isAlive), 'the leader does not tell of the lease');
  const proxy = proxies[2] as HttpProxy;
  proxy.forbidden = '/leases/batch';
  const renewed = await call<{ result?: { TTL?: string } }>(second, 'lease/keepalive', { ID });
  assert.ok(isAlive(Number(renewed.result?.TTL)), "a proxy that only allows etcd's routes prevents renewals");
  proxy.forbidden = '/leases/times';
  const left = await call<{ TTL?: string }>(second, 'lease/timetolive', { ID });
  assert.ok(isAlive(Number(left.TTL)), "a proxy that only allows etcd's routes prevents questions about leases");
  proxy.forbidden = undefined;

  const told: Promise<number | undefined>[] = [];
  for (const status of statuses) {
    proxy.respond(status);
    told.push(...ttls().map((ttl) => ttl.catch(() => undefined)));
    await sleep(300);
    for (const member of members) assert.ok(member.isRunning, `the status ${status} has ended ${member.name}`);
    await eventually(`requests with the status ${status}`, () => proxy.refusals >= 4);
  }
  await writes([first, second], 'meanwhile');
  proxy.respond();
  assert.ok(
    (await Promise.all(told)).every((ttl) => ttl === undefined || isAlive(ttl)),
    'the lease was reported lost',
  );
  await writes(members);
  await holds(members, ['meanwhile']);

  // Only the third is left to tell the first, which is down, of its removal.
  const { header } = await call<{ header: { member_id: string } }>(first, 'maintenance/status');
  await first.stop();
  await eventually('removal', () => call(second, 'cluster/member/remove', { ID: header.member_id }));
  await writes([second, third]);
  proxies[1]?.respond(502);
  first.restart();
  await eventually('end of the removed member', () => !first.isRunning);
  assert.match(first.log.tail(20), /removed/);
}

/** Slow links, and proxies between members. */
export const links: readonly Scenario[] = [
  {
    name: 'a snapshot is saved through a buffering link of 3 Mbit/s, and by the gRPC proxy through one of 1 Mbit/s',
    async run(world) {
      const [member, small] = [await world.single(), await world.single()];
      await Promise.all([putMegabytes(member, 8), putMegabytes(small, 2)]);
      const slow = await slowUrl(member.endpoint, 3_000);
      const proxy = `${ownAddress}:23790`;
      const words = [
        'grpc-proxy',
        'start',
        `--endpoints=${await slowUrl(small.endpoint, 1_000)}`,
        `--listen-addr=${proxy}`,
      ];
      spawn(world.program('etcd'), words, { cwd: world.folder, stdio: 'ignore' });
      await listening([{ host: ownAddress, peerPort: 23790 }]);
      const save = async (endpoint: string, file: string) => {
        const saved = await world.run([world.program('etcdctl'), `--endpoints=${endpoint}`, 'snapshot', 'save', file]);
        return saved.status === 0 ? [] : [`${file}: ${saved.stderr}`];
      };
      const failures = await Promise.all([save(slow, 'direct.db'), save(proxy, 'proxied.db')]);
      assert.equal(failures.flat().join(), '');
    },
  },
  {
    name: 'a member catches up on large values through a link of 1 Mbit/s',
    needs: 'tc -V',
    isVariation: true,
    etcdFails: 'the member does not catch up in 90 s',
    run: (world) => catchUpSlowly(world, [], 0),
  },
  {
    name: 'a member gets a snapshot through a link of 1 Mbit/s',
    needs: 'tc -V',
    isVariation: true,
    run: (world) => catchUpSlowly(world, ['--snapshot-count=10', '--snapshot-catchup-entries=5'], 150),
  },
  {
    name: 'no status of a proxy ends a member or a lease, and a removal still does',
    etcdFails: 'a member exits on some statuses',
    run: async (world) => behindProxies(await world.three()),
  },
  {
    name: 'no status of a proxy in front of etcd ends a member or a lease, and a removal still does',
    needs: hasEtcd,
    isOnlyOurs: true,
    isVariation: true,
    run: async (world) => behindProxies([await world.member(), await world.member(), await etcdMember(world)]),
  },
];
