import { GrpcServer, toEtcdError } from '@quorate/grpc-server';
import { ClientVersions, etcdGate } from '@quorate/grpc-server/etcd';
import { Sharing } from '@quorate/scheduler';
import { ClusterView, keySpace, ProxyMethods } from '@quorate/server/parts';
import type { ClientProcess } from '../bridge/client-network.ts';
import type { WorkloadParts } from '../bridge/workload.ts';
import { SimulatedUpstream } from './simulated-upstream.ts';

/** The flags that all proxies of a run have. */
export interface ProxyFlags {
  readonly namespace: string;
  readonly leasingPrefix: string;
  readonly ordersReads: boolean;
}

/** How often a proxy learns of new members, in milliseconds. */
const syncMs = 1_000;

interface ProxyLife {
  readonly process: ClientProcess;
  readonly members: SimulatedUpstream;
  readonly methods: ProxyMethods;
  readonly sharing: Sharing;
  readonly callers: Set<(error: Error) => void>;
}

/** The real gRPC proxy in a process that can be paused and killed. */
export class SimulatedProxy {
  readonly name: string;
  readonly #parts: WorkloadParts;
  readonly #flags: ProxyFlags;
  #life: ProxyLife;
  /** How often it has been started. */
  starts = 0;

  constructor(parts: WorkloadParts, name: string, flags: ProxyFlags) {
    this.name = name;
    this.#parts = parts;
    this.#flags = flags;
    this.#life = this.#start();
  }

  get isPaused(): boolean {
    return !this.#life.process.clock.isRunning;
  }

  /** Everything that it still holds, by name. */
  get held(): Readonly<Record<string, number>> {
    const { methods, members, sharing } = this.#life;
    const { hub, cache, keepAlives } = methods;
    return {
      watches: hub.size,
      'paused watches': hub.heldWatches,
      'watch streams': hub.streams.size,
      'streams of renewals': keepAlives.size,
      'other streams': members.openStreams - keepAlives.size,
      'bytes of events': hub.eventMemory.bytes,
      'cached answers': cache.size,
      'bytes of clients': sharing.clients.bytes,
    };
  }

  pause(ms: number): void {
    const { clock, trace } = this.#parts.cluster;
    const { process } = this.#life;
    if (this.isPaused) return;
    trace.tell(this.name, () => `is paused for ${ms} ms`);
    process.clock.pause();
    clock.setTimer(ms, () => process.clock.resume(process.random.oneIn(2)));
  }

  restart(): void {
    const { process, callers } = this.#life;
    this.#parts.cluster.trace.tell(this.name, () => 'is killed and starts again');
    process.clock.kill();
    this.#parts.network.disconnect(process);
    for (const caller of [...callers]) caller(new Error('the proxy died'));
    this.#life = this.#start();
  }

  /** Gives up its leased keys, as when it stops. */
  async stopLeasing(): Promise<void> {
    await this.#life.methods.leasing?.stop();
  }

  close(): void {
    const { process } = this.#life;
    process.clock.kill();
    this.#parts.network.disconnect(process);
  }

  #start(): ProxyLife {
    const { network, cluster } = this.#parts;
    const process = network.process(`${this.name}.${++this.starts}`);
    const { clock } = process;
    const members = new SimulatedUpstream(network, process, 2 ** 20, process.random.oneIn(4) ? 3 : undefined);
    const lateOdds = process.random.oneIn(3) ? 1_000 : 15;
    members.upstream.isLate = () => !network.isHealed && process.random.oneIn(lateOdds);
    const sync = () => {
      members.connectTo(cluster.members.filter(({ isGone }) => !isGone).map(({ name }) => name));
      clock.setTimer(syncMs, sync);
    };
    sync();
    const view = new ClusterView();
    const sharing = new Sharing({ clock, processBytes: cluster.settings.memoryBytes });
    const { namespace, ...flags } = this.#flags;
    const space = namespace === '' ? undefined : keySpace(namespace);
    const methods = new ProxyMethods({
      ...flags,
      upstream: members.upstream,
      clock,
      view,
      space,
      sharing,
      members: undefined,
    });
    const grpc = new GrpcServer({
      methods: methods.all(),
      gates: [etcdGate(view, new ClientVersions())],
      mapError: toEtcdError,
      sharing,
      clock,
      onError: (error) => cluster.violations.addError('the proxy finishes every call', error),
    });
    const callers = new Set<(error: Error) => void>();
    network.listeners.set(this.name, { clock, grpc, callers });
    return { process, members, methods, sharing, callers };
  }
}
