import type { Client } from '@grpc/grpc-js';
import { callUnary, MemberProcess, openChannel, type UnaryMethod } from '@quorate/e2e';
import {
  AuthenticateRequest,
  HashKVRequest,
  KeyValue,
  LeaseLeasesRequest,
  MemberListRequest,
  RangeRequest,
  StatusRequest,
  services,
} from '@quorate/protocol';
import { plain } from '../compare/plain.ts';
import { requestBytesMax } from '../requests/keys.ts';

/** Longer than etcd's own timeout, so that its error arrives. */
const callMsMax = 30_000;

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
export class MixedCluster {
  readonly etcd: MemberProcess;
  readonly quorate: MemberProcess;
  /** Its flags differ, so that it shows if they matter when it applies an entry. */
  readonly otherQuorate: MemberProcess;
  readonly members: readonly [MemberProcess, ...MemberProcess[]];
  readonly #channels = new Map<MemberProcess, Client>();
  readonly #tokens = new Map<string, string>();

  private constructor(etcd: MemberProcess, quorate: MemberProcess, otherQuorate: MemberProcess) {
    [this.etcd, this.quorate, this.otherQuorate] = [etcd, quorate, otherQuorate];
    this.members = [etcd, quorate, otherQuorate];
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

  /** Calls a member as a user who has logged in. Until then, the call has no token. */
  call<Request, Response>(
    member: MemberProcess,
    method: UnaryMethod<Request, Response>,
    request: Request,
    user = 'root',
  ): Promise<Response> {
    const channel = this.#channels.get(member) ?? openChannel(member.endpoint);
    this.#channels.set(member, channel);
    return callUnary(channel, method, request, { deadline: Date.now() + callMsMax }, this.#tokens.get(user));
  }

  /** Logs in a user whose password is the same as the name. */
  async logIn(name: string): Promise<void> {
    this.#tokens.delete(name);
    const request = AuthenticateRequest.create({ name, password: name });
    const { token } = await this.call(this.etcd, services['etcdserverpb.Auth'].Authenticate, request, name);
    this.#tokens.set(name, token);
  }

  /** The version of the member that runs etcd. */
  async etcdVersion(): Promise<string> {
    return (await this.call(this.etcd, services['etcdserverpb.Maintenance'].Status, StatusRequest.create())).version;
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

  /** Kills a member and starts it again, so that it applies the end of its log once more. */
  async crash(member: MemberProcess): Promise<void> {
    this.#channels.get(member)?.close();
    this.#channels.delete(member);
    await member.stop('SIGKILL');
    member.restart();
    await member.ready();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const channel of this.#channels.values()) channel.close();
    await Promise.all(this.members.map((member) => member[Symbol.asyncDispose]()));
  }
}
