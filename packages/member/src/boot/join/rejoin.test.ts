import { silentLogger } from '@quorate/ports';
import { SeededRandom } from '@quorate/ports/simulated';
import { clusterMember } from '@quorate/snapshot';
import { type ClusterMember, encodeMember } from '@quorate/snapshot/cluster';
import { expect, it, vi } from 'vitest';
import { successorOf } from '../../state/cluster/successor.ts';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { bootMember } from '../boot-member.ts';
import type { JoinPeers, MemberBootstrap, Mounts } from './joiner.ts';
import { Rejoin } from './rejoin.ts';

const segment = '/log/wal/0000000000000000-0000000000000000.wal';
const member = (id: bigint) => clusterMember({ id, name: `m${id}`, peerUrls: [`m${id}`], clientUrls: ['client'] });
const founders = [member(1n), member(2n), member(3n)];

/** Member 3, with its log on another disk than its database. */
function machine() {
  const test = new TestCluster(3, { walDirectory: '/log/wal', walSegmentBytes: 4096 });
  const own = test.members[2] as TestMember;
  const [{ clock }, { disk }] = [test, own];
  const cluster = { clusterId: 9n, members: founders as readonly ClusterMember[] };
  const founding: MemberBootstrap = { state: 'new', memberId: 3n, ...cluster };
  const peers: JoinPeers = {
    view: async () => cluster,
    catchUp: async () => {},
    replace: async (_urls, lost) => {
      // The first request ends after the removal.
      const others = cluster.members.filter(({ id }) => id !== lost.id);
      cluster.members = others.length < cluster.members.length ? others : [...others, successorOf(lost)];
      return undefined;
    },
  };
  const start = async (
    changes: Partial<Mounts> & { peers?: typeof peers; names?: string[]; autoReplace?: boolean } = {},
  ) => {
    const { autoReplace = true } = changes;
    const members = new Map((changes.names ?? ['m1', 'm2', 'm3']).map((name) => [name, [name]]));
    const joiner = {
      wasRemoved: false,
      peerUrls: [],
      callers: { list: () => [], async arrived() {} },
      name: 'm3',
      initialCluster: async () => ({ members, founding }),
      mounts: { isMounted: async () => true, findWitness: async () => undefined, ...changes },
      peers: changes.peers ?? peers,
      onFounding() {},
      logger: silentLogger,
    };
    const delegate = {
      expired() {},
      async checkpoint() {},
      usesCheckpoints: () => true,
      writeAhead: () => undefined,
      fail() {},
    };
    let outcome = 'waits';
    const options = { ...test.optionsOf(own), bootstrap: founding, autoReplace, joiner };
    bootMember(options, delegate)
      .then(async ({ log, recovery, state }) => {
        await recovery.follow({ state });
        await Promise.all([log.wal.close(), state.close()]);
        return log.memberId;
      })
      .catch((error) => error)
      .then((result) => {
        outcome = String(result);
      });
    await clock.advance(5_000);
    return outcome;
  };
  disk.place('/data/lost+found/file', new Uint8Array(0));
  const damage = () => {
    disk.place(segment, Buffer.alloc(4096, 'damaged'));
    disk.place('/data/member/snap/db', Buffer.from('database'));
  };
  return { disk, cluster, peers, start, damage };
}

it('a member with a damaged log comes back once and keeps its files, wherever the power fails', async () => {
  for (let cut = 1, isCut = true; isCut; cut++) {
    const { disk, cluster, start, damage } = machine();
    damage();
    disk.faults = ({ number }) => (number === cut ? { kind: 'power-cut-after' } : undefined);
    await start();
    isCut = !disk.powered;
    disk.crash('some', new SeededRandom(cut));
    const successor = successorOf(member(3n));
    expect(await start(), `operation ${cut}`).toBe(`${successor.id}`);
    expect(cluster.members).toEqual([member(1n), member(2n), successor]);
    expect(disk.paths()).toContain('/data/member.damaged-1/snap/db');
    expect(disk.paths()).toContain(segment.replace('wal/', 'wal.damaged-1/'));
    expect(Buffer.from(disk.contents('/data/member/recovery') ?? []).toString()).not.toContain('replacing');
  }
});

