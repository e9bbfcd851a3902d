import type { Logger } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';

/** What a member without a usable log works with. */
export interface Joiner {
  /** Whether the previous start has ended because the member is removed. */
  readonly wasRemoved: boolean;
  readonly name: string;
  /** `--initial-advertise-peer-urls` */
  readonly peerUrls: readonly string[];
  readonly callers: Callers;
  readonly mounts: Pick<Mounts, 'isMounted' | 'findWitness'>;
  readonly peers: JoinPeers;
  readonly logger: Logger;
  /** Called at most once, because it may ask DNS or a discovery service. */
  initialCluster(): Promise<InitialCluster>;
  /** Called with whether the others must get `founding` as this member's view. */
  onFounding(isFounding: boolean): void;
  /** Called before a log is opened or created. */
  onOpening?(bootstrap: MemberBootstrap): void;
}

/** Where another member is to be found. */
export interface PeerAddress {
  readonly id: bigint;
  readonly urls: readonly string[];
  /** Set if only its own calls say so. */
  readonly isCaller?: boolean;
}

/** The members of any cluster that keep asking for a connection, and get none. They try ten times a second. */
export interface Callers {
  list(): readonly PeerAddress[];
  /** Resolves once the peer port has been open for long enough that all of them have called. */
  arrived(): Promise<void>;
}

/** How a member without a log starts. Ignored if there is a log. */
export interface MemberBootstrap {
  /** `new`: the member founds the cluster together with the others; `existing`: it was added to a running cluster. */
  readonly state: 'new' | 'existing';
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** The founders, or the members of the running cluster, including this one. */
  readonly members: readonly ClusterMember[];
  /** The fingerprint of the data that the running cluster was restored from, if its members report one. */
  readonly fingerprint?: string | undefined;
}

/** What the flags say to a member without data. */
export interface InitialCluster {
  /** The peer URLs of each member, by its name. */
  readonly members: ReadonlyMap<string, readonly string[]>;
  /** Undefined if the flags say to join a cluster, or do not name this member. */
  readonly founding: MemberBootstrap | undefined;
}

/** A cluster as one of its members sees it. */
export interface ClusterView extends Pick<MemberBootstrap, 'clusterId' | 'members' | 'fingerprint'> {
  /** What it shows of its origin, for `decodeOrigin`. etcd and Quorate 0.4 show none. */
  readonly origin?: string | undefined;
  /** Checksums of its users and leases. etcd has none. */
  readonly digests?: string | undefined;
  /** How far it has seen the members' logs. etcd and Quorate 0.4 do not tell. */
  readonly positions?: string | undefined;
}

/** A file that a member leaves beside its directory, and that outlives it. */
export interface MarkerFile {
  readonly path: string;
  /** The id under which it last ran. Earlier releases do not write it. */
  readonly memberId?: bigint | undefined;
  /** The peer URLs of each other member, when this one last ran. */
  readonly otherUrls: readonly (readonly string[])[];
}

/** What tells an empty directory from the mount point of a disk that is missing. */
export interface Mounts {
  isMounted(directory: string): Promise<boolean>;
  /** Reads the marker file. The method has this name because a release has published it. */
  findWitness(directory: string): Promise<MarkerFile | undefined>;
  /** Leaves a marker file beside a directory that holds the member's data, if that would prove anything. */
  record(directory: string, otherUrls: MarkerFile['otherUrls'], memberId?: bigint): Promise<void>;
}

/** Why a member does not replace the one that asks: not yet, or never. The request has changed nothing. */
export interface ReplacementRefusal {
  readonly isFinal: boolean;
  readonly reason: string;
}

/** Requests to another member, by its peer URLs. They reject if it refuses or does not respond in time. */
export interface JoinPeers {
  /** `founding` if it has no data, and waits to found the cluster. */
  view(urls: readonly string[], timeoutMs: number): Promise<ClusterView | 'founding'>;
  /** Replaces each URL with the one among `known` that leads to the same socket, if there is one. */
  respell?(urls: readonly string[], known: readonly string[]): Promise<readonly string[]>;
  /** Resolves when it has applied all that a quorum has committed. */
  catchUp(urls: readonly string[], timeoutMs: number): Promise<void>;
  /** Resolves with undefined once the successor is a member. */
  replace(urls: readonly string[], lost: ClusterMember, timeoutMs: number): Promise<ReplacementRefusal | undefined>;
}
