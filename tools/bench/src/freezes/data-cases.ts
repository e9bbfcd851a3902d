import { setImmediate } from 'node:timers/promises';
import { PutRequest, services, WatchCreateRequest } from '@quorate/protocol';
import { LoadError } from '../load/load-result.ts';
import type { Connection } from './connection.ts';
import { ProbedCluster } from './probed-cluster.ts';
import type { Setting } from './setting.ts';
import { buildSlowDisk, evict, mountSlowDisk, type SlowDisk } from './slow-disk.ts';

const { Txn, DeleteRange } = services['etcdserverpb.KV'];
const { LeaseGrant, LeaseRevoke } = services['etcdserverpb.Lease'];

const leasedKeys = 1_000;
const keysPerTxn = 500;
const value = Buffer.alloc(100, 'v');

/** A whole snapshot takes many minutes on such a disk, so its client gives up after this many milliseconds. */
const snapshotMs = 15_000;

/** The cases that depend on the data, one after the other on the same cluster. */
export async function runDataCases({ program, keys, directory, report }: Setting): Promise<void> {
  const fuse = buildSlowDisk(directory);
  using mounts = new DisposableStack();
  const disks: SlowDisk[] = [];
  await using cluster = await ProbedCluster.start(program, async ({ name }) => {
    const disk = mounts.use(await mountSlowDisk(fuse, `${directory}/${name}`));
    disks.push(disk);
    return [`--data-dir=${disk.folder}/data`, `--wal-dir=${directory}/${name}-wal`, `--max-txn-ops=${keysPerTxn}`];
  });
  const measure = async (name: string, readMs: number, run: (leader: Connection) => Promise<void>) => {
    const leader = await cluster.leader();
    for (const disk of disks) {
      disk.delayReads(readMs);
      if (readMs > 0) evict(`${disk.folder}/data/member/snap/db`);
    }
    report(readMs > 0 ? `${name}, reads of ${readMs} ms` : name, await cluster.measure(() => run(leader)));
    for (const disk of disks) disk.delayReads(0);
  };
  const watched = async (prefix: string, count: number, change: () => Promise<unknown>) => {
    const watches = await Promise.all(cluster.connections.map((connection) => watch(connection, prefix, 0)));
    // A large change may outlast its request.
    const changed = change().catch((error) => /timed out|leader changed/.test(error.message) || Promise.reject(error));
    await Promise.all([changed, ...watches.map((receive) => receive(count))]);
  };

  const { id } = await (await cluster.leader()).call(LeaseGrant, { ttl: 86_400 });
  let counts = { leased: 0, few: 0, rest: 0 };
  await measure(`${text(keys)} keys are written`, 0, async (leader) => {
    counts = await fill(leader, keys, id);
  });
  await measure(`a lease of ${text(counts.leased)} keys is revoked`, 5, (leader) =>
    watched('leased/', counts.leased, () => leader.call(LeaseRevoke, { id })),
  );
  await measure('snapshot save', 100, async (leader) => {
    const untilMs = performance.now() + snapshotMs;
    const chunks = leader.stream(services['etcdserverpb.Maintenance'].Snapshot, {}, true);
    for await (const _ of chunks) if (performance.now() > untilMs) break;
  });
  for (const [prefix, count, readMs] of [['few/', counts.few, 5] as const, ['rest/', counts.rest, 0] as const]) {
    const { header } = await (await cluster.leader()).call(Txn, {});
    await measure(`del --prefix of ${text(count)} keys`, readMs, (leader) =>
      watched(prefix, count, () => leader.call(DeleteRange, rangeOf(prefix))),
    );
    await measure('a watcher catches up over that', readMs, async (leader) => {
      await (await watch(leader, prefix, (header?.revision ?? 0) + 1))(count);
    });
  }
}

/** Writes keys in a scattered order. A thousand have the lease, and a tenth have the prefix `few/`. */
async function fill(leader: Connection, keys: number, lease: bigint) {
  const counts = { leased: 0, few: 0, rest: 0 };
  const operation = (index: number) => {
    const kind = index % Math.ceil(keys / leasedKeys) === 0 ? 'leased' : index % 10 === 1 ? 'few' : 'rest';
    counts[kind]++;
    const key = Buffer.from(`${kind}/${(Math.imul(index, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')}`);
    const put = PutRequest.create({ key, value, lease: kind === 'leased' ? lease : 0n });
    return { request: { case: 'requestPut', value: put } as const };
  };
  let next = 0;
  const write = async () => {
    while (next < keys) {
      const success = Array.from({ length: Math.min(keysPerTxn, keys - next) }, () => operation(next++));
      await leader.call(Txn, { success });
    }
  };
  await Promise.all(Array.from({ length: 8 }, write));
  return counts;
}

/** Watches with previous values. Resolves with a function that waits for one response with so many deletions. */
async function watch(connection: Connection, prefix: string, startRevision: number) {
  const request = WatchCreateRequest.create({ ...rangeOf(prefix), prevKv: true, startRevision });
  const { Watch } = services['etcdserverpb.Watch'];
  const responses = connection.stream(Watch, { requestUnion: { case: 'createRequest', value: request } });
  await responses.next();
  return async (count: number) => {
    const { value: response = Buffer.alloc(0) } = await responses.next();
    await responses.return();
    // Decoding a million events, or counting them without a pause, would keep this process from renewing its leases.
    let found = 0;
    for (let at = response.indexOf(value); at >= 0; at = response.indexOf(value, at + value.length)) {
      if (++found % 10_000 === 0) await setImmediate();
    }
    if (found !== count) throw new LoadError(`a watcher got ${found} previous values instead of ${count}`);
  };
}

function rangeOf(prefix: string) {
  return { key: Buffer.from(prefix), rangeEnd: Buffer.from(`${prefix.slice(0, -1)}0`) };
}

function text(count: number): string {
  return count.toLocaleString('en');
}