it('leaves damaged files alone while the others are no quorum', async () => {
  const { disk, peers, start, damage } = machine();
  damage();
  const before = disk.paths();
  expect(await start({ peers: { ...peers, catchUp: () => Promise.reject(new Error('no leader')) } })).toBe('waits');
  expect(disk.paths()).toEqual(before);
});

it('founds a cluster only if all other founders say that they have no data either', async () => {
  const { peers, start } = machine();
  const view = (silent: string) => async (urls: readonly string[]) =>
    urls.includes(silent) ? Promise.reject(new Error('down')) : ('founding' as const);
  expect(await start({ peers: { ...peers, view: view('m2') } })).toBe('waits');
  expect(await start({ peers: { ...peers, view: view('none') } })).toBe('3');
});

it('does not take the id of a successor from a member that may lag behind', async () => {
  const { cluster, peers, start } = machine();
  cluster.members = [member(1n), member(2n), successorOf(member(3n))];
  expect(await start({ peers: { ...peers, catchUp: () => Promise.reject(new Error('no leader')) } })).toBe('waits');
});

it.each(['/data', '/log/wal'])('is not replaced if the disk for %s may be missing', async (missing) => {
  const { cluster, start } = machine();
  expect(await start({ isMounted: async (path) => path !== missing })).toContain(`the disk for ${missing} is mounted`);
  expect(cluster.members).toEqual(founders);
});

it('does not undo its removal by an operator', async () => {
  const { cluster, start } = machine();
  cluster.members = [member(1n), member(2n)];
  expect(await start()).toContain('the cluster has no member with the peer URLs m3');
});

it('gives up on a disk that has damaged its log three times before', async () => {
  const { disk, cluster, start, damage } = machine();
  for (let round = 0; round < 3; round++) {
    damage();
    expect(await start()).toBe(`${successorOf(member(3n)).id}`);
    cluster.members = founders;
    await disk.removeTree('/log/wal');
  }
  damage();
  expect(await start()).toContain('set aside 3 times before');
  expect(cluster.members).toEqual(founders);
  await disk.removeTree('/data/member.damaged-2');
  expect(await start()).toBe(`${successorOf(member(3n)).id}`);
});

it('the files of members that an operator has removed do not count against the disk', async () => {
  const { disk, start, damage } = machine();
  damage();
  for (const number of [1, 2, 3]) disk.place(`/data/member.damaged-${number}/snap/db`, new Uint8Array(1));
  expect(await start()).toBe(`${successorOf(member(3n)).id}`);
  expect(disk.paths()).toContain('/data/member.damaged-4/snap/db');
});

it('does not undo a removal that follows a refusal, even after a restart', async () => {
  const { cluster, peers, start } = machine();
  const replace: typeof peers.replace = async (...request) => {
    if (cluster.members !== founders) return peers.replace(...request);
    cluster.members = [member(1n), member(2n)];
    return { isFinal: false, reason: 'one at a time' };
  };
  expect(await start({ peers: { ...peers, replace } })).toContain('the cluster has no member with the peer URLs m3');
  expect(await start()).toContain('the cluster has no member with the peer URLs m3');
  expect(cluster.members).toEqual([member(1n), member(2n)]);
});

it('a member whose flags name only itself asks the peers in its marker file, and never founds again', async () => {
  const startAlone = (otherUrls: string[][] | undefined) => {
    return machine().start({
      names: ['m3'],
      findWitness: async () => otherUrls && { path: '/.data.quorate', otherUrls },
    });
  };
  expect(await startAlone(undefined)).toBe('3');
  expect(await startAlone([])).toContain('only if you delete /.data.quorate');
  expect(await startAlone([['m1']])).toBe(`${successorOf(member(3n)).id}`);
});

