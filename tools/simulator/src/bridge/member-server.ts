import { etcdServices, GrpcServer } from '@quorate/grpc-server';
import { CallIdentity, createEtcdBackend, Pipeline } from '@quorate/server/parts';
import type { Life } from '../cluster/member-life.ts';

/** Short enough for progress notifications to happen during a run, in milliseconds. */
const watchProgressIntervalMs = 2_000;

/** A machine's URL contains its first id. */
const newMemberId = ([url]: readonly string[]) => BigInt(/\d+/.exec(url ?? '')?.[0] ?? 0);

/** The real services of a member, created on first use. Undefined while the member does not serve clients. */
export function serverOf(life: Life): Life['server'] {
  const { member, defragmenter, clock, ports } = life;
  if (!life.isServing || !member || !defragmenter || !ports) return undefined;
  if (life.server) return life.server;
  const pipeline = new Pipeline(member, new CallIdentity(member, true, ports.logger));
  const backend = createEtcdBackend(pipeline, { ...ports, clock, defragmenter, newMemberId });
  const services = etcdServices(backend, { ...ports, clock, watchProgressIntervalMs });
  const onError = (error: unknown) => ports.violations.addError('the server finishes every call', error);
  life.server = { backend, grpc: new GrpcServer({ ...services, clock, onError }) };
  return life.server;
}
