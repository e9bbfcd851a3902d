import { adviceOf } from '@quorate/diagnosis/conditions';
import { Periodic } from '@quorate/ports';
import { ClusterVersionSetRequest, DowngradeInfoSetRequest } from '@quorate/protocol';
import {
  clusterVersionMin,
  compareVersions,
  etcdApiVersion,
  etcdVersion,
  formatMinorVersion,
  parseVersion,
} from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { ClusterStore } from '../../state/cluster/cluster-store.ts';
import type { Membership } from '../../state/cluster/membership.ts';
import type { Applied } from '../../state/entry/applied-results.ts';
import type { LoggedRequests, RequestKind } from '../../state/entry/request-envelope.ts';
import type { MemberOptions } from '../member-options.ts';
import type { UrlsOf } from '../peers/peer-directory.ts';
import type { Propose } from '../write-path/write-path.ts';
import { decideClusterVersion, isDowngraded, loweredVersion } from './version-rules.ts';

/** How often the leader checks the versions of the members. */
const intervalMs = 4000;

/** etcd's `--downgrade-check-time`. */
const downgradeCheckMsDefault = 5000;

/** From this cluster version on, the database records its own version. */
const versionedStorage = { major: 3, minor: 6, patch: 0 };

/** The oldest etcd that can take over our files. A cluster that starts under the hold gets this version. */
const heldVersionMin = '3.5.0';

/** The cluster version of a cluster in which all members are as new as this one. */
const newestVersion = `${etcdApiVersion}.0`;

export interface ClusterVersionOptions
  extends Pick<MemberOptions, 'clock' | 'logger' | 'remote' | 'downgradeCheckMs' | 'holdsClusterVersion'> {
  readonly memberId: bigint;
  readonly membership: Membership;
  readonly clusterStore: ClusterStore;
  readonly urlsOf: UrlsOf;
  /** Whether this member leads and has applied the entries of earlier terms, which may set the cluster version. */
  readonly isLeader: () => boolean;
  readonly propose: Propose;
  /** For the leader's own decisions, which may be out of date under the next leader. */
  readonly proposeAsLeader: <K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
  ) => Promise<unknown>;
  /** Makes the log start after everything applied so far; resolves with false if that failed. */
  readonly forceSnapshot: () => Promise<boolean>;
  /** Recording the database's version failed, so the member cannot continue. */
  readonly onFailure: (error: unknown) => void;
}

/** Tracks the cluster version, which the leader decides, and adapts this member to it. */
export class ClusterVersion {
  readonly #options: ClusterVersionOptions;
  readonly #periodic: Periodic;
  readonly #decided = Promise.withResolvers<void>();
  #isLoweringStorage = false;
  #isDeciding = false;
  /** Whether the cluster is known to have been at the newest version. Calling off a downgrade then raises it again. */
  #hasRisen = false;

  constructor(options: ClusterVersionOptions) {
    this.#options = options;
    this.#periodic = new Periodic(options.clock);
  }

  start(): void {
    const { downgradeCheckMs = downgradeCheckMsDefault, onFailure } = this.#options;
    const look = async () => {
      this.#keepStorageVersion();
      this.check();
    };
    this.#periodic.every(intervalMs, look, onFailure);
    if (downgradeCheckMs > 0) this.#periodic.every(downgradeCheckMs, () => this.#endDowngrade(), this.#notDecided);
    this.#noteVersion();
  }

  stop(): void {
    this.#periodic.stop();
  }

  /** Whether this member keeps the cluster version from rising. Without a setting, it keeps that of an older etcd. */
  get isHolding(): boolean {
    const stored = this.#storedVersion;
    // A new cluster has no version, or the lowest one until all its members have responded.
    const isFromEtcd = stored !== undefined && stored !== clusterVersionMin && !this.#hasRisen;
    return this.#options.holdsClusterVersion ?? (isFromEtcd && isOlder(stored, newestVersion));
  }

