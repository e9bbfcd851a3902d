import type { ConsoleAccess } from '@quorate/console';
import type { DiscoverySettings } from './discovery-settings.ts';
import type { EtcdUrl } from './etcd-url.ts';
import type { FeatureGates } from './feature-gates.ts';

/** The TLS flags for either client listeners or peers. Empty strings and lists mean "not given". */
export interface TransportSecurity {
  /** Certificate and key that this member uses as a server. */
  readonly certFile: string;
  readonly keyFile: string;
  /** Certificate and key that this member uses as a client; by default, those of the server. */
  readonly clientCertFile: string;
  readonly clientKeyFile: string;
  /** Require clients to present a certificate signed by the trusted CA. */
  readonly clientCertAuth: boolean;
  readonly trustedCaFile: string;
  readonly crlFile: string;
  readonly allowedCommonNames: readonly string[];
  readonly allowedHostnames: readonly string[];
  /** Create and keep a self-signed certificate if none is given. */
  readonly auto: boolean;
  readonly skipClientSanVerification: boolean;
}

/** A limit for the TLS versions to use. */
export type TlsVersion = 'TLS1.2' | 'TLS1.3';

/** How the server automatically compacts old revisions. */
export type AutoCompaction =
  | { readonly mode: 'off' }
  | { readonly mode: 'periodic'; readonly retentionMs: number }
  | { readonly mode: 'revision'; readonly retentionRevisions: number };

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'panic' | 'fatal';

/** Where log lines are written, from which level, and in which format. */
export interface LogSettings {
  readonly level: LogLevel;
  readonly format: 'json' | 'console';
  /** `stderr`, `stdout`, or paths of files. */
  readonly outputs: readonly string[];
  /** Set if the only output file is rotated. */
  readonly rotation: LogRotation | undefined;
}

export interface LogRotation {
  /** A file is rotated before it exceeds this many bytes. */
  readonly sizeBytesMax: number;
  /** Rotated files older than this are removed; 0: never. */
  readonly ageDaysMax: number;
  /** Number of rotated files to keep; 0: all. */
  readonly backupsMax: number;
  readonly localTime: boolean;
  readonly compress: boolean;
}

/** Which traces to send, and where; undefined in the configuration if tracing is off. */
export interface TracingSettings {
  readonly address: string;
  readonly serviceName: string;
  readonly instanceId: string;
  readonly samplesPerMillion: number;
}

/** Where and how the cluster is backed up; undefined in the configuration if it is not. */
export interface BackupSettings {
  readonly to: string;
  readonly keepMs: number;
  /** The most that the backups may take, in bytes; no limit if undefined. */
  readonly sizeBytesMax?: number | undefined;
  /** Time between two checks of the newest backup; 0 for none. */
  readonly verifyEveryMs: number;
  /** Empty if the backups are not encrypted. */
  readonly keyFile: string;
}

/**
 * A member's complete configuration, validated and with all defaults filled in. Durations are in milliseconds, sizes in
 * bytes. The fields have the names of etcd's flags; the README lists which part of the server uses each of them.
 */
export interface ServerConfig {
  readonly name: string;
  readonly dataDir: string;
  /** Directory of the log: `--wal-dir`, or `member/wal` in the data directory. */
  readonly walDir: string;
  /** `--wal-dir` as given; empty if the log is in the data directory. */
  readonly dedicatedWalDir: string;

  readonly listenPeerUrls: readonly EtcdUrl[];
  readonly listenClientUrls: readonly EtcdUrl[];
  /** If not empty, HTTP and the gateway are served here, and the client URLs serve only gRPC. */
  readonly listenClientHttpUrls: readonly EtcdUrl[];
  readonly listenMetricsUrls: readonly EtcdUrl[];
  readonly initialAdvertisePeerUrls: readonly EtcdUrl[];
  readonly advertiseClientUrls: readonly EtcdUrl[];
  /** Allow several processes to listen on the same ports. */
  readonly socketReusePort: boolean;

