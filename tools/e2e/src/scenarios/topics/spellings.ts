import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { createServer } from 'node:tls';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import { call, eventually, get, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';
import { serveNames } from './names.ts';

/** Puts a key with the SDK. */
async function putWithSdk(world: World, options: object): Promise<void> {
  const program = `const { EtcdClient } = await import('${inRepository('packages/client/dist/index.js')}');
    await new EtcdClient(${JSON.stringify(options)}).kv.put('a', 'b', { timeoutMs: 20_000 });
    process.exit(0);`;
  const { status, stderr } = await world.run([process.execPath, '--input-type=module', '--eval', program]);
  assert.equal(status, 0, stderr);
}

/** Sends bytes to a member's client port, and returns all that comes back. */
function exchange({ host, clientPort }: MemberProcess, bytes: string): Promise<string> {
  const socket = connect(clientPort, host);
  socket.write(bytes);
  return text(socket);
}

/** Sends one short message over a WebSocket connection, and returns the first frame that comes back. */
async function overWebSocket(url: string, cookie: string, message: string): Promise<string> {
  const handshake = { 'sec-websocket-key': btoa('sixteen letters!'), 'sec-websocket-version': '13' };
  const asking = request(url, { headers: { connection: 'Upgrade', upgrade: 'websocket', ...handshake, cookie } });
  const [, socket] = await once(asking.end(), 'upgrade');
  socket.write(Buffer.from([0x81, 0x80 | message.length, 0, 0, 0, 0, ...Buffer.from(message)]));
  const [frame] = await once(socket, 'data');
  socket.destroy();
  return String(frame);
}

const highRevision = { listedAs: '**Revisions**' };

/** URLs, requests and numbers as people and their scripts write them. */
export const spellings: readonly Scenario[] = [
  {
    name: 'a name that ends in a dot is sent without it in TLS handshakes',
    async run(world) {
      const { Authority, etcdctlFlags, tlsFlags } = await import('../../cluster/certificates.ts');
      // The second name matches only a host that is spelt the same. Proxies refuse a common name.
      const files = new Authority().issue('', 'DNS:m1.test,DNS:m2.test.', 'members');
      const options = {
        scheme: 'https',
        peerScheme: 'https',
        flags: [...tlsFlags(files), '--peer-skip-client-san-verification'],
      } as const;
      const members = [await world.member(options), await world.member(options)];
      (await serveNames(world, members)).addresses.set('m3.test', '10.0.0.254');
      // etcd ends a handshake whose name has the dot. This server stands in for it, and notes the names.
      const names = new Map<number, string>();
      for (const port of [2380, 1, 2, 3, 4]) {
        const SNICallback = (name: string, done: (error: Error) => void) => {
          names.set(port, name);
          done(new Error('noted'));
        };
        await once(createServer({ SNICallback }).listen(port), 'listening');
      }
      const cluster = ['m1', 'm2', 'm3'].map((name) => `${name}=https://${name}.test.:2380`);
      for (const member of members) {
        member.startWith([
          `--initial-cluster=${cluster}`,
          `--initial-advertise-peer-urls=https://${member.name}.test.:2380`,
        ]);
      }
      const ctl = (port: number, ...words: string[]) =>
        world.run([world.program('etcdctl'), ...etcdctlFlags(files), `--endpoints=https://m3.test.:${port}`, ...words]);
      await eventually('write', () =>
        world.tool('etcdctl', ...etcdctlFlags(files), '--endpoints=https://m1.test.:2379', 'put', 'a', 'b'),
      );
      const tls = { caFile: files.ca, certFile: files.cert, keyFile: files.key };
      await putWithSdk(world, { endpoints: ['https://m2.test.:2379'], tls });
      void ctl(1, 'get', 'a');
      void ctl(2, 'endpoint', 'health');
      putWithSdk(world, { endpoints: ['https://m3.test.:3'], tls }).catch(() => {});
      (await world.member()).startWithOnly([
        'grpc-proxy',
        'start',
        '--endpoints=https://m3.test.:4',
        ...etcdctlFlags(files),
      ]);
      await eventually('handshake of each program', () => names.size === 5);
      assert.deepEqual([...new Set(names.values())], ['m3.test']);
    },
  },
  {
    name: 'a member joins with peer URLs that were added with a space after the comma, and a scheme in capitals',
    async run(world) {
      const [first, added] = [await world.single(), await world.member()];
      const urls = [added.peerUrl, `http://${added.host}:2381`];
      const typed = `--peer-urls=${urls[1]?.toUpperCase()}, ${urls[0]}`;
      await eventually('added member', () =>
        world.tool('etcdctl', `--endpoints=${first.endpoint}`, 'member', 'add', 'm2', typed),
      );
      added.startWith([
        `--initial-cluster=m1=${first.peerUrl},${urls.map((url) => `m2=${url}`)}`,
        `--initial-advertise-peer-urls=${urls}`,
        `--listen-peer-urls=${urls}`,
        '--initial-cluster-state=existing',
      ]);
      await writes([first, added]);
      // Other clients leave it to the server.
      const learner = { peerURLs: [' http://10.0.0.9:2381\n', 'HTTP://10.0.0.9:2380'], isLearner: true };
      const { member } = await eventually('learner', () =>
        call<{ member: { peerURLs: string[] } }>(first, 'cluster/member/add', learner),
      );
      assert.deepEqual(member.peerURLs, ['http://10.0.0.9:2380', 'http://10.0.0.9:2381']);
    },
  },
  {
    name: 'hosts whose last label is a number form a cluster, and serve the command line, the proxy and the SDK',
    async run(world) {
      const members = [await world.member(), await world.member()];
      const hosts = ['etcd.1', '123456789012'];
      (await serveNames(world, [])).addresses.set('etcd.1', '10.0.0.1');
      world.file('hosts', '10.0.0.2 123456789012\n');
      const cluster = `--initial-cluster=${hosts.map((host, index) => `m${index + 1}=http://${host}:2380`)}`;
      for (const [index, member] of members.entries()) {
        member.startWith([cluster, `--initial-advertise-peer-urls=http://${hosts[index]}:2380`]);
      }
      await writes(members);
      const endpoints = hosts.map((host) => `http://${host}:2379`);
      const proxy = await world.member();
      proxy.startWithOnly(['grpc-proxy', 'start', `--endpoints=${endpoints}`, `--listen-addr=${proxy.host}:2379`]);
      await world.tool('etcdctl', `--endpoints=${endpoints}`, 'endpoint', 'health');
      await putWithSdk(world, { endpoints });
      await world.tool('etcdctl', `--endpoints=${proxy.endpoint}`, 'put', 'a', 'b');
    },
  },
  {
    name: 'requests may have bare line feeds, base64 with line breaks, and their token in a WebSocket cookie',
    async run(world) {
      const member = await world.single();
      assert.match(await exchange(member, 'GET /health HTTP/1.0\n\n'), /^HTTP\/1.\d 200 .*"health":"true"/s);
      const value = 'a'.repeat(100);
      const body = `{"key":"YQ==",\n"value":"${btoa(value).replace(/.{76}|..$/g, '$&\\r\\n')}"}\n`;
      const put = `POST /v3/kv/put HTTP/1.1\nHost: m1\nContent-Length: ${body.length}\n\n${body}`;
      const responses = await exchange(member, `${put}GET /version HTTP/1.1\r\nHost: m1\nConnection: close\n\n`);
      assert.deepEqual(responses.match(/HTTP\/1.1 \d+/g), ['HTTP/1.1 200', 'HTTP/1.1 200']);
      assert.equal(await get(member, 'a'), value);
      const root = { name: 'root', password: 'secret' };
      await call(member, 'auth/user/add', root);
      await call(member, 'auth/user/grant', { user: 'root', role: 'root' });
      await call(member, 'auth/enable');
      const { token } = await call<{ token: string }>(member, 'auth/authenticate', root);
      const watch = (cookie: string) =>
        overWebSocket(`${member.endpoint}/v3/watch`, cookie, '{"create_request":{"key":"YQ=="}}');
      assert.match(await watch(`theme=dark; token=${token}`), /"created":true}/);
      assert.match(await watch(`other-token=${token}`), /"canceled":true/);
    },
  },
  {
    name: 'a snapshot is restored with a timestamp in microseconds as the increase of its revision',
    run: (world) => restoreWithIncrease(world, 1_800_000_000_000_000n),
  },
  {
    name: 'a snapshot is restored with a timestamp in nanoseconds as the increase of its revision',
    difference: { ...highRevision, failsWith: /--bump-revision must not raise the revision above 9000000000000000/ },
    run: (world) => restoreWithIncrease(world, 1_800_000_000_000_000_000n),
  },
  {
    name: 'a member starts on a directory with a revision above 2^53',
    difference: { ...highRevision, failsWith: /Quorate supports at most 9007000000000000/ },
    async run(world) {
      const [{ Database }, { NodeDisk }, { revisionKey }] = await Promise.all([
        import('@quorate/bbolt'),
        import('@quorate/node-ports'),
        import('@quorate/protocol/conventions'),
      ]);
      const member = await world.single();
      await member.stop();
      // This is what etcdutl adds for --bump-revision.
      const database = await Database.open({ disk: new NodeDisk(), path: `${member.dataDir}/member/snap/db` });
      const transaction = database.beginWrite();
      transaction.createBucketIfMissing('key').put(revisionKey(2 ** 60, 0), new Uint8Array(0));
      await transaction.commit();
      await database.close();
      member.restart();
      await member.ready();
      await writes([member]);
    },
  },
];

async function restoreWithIncrease(world: World, increase: bigint): Promise<void> {
  const member = await world.single();
  await world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'snapshot', 'save', 'saved.db');
  await member.stop();
  await member.wipe();
  const urls = [`--initial-cluster=m1=${member.peerUrl}`, `--initial-advertise-peer-urls=${member.peerUrl}`];
  const flags = [
    '--name=m1',
    `--data-dir=${member.dataDir}`,
    ...urls,
    `--bump-revision=${increase}`,
    '--mark-compacted',
  ];
  await world.tool('etcdutl', 'snapshot', 'restore', 'saved.db', ...flags);
  member.restart();
  await writes([member]);
  const { header } = await call<{ header: { revision: string } }>(member, 'kv/put', { key: 'YQ==' });
  assert.ok(BigInt(header.revision) > increase);
}
