import { MemberProcess } from '@quorate/e2e';
import {
  HashKVRequest,
  KeyValue,
  LeaseLeasesRequest,
  MemberListRequest,
  RangeRequest,
  services,
} from '@quorate/protocol';
import { plain } from '../compare/plain.ts';
import { requestBytesMax } from '../requests/keys.ts';
import { CalledCluster } from './called-cluster.ts';

const flags = [
  '--unsafe-no-fsync',
  `--max-request-bytes=${requestBytesMax}`,
  '--strict-reconfig-check=false',
  '--bcrypt-cost=4',
  // A busy machine must not cause elections.
  '--election-timeout=3000',
];

const everything = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };

/** One member that runs etcd and two that run Quorate, with a client of each. */
export class MixedCluster extends CalledCluster {
  readonly quorate: MemberProcess;
  /** Its flags differ, so that it shows if they matter when it applies an entry. */
  readonly otherQuorate: MemberProcess;

  private constructor(etcd: MemberProcess, quorate: MemberProcess, otherQuorate: MemberProcess) {
    super([etcd, quorate, otherQuorate]);
    [this.quorate, this.otherQuorate] = [quorate, otherQuorate];
  }

  /** Starts a new cluster with this program of etcd. */
  static async start(etcdProgram: string): Promise<MixedCluster> {
    const otherFlags = [...flags, '--election-timeout=6000', '--max-learners=0'];
    const cluster = new MixedCluster(
      await MemberProcess.prepare({ kind: 'etcd', name: 'etcd', program: [etcdProgram], flags }),
      await MemberProcess.prepare({ kind: 'quorate', name: 'quorate', flags }),
      await MemberProcess.prepare({ kind: 'quorate', name: 'other-quorate', flags: otherFlags }),
    );
    for (const member of cluster.members) member.start(cluster.members);
    await Promise.all(cluster.members.map((member) => member.ready()));
    return cluster;
  }

  /** Each member's revision, once it has applied all that was committed. */
  revisions(): Promise<number[]> {
    const request = RangeRequest.create({ ...everything, countOnly: true });
    const read = (member: MemberProcess) => this.call(member, services['etcdserverpb.KV'].Range, request);
    return Promise.all(this.members.map(async (member) => (await read(member)).header?.revision ?? 0));
  }

  /** What each member holds: keys, the hash of their history, leases and members. */
  contents(): Promise<object[]> {
    return Promise.all(
      this.members.map(async (member) => {
        const { kvs } = await this.call(member, services['etcdserverpb.KV'].Range, RangeRequest.create(everything));
        const [{ hash, compactRevision }, { leases }, { members }] = await Promise.all([
          this.call(member, services['etcdserverpb.Maintenance'].HashKV, HashKVRequest.create()),
          this.call(member, services['etcdserverpb.Lease'].LeaseLeases, LeaseLeasesRequest.create()),
          this.call(member, services['etcdserverpb.Cluster'].MemberList, MemberListRequest.create()),
        ]);
        const ids = (items: readonly { id: bigint }[]) => items.map(({ id }) => String(id)).sort();
        const keys = kvs.map((kv) => plain(KeyValue, kv));
        return { keys, hash, compactRevision, leases: ids(leases), members: ids(members) };
      }),
    );
  }
}
