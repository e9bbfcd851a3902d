import type { Backend } from '@quorate/mvcc-store';
import { compareVersions, etcdVersion, formatMinorVersion, hexId, parseVersion } from '@quorate/protocol/conventions';
import type { MemberList } from '@quorate/snapshot/cluster';
import { type ClusterMember, decodeMember, encodeMember } from '@quorate/snapshot/cluster';
import { FatalMemberError } from '../member-error.ts';
import type { Membership } from './membership.ts';

export const clusterVersionKey = new TextEncoder().encode('clusterVersion');
const downgradeKey = new TextEncoder().encode('downgrade');
export const storageVersionKey = new TextEncoder().encode('storageVersion');
const removedValue = new TextEncoder().encode('removed');

/** The state of a downgrade to an older version. */
export interface DowngradeState {
  readonly enabled: boolean;
  /** `3.6.0`; empty if no downgrade is in progress. */
  readonly targetVersion: string;
}

export const noDowngrade: DowngradeState = { enabled: false, targetVersion: '' };

function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function textOf(bytes: Uint8Array | undefined): string | undefined {
  return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
}

/**
 * Stores in the database what all members know about their cluster: its members, its version, and a downgrade in
 * progress.
 */
export class ClusterStore {
  #backend: Backend;
  #clusterVersion: string | undefined;
  #storageVersion: string | undefined;
  #downgrade: DowngradeState = noDowngrade;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** `3.7.0`; undefined until the leader has decided it. */
  get clusterVersion(): string | undefined {
    return this.#clusterVersion;
  }

  /** Whether the cluster may have members older than a minor version, such as `3.6`. */
  isBefore(minor: string): boolean {
    const [own, other] = [parseVersion(this.#clusterVersion ?? ''), parseVersion(`${minor}.0`)];
    return !own || !other || compareVersions(own, other) < 0;
  }

  get downgrade(): DowngradeState {
    return this.#downgrade;
  }

  /** `3.7.0`; undefined in a database written by older servers. */
  get storageVersion(): string | undefined {
    return this.#storageVersion;
  }

  /**
   * Switches to a database and loads everything from it.
   *
   * @throws FatalMemberError if the cluster is at a newer version than this server. Nothing has changed then.
   */
  restore(backend: Backend, membership: Membership): void {
    const clusterVersion = textOf(backend.get('cluster', clusterVersionKey));
    refuseNewerCluster(clusterVersion);
    this.#backend = backend;
    const members: ClusterMember[] = [];
    backend.bucket('members').forEach((_key, value) => {
      if (value) members.push(decodeMember(new TextDecoder().decode(value)));
    });
    const removed: bigint[] = [];
    backend.bucket('members_removed').forEach((key) => {
      removed.push(BigInt(`0x${new TextDecoder().decode(key)}`));
    });
    membership.restore(members, removed);
    this.#clusterVersion = clusterVersion;
    this.#downgrade = decodeDowngrade(textOf(backend.get('cluster', downgradeKey)));
    this.#storageVersion = textOf(backend.get('meta', storageVersionKey));
  }

  saveMember(member: ClusterMember): void {
    this.#backend.put('members', bytesOf(hexId(member.id)), bytesOf(encodeMember(member)));
  }

  /** Removes a member and remembers its id. */
  removeMember(id: bigint): void {
    this.#backend.delete('members', bytesOf(hexId(id)));
    this.#backend.put('members_removed', bytesOf(hexId(id)), removedValue);
  }

  /** Stores another list in place of the one that `membership` still has. */
  replaceMembers(membership: Membership, { members, removedIds }: MemberList): void {
    for (const { id } of membership.list()) this.#backend.delete('members', bytesOf(hexId(id)));
    for (const id of membership.removedIds()) this.#backend.delete('members_removed', bytesOf(hexId(id)));
    for (const id of removedIds) this.removeMember(id);
    for (const member of members) this.saveMember(member);
  }

  /** @throws FatalMemberError if the version is newer than this server's */
  setClusterVersion(version: string): void {
    refuseNewerCluster(version);
    this.#clusterVersion = version;
    this.#backend.put('cluster', clusterVersionKey, bytesOf(version));
  }

  setDowngrade(state: DowngradeState): void {
    this.#downgrade = state;
    const document = { 'target-version': state.targetVersion, enabled: state.enabled };
    this.#backend.put('cluster', downgradeKey, bytesOf(JSON.stringify(document)));
  }

  /** Undefined removes the version from the database: servers before 3.6 do not write one. */
  setStorageVersion(version: string | undefined): void {
    this.#putStorageVersion(version);
    this.#storageVersion = version;
  }

  /**
   * Reports the version only once it is on disk, because an operator may then replace the member with an older etcd.
   */
  async lowerStorageVersion(version: string | undefined): Promise<void> {
    const backend = this.#backend;
    this.#putStorageVersion(version);
    await backend.forceCommit();
    if (backend === this.#backend) this.#storageVersion = version;
  }

  #putStorageVersion(version: string | undefined): void {
    if (version === undefined) this.#backend.delete('meta', storageVersionKey);
    else this.#backend.put('meta', storageVersionKey, bytesOf(version));
  }
}

/** A cluster at a newer version may write data that this server misreads. */
function refuseNewerCluster(clusterVersion: string | undefined): void {
  const [cluster, server] = [parseVersion(clusterVersion ?? ''), parseVersion(etcdVersion)];
  if (!cluster || !server || compareVersions(cluster, server) <= 0) return;
  throw new FatalMemberError(
    'invalid downgrade; server version is lower than determined cluster version: ' +
      `the cluster is at ${clusterVersion}, this server works as ${etcdVersion}. Run this member with a newer release, or have the others ` +
      `downgrade the cluster first (\`etcdctl downgrade enable ${formatMinorVersion(server)}\`)`,
  );
}

function decodeDowngrade(text: string | undefined): DowngradeState {
  if (!text) return noDowngrade;
  const document = JSON.parse(text) as { 'target-version'?: string; enabled?: boolean };
  return { enabled: document.enabled ?? false, targetVersion: document['target-version'] ?? '' };
}
