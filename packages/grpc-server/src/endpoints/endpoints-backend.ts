/** What the HTTP endpoints need to know about a member beyond its `EtcdBackend`. */
export interface EndpointsBackend {
  /**
   * The body of `/version`: the etcd version we are compatible with, the cluster version (`not_decided` until it is
   * decided) and the storage version (`unknown` if it is not known).
   */
  version(): { readonly etcdserver: string; readonly etcdcluster: string; readonly storage: string };
  /** Reads through the store as `/health` does: key "" with limit 1, keys only. Rejects when the read fails. */
  probeRead(serializable: boolean, signal: AbortSignal): Promise<void>;
  /** What is wrong with the member's own database; undefined if no damage is known. */
  damage?(): string | undefined;
  /** The Prometheus text of `/metrics`. */
  metrics(): string | Promise<string>;
  /** Variables of `/debug/vars` by name; each is written as JSON. */
  debugVars(): Readonly<Record<string, unknown>>;
  /** Called after every `/health` request, for `etcd_server_health_success` and `etcd_server_health_failures`. */
  onHealth?(healthy: boolean): void;
  /**
   * Called after every `/livez` and `/readyz` check, for `etcd_server_healthcheck` and
   * `etcd_server_healthchecks_total`.
   */
  onCheck?(type: 'livez' | 'readyz', name: string, passed: boolean): void;
}
