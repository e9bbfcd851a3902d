import { systemClock } from '@quorate/http2';
import { Sharing } from '@quorate/scheduler';
import type { AnyMethod } from '../rpc/method.ts';
import type { CallGate } from '../rpc/server-options.ts';
import type { RpcError } from '../status/rpc-error.ts';
import { authMethods } from './auth/auth-methods.ts';
import type { EtcdBackend } from './backend.ts';
import { ClientVersions } from './client-versions.ts';
import { clusterMethods } from './cluster/cluster-methods.ts';
import { electionMethods } from './concurrency/election-methods.ts';
import { lockMethods } from './concurrency/lock-methods.ts';
import { toEtcdError } from './etcd-errors.ts';
import { etcdGate } from './gates.ts';
import { kvMethods } from './kv/kv-methods.ts';
import { leaseMethods } from './lease/lease-methods.ts';
import { maintenanceMethods } from './maintenance/maintenance-methods.ts';
import { defaultServiceOptions, type EtcdServiceOptions } from './service-options.ts';
import { WatchMeasures } from './watch/watch-measures.ts';
import { watchMethods } from './watch/watch-methods.ts';

/** What a `GrpcServer` needs to serve as etcd. Pass it as part of the server's options. */
export interface EtcdServices {
  readonly methods: AnyMethod[];
  readonly gates: CallGate[];
  readonly mapError: (error: unknown) => RpcError;
  readonly clientVersions: ClientVersions;
  readonly watchMeasures: WatchMeasures;
  readonly sharing: Sharing;
}

/** Creates all of etcd's services on top of a backend. */
export function etcdServices(backend: EtcdBackend, options: Partial<EtcdServiceOptions> = {}): EtcdServices {
  const limits = { ...defaultServiceOptions, ...options };
  const sharing = options.sharing ?? new Sharing({ clock: options.clock ?? systemClock });
  const clientVersions = new ClientVersions();
  const watchMeasures = new WatchMeasures();
  return {
    methods: [
      ...kvMethods(backend, limits, sharing),
      ...watchMethods(backend, { ...limits, sharing }, watchMeasures),
      ...leaseMethods(backend, sharing),
      ...clusterMethods(backend),
      ...maintenanceMethods(backend),
      ...authMethods(backend),
      ...lockMethods(backend),
      ...electionMethods(backend),
    ],
    gates: [etcdGate(backend.member, clientVersions)],
    mapError: toEtcdError,
    clientVersions,
    watchMeasures,
    sharing,
  };
}