it('without --auto-replace, a marker file keeps a member from founding again, but not from joining', async () => {
  const { cluster, peers, start } = machine();
  const changes = { autoReplace: false, findWitness: async () => ({ path: '/.data.quorate', otherUrls: [] }) };
  const view = () => Promise.reject(new Error('down'));
  expect(await start({ ...changes, peers: { ...peers, view } })).toContain('only if you delete /.data.quorate');
  cluster.members = [member(1n), member(2n), successorOf(member(3n))];
  expect(await start(changes)).toBe(`${successorOf(member(3n)).id}`);
});

it('an empty database file shows that a member has run, so it does not found a cluster again', async () => {
  const { disk, start } = machine();
  disk.place('/data/member/snap/db', new Uint8Array(0));
  expect(await start({ names: ['m3'] })).toContain('names no other member');
});

it('creates no log beside a database whose disk is mounted while the member asks the others', async () => {
  const { disk, peers, start } = machine();
  const view = async () => {
    disk.place('/data/member/snap/db', Buffer.from('database'));
    throw new Error('down');
  };
  expect(await start({ autoReplace: false, peers: { ...peers, view } })).toContain('holds data, but there is no log');
  expect(disk.paths()).not.toContain(segment);
});

it('continues a replacement that an earlier release has noted', async () => {
  const { disk, cluster, start } = machine();
  cluster.members = [member(1n), member(2n)];
  disk.place('/data/replacing', Buffer.from(encodeMember(member(3n))));
  expect(await start()).toBe(`${successorOf(member(3n)).id}`);
});

it.each([true, false])(
  'starts from a disk that is mounted while it waits; the others are a quorum: %s',
  async (isQuorum) => {
    const earlier = machine();
    await earlier.start({ peers: { ...earlier.peers, view: async () => 'founding' } });
    const { disk, cluster, peers, start } = machine();
    const catchUp = async () => {
      for (const path of earlier.disk.paths()) disk.place(path, earlier.disk.contents(path) ?? new Uint8Array(0));
      if (!isQuorum) throw new Error('no leader');
    };
    expect(await start({ peers: { ...peers, catchUp } })).toBe('3');
    expect(cluster.members).toEqual(founders);
  },
);

it.each([
  { markedId: 3n, silent: 'm2', outcome: '7' },
  { markedId: undefined, silent: 'gone', outcome: '7' },
  { markedId: undefined, silent: 'm2', outcome: 'waits' },
  { markedId: 7n, silent: 'm2', outcome: 'waits' },
  { markedId: 7n, silent: 'gone', outcome: 'waits' },
  { markedId: 7n, silent: 'none', outcome: '7' },
])(
  'after member add, a marker holds it up only if a silent member may have seen it run: $markedId, $silent',
  async (row) => {
    const { cluster, peers, start } = machine();
    cluster.members = [member(1n), member(2n), clusterMember({ id: 7n, peerUrls: ['m3'] })];
    const view = async (urls: readonly string[]) =>
      urls.includes(row.silent) ? Promise.reject(new Error('down')) : cluster;
    const changes = {
      peers: { ...peers, view, catchUp: () => Promise.reject(new Error('no leader')) },
      findWitness: async () => ({ path: '/.data.quorate', memberId: row.markedId, otherUrls: [['gone']] }),
    };
    expect(await start(changes)).toBe(row.outcome);
  },
);

it('a founder that has missed its successor becomes that at its next start', async () => {
  const { cluster, peers, start } = machine();
  cluster.members = [member(1n), member(2n), successorOf(member(3n))];
  const silent = { autoReplace: false, peers: { ...peers, view: () => Promise.reject(new Error('late')) } };
  expect([await start(silent), await start(silent)]).toEqual(['3', '3']);
  expect(await start({ autoReplace: false })).toBe(`${successorOf(member(3n)).id}`);
});

it('a log that cannot be opened is not set aside for a new one with the same id', async () => {
  const { disk, cluster, start, damage } = machine();
  damage();
  using _ = vi
    .spyOn(Rejoin.prototype, 'identity', 'get')
    .mockReturnValue({ ...cluster, state: 'existing', memberId: 3n });
  expect(await start()).toContain('a log is given up only with its id');
  expect(disk.paths()).toContain(segment);
});
