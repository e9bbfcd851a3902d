import { mkdtempDisposable } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Authority, tlsFlags } from './cluster/certificates.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';

/** The peers whose streams a member has read. Without a stream, each message is a request of its own. */
function peersReadBy({ log }: MemberProcess) {
  const established = log.parsed().filter((line) => line.msg.startsWith('established') && 'stream-reader-type' in line);
  return new Set(established.map((line) => line['remote-peer-id']));
}

// At unixs://, etcd dials with TLS but listens without it, so that not even another etcd can connect to it.
describe.each([
  ['unix', 'etcd'],
  ['unixs', 'quorate'],
] as const)('members that reach each other at %s://, the third being %s', (peerScheme, kind) => {
  it('elect a leader, and come back after a kill, which leaves the socket behind', async () => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'quorate-e2e-'));
    using authority = new Authority();
    const flags = () => tlsFlags(authority.issue('member')).filter((flag) => flag.startsWith('--peer-'));
    const options = () => ({
      peerScheme,
      workingDirectory: folder.path,
      ...(peerScheme === 'unixs' ? { flags: flags() } : {}),
    });
    await using cluster = await Cluster.start([options(), options(), { ...options(), kind }]);
    await expect.poll(() => cluster.members.map((member) => peersReadBy(member).size)).toEqual([2, 2, 2]);
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 200 });
    await load.more(100);
    const [first, ...others] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    load.target(others.map(({ endpoint }) => endpoint));
    await first.bounce('SIGKILL');
    await load.more(100);
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
  });
});

describe('a member whose clients use a unix socket', () => {
  it('listens on it again after a kill, and advertises it', async () => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'quorate-e2e-'));
    const url = `unix://${folder.path}/client.sock`;
    // If a flag is given twice, the last one counts.
    await using member = await MemberProcess.single({
      flags: [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
    });
    const etcdctl = new Etcdctl('3.5', [url]);
    await etcdctl.output(['put', 'a', '1']);
    await member.bounce('SIGKILL');
    expect(await etcdctl.output(['get', 'a'])).toBe('a\n1\n');
    expect(await etcdctl.output(['member', 'list'])).toContain(url);
    const status = await new Promise((resolve, reject) => {
      const asked = request({ socketPath: `${folder.path}/client.sock`, path: '/health' }, (response) =>
        resolve(response.statusCode),
      );
      asked.on('error', reject).end();
    });
    expect(status).toBe(200);
  });
});