  /**
   * The founders of the cluster: member names and their peer URLs, sorted by name. Empty if the founders are to be
   * discovered. Ignored once the member has a data directory.
   */
  readonly initialCluster: ReadonlyMap<string, readonly EtcdUrl[]>;
  readonly initialClusterState: 'new' | 'existing';
  readonly initialClusterToken: string;
  readonly discovery: DiscoverySettings | undefined;
  readonly forceNewCluster: boolean;
  readonly autoRepair?: boolean;
  readonly autoReplace?: boolean;
  readonly trustMounts?: boolean;
  readonly lostMemberIds?: readonly bigint[];
  /** `--update-peer-urls` */
  readonly updatePeerUrls?: boolean;
  /** If missing, only a version that an older etcd has left is held. */
  readonly holdClusterVersion?: boolean;
  readonly strictReconfigCheck: boolean;
  readonly learnersMax: number;

  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
  /** Election timeout in heartbeats, rounded down; raft counts time in these. */
  readonly electionTicks: number;
  readonly initialElectionTickAdvance: boolean;
  readonly preVote: boolean;
  readonly leaderPriority?: number;
  readonly snapshotCount: number;
  readonly snapshotCatchupEntries: number;
  readonly snapshotFilesMax: number;
  readonly walFilesMax: number;
  readonly raftReadTimeoutMs: number;
  readonly raftWriteTimeoutMs: number;

  /** Memory that the member may use, in bytes; undefined for what the machine or the container has. */
  readonly memoryLimitBytes?: number | undefined;
  /** Size limit of the database in bytes; undefined for no limit. */
  readonly quotaBackendBytes: number | undefined;
  /** Limits for the keys with a prefix, with their history. */
  readonly prefixQuotas?: readonly { readonly prefix: Uint8Array; readonly limitBytes: number }[];
  readonly backendBatchIntervalMs: number;
  readonly backendBatchLimit: number;
  /** Defragment the database at startup if that frees at least this much; 0: never. */
  readonly bootstrapDefragThresholdMegabytes: number;
  /** Defragment if less than this fraction of the file is in use; 0: never. */
  readonly autoDefragRatio: number;
  readonly unsafeNoFsync: boolean;

  readonly txnOpsMax: number;
  readonly requestBytesMax: number;
  readonly concurrentStreamsMax: number;
  readonly grpcKeepaliveMinTimeMs: number;
  readonly grpcKeepaliveIntervalMs: number;
  readonly grpcKeepaliveTimeoutMs: number;
  readonly enableGrpcGateway: boolean;
  /** Whether the web console is served, and who may make changes in it. */
  readonly console: ConsoleAccess | 'off';
  /** Origins of web pages that may send requests; `*` allows all. If undefined, only the server's own pages may. */
  readonly corsOrigins: ReadonlySet<string> | undefined;
  /**
   * Host names allowed in plain HTTP requests; `*` allows all. If undefined, all are allowed except those of DNS
   * rebinding attacks.
   */
  readonly hostWhitelist: ReadonlySet<string> | undefined;

  readonly autoCompaction: AutoCompaction;
  readonly compactionBatchLimit: number;
  readonly compactionSleepIntervalMs: number;
  readonly corruptCheckTimeMs: number;
  readonly compactHashCheckTimeMs: number;
  /** 0: a downgrade never ends automatically. */
  readonly downgradeCheckTimeMs: number;
  readonly watchProgressNotifyIntervalMs: number;
  readonly warningApplyDurationMs: number;
  readonly warningUnaryRequestDurationMs: number;
  readonly featureGates: FeatureGates;

  readonly clientTls: TransportSecurity;
  readonly peerTls: TransportSecurity;
  readonly selfSignedCertValidityYears: number;
  /** Go's names of the cipher suites, as given; empty for the defaults. */
  readonly cipherSuites: readonly string[];
  readonly tlsMinVersion: TlsVersion;
  readonly tlsMaxVersion: TlsVersion;

  /** `simple`, or `jwt,…` with its options. */
  readonly authToken: string;
  readonly authTokenTtlSeconds: number;
  readonly bcryptCost: number;

  readonly enablePprof: boolean;
  readonly metrics: 'basic' | 'extensive';
  /** `--metrics-names`: metrics may name users and key prefixes. */
  readonly metricsNames?: boolean;
  readonly log: LogSettings;
  /** `--audit-log`; its size is always limited. */
  readonly auditLog: { readonly path: string; readonly rotation: LogRotation } | undefined;
  readonly tracing: TracingSettings | undefined;
  readonly backup?: BackupSettings | undefined;
}
