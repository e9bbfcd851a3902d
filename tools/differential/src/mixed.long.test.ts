import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import {
  CompactionRequest,
  DeleteRangeRequest,
  LeaseGrantRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  MemberAddRequest,
  MemberRemoveRequest,
  PutRequest,
  RangeRequest,
  type RequestOp,
  type SortOrder,
  services,
  TxnRequest,
} from '@quorate/protocol';
import { findRealEtcd, freePort } from '@quorate/real-etcd';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { MixedCluster } from './mixed/mixed-cluster.ts';
import { enableAuth, hasGaps, requireSameContents, runMixed, setNoSpace } from './mixed/run-mixed.ts';

const isLong = process.env.QUORATE_CASES === 'many';
const [seeds, writes] = isLong ? [[1, 2, 3], 3_000] : [[1], 225];

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const members = services['etcdserverpb.Cluster'];
const key = (text: string) => ({ key: Buffer.from(text) });
const put = (name: string, fields: Partial<PutRequest> = {}): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ ...key(name), ...fields }) },
});
const nest = (...success: RequestOp[]): RequestOp => ({ request: { case: 'requestTxn', value: txn(...success) } });
const txn = (...success: RequestOp[]) => TxnRequest.create({ success });
const range = (fields: Partial<RangeRequest>): RequestOp => ({
  request: { case: 'requestRange', value: RangeRequest.create({ ...key('a'), ...fields }) },
});

/** A lease with a key that the user `limited` may not write. */
const forbiddenLease = 7n;
const denied = { user: 'limited', error: 'permission denied', write: 'forbidden-in-transaction' } as const;
const full = { user: 'root', error: 'database space exceeded', write: 'nested-put-without-space' } as const;

/** Txns that etcd applies before some patch release, and refuses from then on. */
const overlooked = [
  { ...denied, name: 'prev_kv on a key that the user may only write', request: txn(put('d', { prevKv: true })) },
  { ...denied, name: 'a lease that holds a forbidden key', request: txn(put('a', { lease: forbiddenLease })) },
  { ...denied, name: 'a nested forbidden put', request: txn(nest(put('z'))) },
  { ...full, name: 'a nested put under NOSPACE', request: txn(nest(put('a'))) },
];

