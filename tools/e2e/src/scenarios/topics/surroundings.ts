import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import { call, eventually, holds, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

/** Starts a single member from a script, in which `"$@"` is its command. It has its own mounts and host name. */
async function startedBy(world: World, script: (member: MemberProcess) => string): Promise<MemberProcess> {
  const member = await world.member();
  member.startThrough([...world.on(member), 'unshare', '--mount', '--uts', 'sh', '-ec', script(member), 'sh']);
  member.start([member]);
  await writes([member]);
  return member;
}

/** Uses what needs code, files or space beyond those for a write, and stops the member. */
async function doesEverything(world: World, member: MemberProcess): Promise<void> {
  await call(member, 'auth/user/add', { name: 'root', password: 'secret' });
  await call(member, 'maintenance/defragment');
  await world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'snapshot', 'save', 'saved.db');
  for (const path of ['metrics', 'readyz', 'debug/vars']) {
    assert.equal((await fetch(`${member.endpoint}/${path}`)).status, 200, path);
  }
  await writes([member]);
  const { code, signal } = await member.stop();
  assert.ok(code === 0 || signal === 'SIGTERM', `it has ended with ${code ?? signal}`);
}

/** What operators report about containers, service managers and load balancers. */
export const surroundings: readonly Scenario[] = [
  {
    name: 'a member needs no /proc, no /tmp, no home and no working directory',
    async run(world) {
      const member = await startedBy(
        world,
        ({ folder }) => `mount -t tmpfs -o ro none /proc; mount -t tmpfs -o ro none /sys
          mkdir ${folder}/data ${folder}/gone; cd ${folder}/gone; rmdir ${folder}/gone; chmod 500 ${folder}
          HOME=/nowhere TMPDIR=/nowhere exec "$@"`,
      );
      await doesEverything(world, member);
    },
  },
  {
    name: 'a member keeps working while a package manager replaces its program',
    async run(world) {
      const member = await world.single();
      const folder = world.kind === 'etcd' ? dirname(world.program('etcd')) : inRepository('apps/server');
      // The tool must stay, and may be beside the server.
      world.shell(`cp ${world.kind === 'etcd' ? world.program('etcdctl') : '/dev/null'} etcdctl
        mount -t tmpfs new ${folder}; cp etcdctl ${folder}`);
      await doesEverything(world, member);
    },
  },
  {
    name: 'a member outlives the reader of its log, and needs no standard input or output',
    etcdFails: 'ends with SIGPIPE',
    async run(world) {
      const member = await startedBy(world, () => 'mkfifo log; head -n 1 log >/dev/null & exec "$@" <&- >&- 2>log');
      await doesEverything(world, member);
    },
  },
  {
    name: 'the variables of a Kubernetes service called etcd, and of a company proxy, do no harm',
    async run(world) {
      const proxy = 'http://10.0.0.254:3128';
      const environment = {
        ETCD_PORT: 'tcp://10.96.0.5:2379',
        ETCD_SERVICE_HOST: '10.96.0.5',
        ETCD_PORT_2379_TCP_PROTO: 'tcp',
        ETCD_CLIENT_PORT: 'tcp://10.96.0.6:2379',
        ETCD_VERSION_TAG: 'v3',
        ETCD_WAL_DIR: '',
        LANG: 'tr_TR.UTF-8',
        HTTP_PROXY: proxy,
        HTTPS_PROXY: proxy,
        NO_PROXY: '10.0.0.0/16',
        NODE_USE_ENV_PROXY: '1',
        TZ: 'Nowhere',
      };
      const members = [await world.member({ environment }), await world.member({ environment })];
      for (const member of members) member.start(members);
      await writes(members);
    },
  },
  {
    name: 'a container that is made anew, with another host name and outdated flags, keeps its data',
    async run(world) {
      const member = await world.single();
      await member.stop('SIGKILL');
      world.shell('echo 3f2a9c1b7d44 > /proc/sys/kernel/hostname');
      member.startWith([
        '--name=3f2a9c1b7d44',
        '--initial-cluster=3f2a9c1b7d44=http://unknown.test:2380,old=http://gone.test:2380',
        '--initial-cluster-state=existing',
        '--initial-cluster-token=another',
      ]);
      await holds([member], ['probe']);
      await writes([member]);
    },
  },
  {
    name: 'the health checks of load balancers pass: HTTP/1.0 without a host, HEAD, and a bare connection',
    async run(world) {
      const member = await world.single();
      const ask = (port: number, request: string) => {
        const socket = connect(port, member.host);
        socket.setTimeout(10_000, () => socket.destroy(new Error('the connection stays open'))).write(request);
        return text(socket);
      };
      for (const port of [2379, 2380]) {
        const socket = connect(port, member.host, () => socket.resetAndDestroy());
      }
      for (const request of ['GET /health', 'GET /readyz', 'HEAD /metrics']) {
        await eventually(request, async () =>
          assert.match(await ask(2379, `${request} HTTP/1.0\r\n\r\n`), /^HTTP\/1\.. 200/),
        );
      }
      assert.match(await ask(2380, 'GET /version HTTP/1.0\r\n\r\n'), /^HTTP\/1\.. 200/);
    },
  },
];