  get #storedVersion(): string | undefined {
    const { clusterVersion, storageVersion } = this.#options.clusterStore;
    return clusterVersion ?? storageVersion;
  }

  /**
   * The version that this member tells the leader it runs. Every leader, etcd too, keeps the cluster at the version of
   * its oldest member, so one member holds the cluster version by offering no more than that.
   */
  get offeredVersion(): string {
    if (!this.isHolding) return etcdVersion;
    const stored = this.#storedVersion;
    return stored === undefined || isOlder(stored, heldVersionMin) ? heldVersionMin : stored;
  }

  /** If this member leads, checks at once whether the cluster version must be set or raised. */
  check(): void {
    if (this.#isDeciding || !this.#leads) return;
    this.#isDeciding = true;
    void this.#decide()
      .catch(this.#notDecided)
      .finally(() => {
        this.#isDeciding = false;
      });
  }

  /** Resolves when the cluster has a version. */
  decided(): Promise<void> {
    return this.#options.clusterStore.clusterVersion === undefined ? this.#decided.promise : Promise.resolve();
  }

  /** Starts a downgrade to an older version (`3.6.0`), or cancels it. */
  setDowngrade(enabled: boolean, targetVersion: string, call?: { readonly cancelled: boolean }): Promise<Applied> {
    const request = DowngradeInfoSetRequest.create({ enabled, ver: targetVersion });
    return this.#options.propose('downgradeInfoSet', request, DowngradeInfoSetRequest.encode(request), undefined, call);
  }

  /** Called when a cluster version was applied. */
  applied(version: string): void {
    this.#options.logger.info('updated cluster version', { 'cluster-version': version });
    this.#decided.resolve();
    this.#keepStorageVersion();
    this.#noteVersion();
  }

  /** Called when a leader's snapshot was installed, which may have brought the cluster version. */
  restored(): void {
    if (this.#options.clusterStore.clusterVersion !== undefined) this.#decided.resolve();
    this.#noteVersion();
  }

  /** Keeps the cluster version at what the oldest member supports. */
  async #decide(): Promise<void> {
    const { clusterStore, logger, proposeAsLeader } = this.#options;
    const versions = await this.#memberVersions();
    const { clusterVersion, downgrade } = clusterStore;
    const ver = downgrade.enabled
      ? loweredVersion(clusterVersion, downgrade.targetVersion)
      : decideClusterVersion(clusterVersion, versions);
    if (!this.#leads || ver === undefined) return;
    logger.info('setting up initial or new cluster version', { 'cluster-version': ver });
    const request = ClusterVersionSetRequest.create({ ver });
    await proposeAsLeader('clusterVersionSet', request, ClusterVersionSetRequest.encode(request));
  }

  async #endDowngrade(): Promise<void> {
    const { clusterStore, logger, proposeAsLeader } = this.#options;
    if (!clusterStore.downgrade.enabled || !this.#leads) return;
    const versions = await this.#memberVersions();
    const { enabled, targetVersion } = clusterStore.downgrade;
    if (!this.#leads || !enabled || !isDowngraded(clusterStore.clusterVersion, targetVersion, versions)) return;
    const request = DowngradeInfoSetRequest.create({ enabled: false });
    await proposeAsLeader('downgradeInfoSet', request, DowngradeInfoSetRequest.encode(request));
    logger.info('the cluster has been downgraded', { 'cluster-version': targetVersion });
  }

  get #leads(): boolean {
    return !this.#periodic.isStopped && this.#options.isLeader();
  }

  /** Undefined for a member that does not respond. */
  #memberVersions(): Promise<readonly (string | undefined)[]> {
    const { memberId, membership, remote, urlsOf } = this.#options;
    const ask = (member: ClusterMember) => remote.serverVersion(urlsOf(member)).catch(() => undefined);
    return Promise.all(membership.list().map((member) => (member.id === memberId ? this.offeredVersion : ask(member))));
  }

  /** The next check follows soon. If the leader cannot commit, that is reported elsewhere. */
  readonly #notDecided = (error: unknown) =>
    this.#options.logger.debug('cluster version not decided', { error: String(error) });

  #noteVersion(): void {
    const { clusterStore, logger } = this.#options;
    const { clusterVersion, downgrade } = clusterStore;
    const current = parseVersion(clusterVersion ?? '');
    if (!current) return;
    // A downgrade goes down by one minor version.
    const target = parseVersion(downgrade.enabled ? downgrade.targetVersion : '');
    const highest = formatMinorVersion(target ? { ...target, minor: target.minor + 1 } : current);
    this.#hasRisen ||= highest === etcdApiVersion;
    if (!this.isHolding) return;
    const fields = { 'cluster-version': formatMinorVersion(current) };
    if (clusterVersion === newestVersion) {
      logger.warn('the held cluster version is the newest one, so an older etcd cannot start on this data', fields);
    } else {
      logger.info('holding the cluster version', { ...fields, 'what-to-do': adviceOf('hint/give-up-way-back') });
    }
  }

  /** Makes the version recorded in the database follow the cluster version. */
  #keepStorageVersion(): void {
    const { clusterStore, logger } = this.#options;
    const { clusterVersion, storageVersion } = clusterStore;
    const wanted = clusterVersion !== undefined && this.#isAtLeast(clusterVersion) ? clusterVersion : undefined;
    if (wanted === storageVersion) return;
    if (storageVersion !== undefined && isOlder(wanted, storageVersion)) {
      this.#lowerStorageVersion().catch(this.#options.onFailure);
      return;
    }
    clusterStore.setStorageVersion(wanted);
    logger.info('updated storage version', { 'new-storage-version': wanted });
  }

  /**
   * Prepares the files for a server of the older version. That server reads the log after the last snapshot and refuses
   * a log that raises the cluster version, so a snapshot must come first.
   */
  async #lowerStorageVersion(): Promise<void> {
    const { clusterStore, logger, forceSnapshot } = this.#options;
    if (this.#isLoweringStorage) return;
    this.#isLoweringStorage = true;
    const { clusterVersion } = clusterStore;
    logger.info('Cluster version downgrade detected, forcing snapshot', {
      'prev-cluster-version': clusterStore.storageVersion,
      'new-cluster-version': clusterVersion,
    });
    // The latest decision counts as applied only when this turn is over.
    await Promise.resolve();
    const isReady = await forceSnapshot();
    this.#isLoweringStorage = false;
    // The downgrade may have been cancelled in the meantime.
    if (
      !isReady ||
      this.#periodic.isStopped ||
      clusterVersion === undefined ||
      clusterStore.clusterVersion !== clusterVersion
    )
      return;
    const storageVersion = this.#isAtLeast(clusterVersion) ? clusterVersion : undefined;
    this.#isLoweringStorage = true;
    await clusterStore.lowerStorageVersion(storageVersion);
    this.#isLoweringStorage = false;
    logger.info('updated storage version', { 'new-storage-version': storageVersion ?? '' });
    if (!clusterStore.downgrade.enabled) return;
    logger.info('The server is ready to downgrade', {
      'target-version': clusterStore.downgrade.targetVersion,
      'server-version': etcdVersion,
    });
  }

  #isAtLeast(version: string): boolean {
    const parsed = parseVersion(version);
    return parsed !== undefined && compareVersions(parsed, versionedStorage) >= 0;
  }
}

/** Whether a version is older than another; a missing version is older than any other. */
function isOlder(version: string | undefined, than: string): boolean {
  const [a, b] = [parseVersion(version ?? ''), parseVersion(than)];
  return a === undefined || (b !== undefined && compareVersions(a, b) < 0);
}