for (const release of ['3.5', '3.6', '3.7'] as const) {
  const found = findRealEtcd('etcd', release);
  const program = 'path' in found ? found.path : '';

  describe.runIf(program)(`members hold the same beside etcd ${release}`, () => {
    let cluster: MixedCluster;
    beforeAll(async () => {
      cluster = await MixedCluster.start(program);
      for (const name of ['a', 'b', 'c']) await cluster.call(cluster.etcd, kv.Put, PutRequest.create(key(name)));
    }, 180_000);
    afterEach(() => requireSameContents(cluster, 'after the test'));
    afterAll(() => cluster[Symbol.asyncDispose]());

    it('after a txn that puts a key and reads a compacted or future revision', async () => {
      await cluster.call(cluster.quorate, kv.Compact, CompactionRequest.create({ revision: 3 }));
      for (const member of cluster.members) {
        const read = (revision: number) => cluster.call(member, kv.Txn, txn(range({ revision }), put('read')));
        await expect(read(2)).rejects.toThrow('has been compacted');
        await expect(read(1000)).rejects.toThrow('future revision');
        const { responses } = await read(3);
        expect(responses.map(({ response }) => response?.case)).toEqual(['responseRange', 'responsePut']);
      }
    });

    it('after a deletion whose client encodes an empty range_end', async () => {
      const encode = (request: DeleteRangeRequest) => Uint8Array.of(...DeleteRangeRequest.encode(request), 0x12, 0);
      const method = { ...kv.DeleteRange, request: { ...DeleteRangeRequest, encode } };
      const { deleted } = await cluster.call(cluster.quorate, method, DeleteRangeRequest.create(key('b')));
      expect(deleted).toBe(1);
    });

    it('after a txn that deletes from a key on and puts a key there', async () => {
      const value = DeleteRangeRequest.create({ ...key('cfg/'), rangeEnd: Uint8Array.of(0) });
      const request = txn({ request: { case: 'requestDeleteRange', value } }, put('cfg/a'));
      await expect(cluster.call(cluster.quorate, kv.Txn, request)).rejects.toThrow('duplicate key');
    });

    it('after txns that only etcd accepts', async () => {
      let deep = put('deep');
      for (let level = 0; level < 120; level++) deep = nest(deep);
      // Our decoder could not read the response.
      await cluster.call(
        cluster.etcd,
        { ...kv.Txn, response: { ...kv.Txn.response, decode: () => kv.Txn.response.create() } },
        txn(deep),
      );
      const unsorted = cluster.call(cluster.etcd, kv.Txn, txn(range({ sortOrder: 7 as SortOrder }), put('unsorted')));
      await (release === '3.5' ? unsorted : expect(unsorted).rejects.toThrow('invalid sort option'));
    });

    it('after a member with a longer election timeout has granted a short lease', async () => {
      const granted = await cluster.call(cluster.otherQuorate, lease.LeaseGrant, LeaseGrantRequest.create({ ttl: 1 }));
      const { id } = granted;
      const known = await cluster.call(cluster.etcd, lease.LeaseTimeToLive, LeaseTimeToLiveRequest.create({ id }));
      await cluster.call(cluster.etcd, lease.LeaseRevoke, LeaseRevokeRequest.create({ id }));
      expect([granted.ttl, known.grantedTtl]).toEqual([9, 9]);
    });

    it('after learners were added through members with different limits', async () => {
      const request = MemberAddRequest.create({ peerUrls: [`http://127.0.0.1:${await freePort()}`], isLearner: true });
      await expect(cluster.call(cluster.otherQuorate, members.MemberAdd, request)).rejects.toThrow('too many learner');
      await requireSameContents(cluster, 'without a learner');
      const { member } = await cluster.call(cluster.quorate, members.MemberAdd, request);
      await requireSameContents(cluster, 'with a learner');
      await cluster.call(cluster.quorate, members.MemberRemove, MemberRemoveRequest.create({ id: member?.id ?? 0n }));
    });

    it('and ours warn once if that etcd is outdated', async () => {
      const warnings = cluster.quorate.log.parsed().filter(({ msg }) => msg.startsWith('a member runs an etcd that'));
      expect(warnings).toHaveLength(hasGaps(await cluster.etcdVersion()) ? 1 : 0);
      for (const { advice } of warnings) expect(advice).toMatch(/upgrade it from etcd [\d.]+ to [\d.]+ or a later/);
    });

    it.each(seeds)(`after ${writes} random writes with authentication and NOSPACE, from seed %i`, async (seed) => {
      await using fresh = seed === 1 ? undefined : await MixedCluster.start(program);
      const outcomes = await runMixed(fresh ?? cluster, seed, writes);
      const expected = ['ok', 'etcdserver: permission denied', 'etcdserver: mvcc: database space exceeded'];
      const ofBoth = ['etcd', 'quorate'].flatMap((kind) => expected.map((outcome) => `${kind}: ${outcome}`));
      expect([...outcomes.keys()]).toEqual(expect.arrayContaining(ofBoth));
    });
  });

  describe.runIf(program)(`beside etcd ${release}, a txn with`, () => {
    let cluster: MixedCluster;
    beforeAll(async () => {
      cluster = await MixedCluster.start(program);
      await cluster.call(cluster.etcd, lease.LeaseGrant, LeaseGrantRequest.create({ id: forbiddenLease, ttl: 3600 }));
      await cluster.call(cluster.etcd, kv.Txn, txn(put('zz', { lease: forbiddenLease })));
      await enableAuth(cluster);
    }, 180_000);
    afterAll(() => cluster[Symbol.asyncDispose]());

    it.each(overlooked)('$name is applied by no member, unless sent through an old etcd', async (txnCase) => {
      const { request, user, error, write } = txnCase;
      await setNoSpace(cluster, cluster.quorate, error === full.error);
      const [ofEtcd = 0, ...ofOurs] = await cluster.revisions();
      await expect(cluster.call(cluster.quorate, kv.Txn, request, user)).rejects.toThrow(error);
      expect(await cluster.revisions()).toEqual([ofEtcd, ...ofOurs]);

      const isOld = hasGaps(await cluster.etcdVersion(), write);
      const throughEtcd = cluster.call(cluster.etcd, kv.Txn, request, user);
      await (isOld ? throughEtcd : expect(throughEtcd).rejects.toThrow(error));
      expect(await cluster.revisions()).toEqual([isOld ? ofEtcd + 1 : ofEtcd, ...ofOurs]);
    });

    it('any of these is noticed by doctor, which also compares after a compaction', async () => {
      const program = fileURLToPath(new URL('../../../bin/quoratectl', import.meta.url));
      const words = ['doctor', `--endpoints=${cluster.etcd.endpoint}`, '--user=root:root', '--command-timeout=60s'];
      const doctor = async () => (await promisify(execFile)(program, words).catch((failure) => failure)).stdout;
      const hashes = async () =>
        /^etcd_mvcc_hash_rev_duration_seconds_count .*/m.exec(
          await (await fetch(`${cluster.etcd.endpoint}/metrics`)).text(),
        )?.[0];
      const hashesBefore = (await hashes()) ?? 'not counted';
      const [ofEtcd = 0, ofOurs = 0] = await cluster.revisions();
      const differ = (why: string) => `CRITICAL: The members have different keys at revision ${why}`;
      const isSame = ofEtcd === ofOurs;
      expect(await doctor()).toContain(isSame ? `All voters agree up to revision ${ofEtcd}.` : differ(`${ofEtcd}: `));
      if (!isSame) return;
      await setNoSpace(cluster, cluster.quorate, false);
      await cluster.call(cluster.etcd, kv.Put, PutRequest.create(key('a')));
      await cluster.call(cluster.etcd, kv.Compact, CompactionRequest.create({ revision: ofEtcd + 1, physical: true }));
      await cluster.crash(cluster.otherQuorate);
      expect(await doctor()).toContain(`All voters agree up to revision ${ofEtcd + 1}.`);
      expect(await hashes()).toBe(hashesBefore);
    });
  });
}
