import { MemberProcess } from '@quorate/e2e';
import { type MethodDescriptor, services, type TxnRequest } from '@quorate/protocol';
import { CalledCluster } from '../mixed/called-cluster.ts';
import { drawWrite, hasGaps, mayPassGap, mayPutAndDelete } from '../mixed/run-mixed.ts';
import { Chooser } from '../requests/chooser.ts';
import { requestBytesMax } from '../requests/keys.ts';
import type { Call } from '../requests/step.ts';

const kv = services['etcdserverpb.KV'];

const flags = ['--strict-reconfig-check=false', '--bcrypt-cost=4', '--heartbeat-interval=50', '--election-timeout=500'];

/** A cluster whose members all run etcd. */
export class EtcdCluster extends CalledCluster {
  readonly #state = { revision: 1, compactedRevision: 0 };
  #drawn = 0;

  static async start(
    program: string,
    size: number,
    more = [`--max-request-bytes=${requestBytesMax}`],
  ): Promise<EtcdCluster> {
    const prepare = (number: number) =>
      MemberProcess.prepare({ kind: 'etcd', name: `m${number}`, program: [program], flags: [...flags, ...more] });
    const others = await Promise.all(Array.from({ length: size - 1 }, (_, at) => prepare(at + 1)));
    const cluster = new EtcdCluster([await prepare(0), ...others]);
    for (const member of cluster.members) member.start(cluster.members);
    await Promise.all(cluster.members.map((member) => member.ready()));
    return cluster;
  }

  send<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    fields: Partial<Request>,
    user?: string,
    member = this.etcd,
  ) {
    return this.call(member, method, method.request.create(fields), user);
  }

  async put(key: string, value: string | Buffer = 'secret', member = this.etcd): Promise<number> {
    const { header } = await this.send(kv.Put, { key: Buffer.from(key), value: Buffer.from(value) }, 'root', member);
    return header?.revision ?? 0;
  }

  /** Sends random writes through the running members, as root and as `limited`. Resolves with how many succeeded. */
  async writeAtRandom(seed: number, count: number, mayBeUnsafe = false): Promise<number> {
    const version = await this.etcdVersion();
    const isUnsafe = (step: Call, user: string) =>
      mayPutAndDelete(step) ||
      (hasGaps(version) && mayPassGap(step, user, false)) ||
      (hasGaps(version, 'failing-range') && mayHaveFailingRange(step, user));
    let succeeded = 0;
    for (const end = this.#drawn + count; this.#drawn < end;) {
      const chooser = Chooser.ofRequest(seed, this.#drawn++);
      const [step, user] = [drawWrite(chooser, this.#state), chooser.oneOf(['root', 'limited'])];
      if (!mayBeUnsafe && isUnsafe(step, user)) continue;
      const member = chooser.oneOf(this.members);
      const response = await this.call(member.isRunning ? member : this.etcd, step.method, step.request, user).catch(
        () => undefined,
      );
      if (response === undefined) continue;
      succeeded++;
      this.#state.revision = (response as { header: { revision: number } }).header.revision;
      if (step.method === kv.Compact) this.#state.compactedRevision = (step.request as { revision: number }).revision;
    }
    return succeeded;
  }
}

function mayHaveFailingRange({ method, request }: Call, user: string): boolean {
  const { success, failure } = request as TxnRequest;
  return (
    method === kv.Txn &&
    [...success, ...failure].some(
      ({ request: is }) => is?.case === 'requestRange' && (user !== 'root' || is.value.revision !== 0),
    )
  );
}
