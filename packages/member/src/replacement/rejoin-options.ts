import type { Clock, Disk, Logger } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot';
import type { MemberBootstrap } from '../member-options.ts';

/** A cluster as one of its members sees it. */
export type ClusterView = Pick<MemberBootstrap, 'clusterId' | 'members' | 'fingerprint'>;

/** Why a member does not replace the one that asks: not yet, or never. The request has changed nothing. */
export interface ReplacementRefusal {
  readonly isFinal: boolean;
  readonly reason: string;
}

/** Requests of a member without data to another one, by its peer URLs. They reject if that one cannot tell. */
export interface RejoinPeers {
  /** `founding` if it has no data either, and waits to found the cluster. */
  view(urls: readonly string[]): Promise<ClusterView | 'founding'>;
  /** Its view after a quorum has confirmed that it is up to date. */
  confirmedView(urls: readonly string[]): Promise<ClusterView>;
  /** Resolves with undefined once the successor is a member. */
  replace(urls: readonly string[], lost: ClusterMember): Promise<ReplacementRefusal | undefined>;
}

/** What the flags say to a member without data. */
export interface InitialSettings {
  readonly ownUrls: readonly string[];
  /** The peer URLs of each other member. */
  readonly otherUrls: readonly (readonly string[])[];
  /** Undefined if the flags say to join a cluster. */
  readonly founding: MemberBootstrap | undefined;
}

/** A file that a member leaves beside its directory, and that outlives it. */
export interface Witness {
  readonly path: string;
  /** The peer URLs of each other member, when this one last ran. */
  readonly otherUrls: readonly (readonly string[])[];
}

export interface RejoinOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly logger: Logger;
  readonly dataDirectory: string;
  /** `--wal-dir`, if the log is stored elsewhere. */
  readonly walDirectory?: string | undefined;
  readonly peers: RejoinPeers;
  /** Called only if the member has no usable log. */
  readonly initialSettings: () => Promise<InitialSettings>;
  /** Whether there is evidence that an empty or missing directory is on the disk that is meant for it. */
  readonly isMounted: (directory: string) => Promise<boolean>;
  /** Undefined if nothing outside its directories says that the member has run on this machine. */
  readonly findWitness?: () => Promise<Witness | undefined>;
  /** Called with whether the others must get `founding` as this member's view. */
  readonly onFounding: (isFounding: boolean) => void;
}
