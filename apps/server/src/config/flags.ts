import { parseGatePairs } from './feature-gates.ts';
import { type FlagDefinition, type FlagKind, flag, parseMemberIds } from './flag-kind.ts';

/**
 * The least memory that a member works with, in bytes. An almost empty one takes up to 150 MiB while it stores large
 * values, and it refuses writes before its memory is full.
 */
export const memoryBytesMin = 200 * 1024 ** 2;

const member = {
  name: flag.string('default', 'Name of this member, as used in --initial-cluster.'),
  'data-dir': flag.string('', 'Data directory; NAME.etcd if empty.'),
  'wal-dir': flag.string('', 'Separate directory for the write-ahead log, for instance on a dedicated disk.'),
  'snapshot-count': flag.unsigned(10_000, 'Maximum number of applied entries between two snapshots.'),
  'heartbeat-interval': flag.unsigned(100, 'Milliseconds between heartbeats of the leader.'),
  'election-timeout': flag.unsigned(1_000, 'Milliseconds without a heartbeat after which a member starts an election.'),
  'initial-election-tick-advance': flag.boolean(true, 'Start with most of the first election timeout already elapsed.'),
  'listen-peer-urls': flag.urls('http://localhost:2380', 'URLs to listen on for peer traffic.'),
  'listen-client-urls': flag.urls('http://localhost:2379', 'URLs to listen on for client traffic.'),
  'listen-client-http-urls': flag.urls('', 'URLs to listen on for HTTP clients; the client URLs then serve gRPC only.'),
  'max-snapshots': flag.unsigned(5, 'Snapshot files to keep; 0 keeps all. Deprecated.'),
  'max-wals': flag.unsigned(
    5,
    'Log files to keep; 0 keeps all. Absent members catch up from them. If space allows, a database over 5 GiB keeps one per GiB meanwhile.',
  ),
  'memory-mlock': flag.boolean(
    false,
    'Has no effect: Node.js cannot lock memory. Use MemorySwapMax=0 in the systemd unit.',
  ),
  'memory-limit': flag.size(
    memoryBytesMin,
    `Memory that this member may use, such as 2GiB, and at least ${memoryBytesMin / 1024 ** 2}MiB; by default, as much as the machine or the container has. Not in etcd.`,
  ),
  'quota-backend-bytes': flag.signedBytes(
    0,
    'Size limit of the database, in bytes or like 8GiB; 0 means 2 GiB, a negative number no limit.',
  ),
  'quota-prefix': flag.list(
    '',
    'Size limit of the keys with a prefix and their history, such as /registry/events/=500MiB; may be repeated. Not in etcd.',
  ),
  'backend-bbolt-freelist-type': flag.string('map', 'Has no effect: the files are valid for both map and array.'),
  'backend-batch-interval': flag.duration('0s', 'Maximum time between database commits; 0 means 500ms.'),
  'backend-batch-limit': flag.signed(0, 'Maximum number of operations between database commits; 0 means 10000.'),
  'max-txn-ops': flag.unsigned(128, 'Maximum number of operations in a transaction.'),
  'max-request-bytes': flag.bytes(1_572_864, 'Maximum size of a request, in bytes or like 4MiB.'),
  'max-concurrent-streams': flag.uint32(
    0xffff_ffff,
    'Maximum number of open streams on a client connection; 0 and values above 20000 mean 20000.',
  ),
  'grpc-keepalive-min-time': flag.duration('5s', 'Disconnect clients that ping more often than this.'),
  'grpc-keepalive-interval': flag.duration('2h', 'Idle time after which the server pings a client; 0 disables pings.'),
  'grpc-keepalive-timeout': flag.duration('20s', 'Time a client has to respond to a ping; 0 disables pings.'),
  'socket-reuse-port': flag.boolean(false, 'Let several processes listen on the same port.'),
  'socket-reuse-address': flag.boolean(false, 'Always on: a server may bind an address that is still in TIME_WAIT.'),
  'enable-grpc-gateway': flag.boolean(true, 'Serve the JSON gateway under /v3.'),
  console: flag.choice(
    ['auto', 'read-write', 'read-only', 'off'],
    'auto',
    'Web console under /console: read-write, read-only or off; auto allows changes only from browsers on this machine. Not in etcd.',
  ),
  'raft-read-timeout': flag.duration('5s', 'Time without data after which a peer connection is closed. At least 5s.'),
  'raft-write-timeout': flag.duration('5s', 'Timeout for writes to a peer. At least 5s, and extended for a slow link.'),
  'feature-gates': flag.checked('', 'Features to enable or disable: A=true,B=false.', parseGatePairs),
};

const clustering = {
  'initial-advertise-peer-urls': flag.urls('http://localhost:2380', 'Peer URLs to advertise to the other members.'),
  'initial-cluster': flag.string('default=http://localhost:2380', 'Initial members of the cluster: name=url,…'),
  'initial-cluster-state': flag.choice(['new', 'existing'], 'new', 'Create a cluster (new) or join one (existing).'),
  'initial-cluster-token': flag.string(
    'etcd-cluster',
    'Distinguishes clusters that are created with the same members.',
  ),
  'advertise-client-urls': flag.urls('http://localhost:2379', 'Client URLs to advertise.'),
  'strict-reconfig-check': flag.boolean(true, 'Reject membership changes that would lose the quorum.'),
  'auto-repair': flag.boolean(true, "Replace a damaged database with another member's. Not in etcd."),
  'auto-replace': flag.boolean(
    false,
    'Let a member that has lost its data, or whose data differs from the majority, rejoin on its own. Not in etcd.',
  ),
  'trust-mounts': flag.boolean(
    false,
    'Tell --auto-replace that a mount at the data directory or its parent is always the right disk. Not in etcd.',
  ),
  'lost-members': flag.checked(
    '',
    'Ids of members whose data is lost for good. A member that waits before it votes does not wait for them. Not in etcd.',
    parseMemberIds,
  ),
  'update-peer-urls': flag.boolean(
    false,
    'Give the members of an existing cluster the peer URLs in --initial-cluster. Not in etcd.',
  ),
  'hold-cluster-version': flag.optionalBoolean(
    'Keep the cluster version from rising, so that an older etcd can take over. If unset, only if that etcd ran the cluster before. Not in etcd.',
  ),
  'leader-priority': flag.bounded(
    0,
    -1000,
    1000,
    'From -1000 to 1000. A leader hands over to a voter with a higher priority that has been healthy for ten election timeouts. Not in etcd.',
  ),
  'pre-vote': flag.boolean(
    true,
    'Check for a majority before an election, so that a member that rejoins does not depose the leader.',
  ),
  'auto-compaction-mode': flag.string(
    'periodic',
    'Whether the retention is a time (periodic) or a number of revisions (revision).',
  ),
  'auto-compaction-retention': flag.string(
    '0',
    'How much history to keep; 0 keeps all. A number without a unit means hours, or revisions.',
  ),
  'v2-deprecation': flag.choice(
    ['write-only', 'write-only-skip-check', 'write-only-drop-data', 'gone'],
    'write-only',
    'Accepted for compatibility; there is no v2 store.',
    (text) => `invalid value "${text}"`,
  ),
  'discovery-token': flag.string('', 'Token that identifies the cluster at the discovery service.'),
  'discovery-endpoints': flag.list('', 'Endpoints of the discovery service.'),
  'discovery-dial-timeout': flag.duration('2s', 'Timeout for connecting to the discovery service.'),
  'discovery-request-timeout': flag.duration('5s', 'Timeout for requests to the discovery service.'),
  'discovery-keepalive-time': flag.duration(
    '2s',
    'Idle time after which the discovery service is pinged, at least 10s.',
  ),
  'discovery-keepalive-timeout': flag.duration('6s', 'Time the discovery service has to respond to a ping.'),
  'discovery-insecure-transport': flag.boolean(true, 'Connect to the discovery service without TLS.'),
  'discovery-insecure-skip-tls-verify': flag.boolean(
    false,
    'Do not verify the certificate of the discovery service (for tests).',
  ),
  'discovery-cert': flag.string('', 'Client certificate for the discovery service.'),
  'discovery-key': flag.string('', 'Key of that certificate.'),
  'discovery-cacert': flag.string('', 'CA that signed the certificate of the discovery service.'),
  'discovery-user': flag.string('', 'User for the discovery service, name[:password].'),
  'discovery-password': flag.string('', 'Password of that user.'),
  'discovery-srv': flag.string('', 'DNS domain whose SRV records list the members.'),
  'discovery-srv-name': flag.string('', 'Suffix of the SRV service names to look up.'),
  'discovery-fallback': flag.choice(
    ['exit', 'proxy'],
    'exit',
    'What to do when discovery fails; only exit is supported.',
  ),
};

const security = {
  'cert-file': flag.string('', 'Certificate presented to clients.'),
  'key-file': flag.string('', 'Key of that certificate.'),
  'client-cert-file': flag.string('', "Certificate presented at other members' client URLs; defaults to --cert-file."),
  'client-key-file': flag.string('', 'Key of that certificate.'),
  'client-cert-auth': flag.boolean(false, 'Require a certificate from clients; its common name is the user.'),
  'client-crl-file': flag.string('', 'List of revoked client certificates.'),
  'client-cert-allowed-cn': flag.list('', 'Common names accepted in client certificates.'),
  'client-cert-allowed-hostname': flag.list('', 'Host names accepted in client certificates.'),
  'trusted-ca-file': flag.string('', 'CA that signs client certificates; if set, clients must present one.'),
  'auto-tls': flag.boolean(false, 'Serve clients with a self-signed certificate that this member generates.'),
  'peer-cert-file': flag.string('', 'Certificate for peer traffic.'),
  'peer-key-file': flag.string('', 'Key of that certificate.'),
  'peer-client-cert-file': flag.string(
    '',
    'Certificate presented when connecting to a peer; defaults to the one above.',
  ),
  'peer-client-key-file': flag.string('', 'Key of that certificate.'),
  'peer-client-cert-auth': flag.boolean(false, 'Require peers to present a certificate.'),
  'peer-trusted-ca-file': flag.string('', 'CA that signs member certificates; if set, peers must present one.'),
  'peer-cert-allowed-cn': flag.list('', 'Common names accepted in peer certificates.'),
  'peer-cert-allowed-hostname': flag.list('', 'Host names accepted in peer certificates.'),
  'peer-auto-tls': flag.boolean(false, 'Use a self-signed certificate that this member generates for peer traffic.'),
  'peer-crl-file': flag.string('', 'List of revoked peer certificates.'),
  'peer-skip-client-san-verification': flag.boolean(false, 'Do not check peer certificates against their addresses.'),
  'self-signed-cert-validity': flag.unsigned(1, 'Validity of generated certificates in years.'),
  'cipher-suites': flag.list('', 'TLS 1.2 cipher suites, by their IANA names.'),
  cors: flag.list(
    '*',
    'Origins whose pages may call this server; * allows all, but only if you set it. Unset, other sites can read only health checks and /version.',
  ),
  'host-whitelist': flag.list(
    '*',
    'Host names accepted in HTTP requests without TLS; * allows all, but only if you set it. Unset, browsers must use an address or a name of the member.',
  ),
  'tls-min-version': flag.string('TLS1.2', 'Minimum TLS version: TLS1.2 or TLS1.3.'),
  'tls-max-version': flag.string('', 'Maximum TLS version; the newest supported if empty.'),
};

const auth = {
  'auth-token': flag.string('simple', 'Type of token: simple, or jwt with its options.'),
  'bcrypt-cost': flag.unsigned(10, 'bcrypt cost of password hashes, 4 to 31.'),
  'auth-token-ttl': flag.unsigned(300, 'Lifetime of simple tokens in seconds.'),
};

const monitoring = {
  'enable-pprof': flag.boolean(false, 'Serve profiles under /debug/pprof.'),
  metrics: flag.string('basic', 'basic, or extensive, which adds histograms of call durations.'),
  'metrics-names': flag.boolean(
    false,
    'Add metrics of the top users and key prefixes. Their names can then be read without a login. Not in etcd.',
  ),
  'listen-metrics-urls': flag.urls('', 'Additional URLs that serve /metrics and the health checks.'),
};

const logging = {
  logger: flag.string('zap', 'Only zap (structured log lines) is supported.'),
  'log-outputs': flag.list('default', 'stderr, stdout or files.'),
  'log-level': flag.string('info', 'debug, info, warn, error, panic or fatal.'),
  'log-format': flag.string('json', 'json or console.'),
  'enable-log-rotation': flag.boolean(false, 'Rotate the log file.'),
  'log-rotation-config-json': flag.string(
    '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
    'When to rotate the log file (megabytes) and how long to keep old ones (days, files).',
  ),
  'audit-log': flag.string(
    '',
    'File for the audit log: one line per request with user, client address, request and outcome. Rotated like the log. Not in etcd.',
  ),
  'warning-unary-request-duration': flag.duration('300ms', 'Log calls that take longer than this.'),
};

const backup = {
  'backup-to': flag.string(
    '',
    'Where the cluster is backed up continuously: /folder or s3://bucket/prefix. Not in etcd.',
  ),
  'backup-keep': flag.duration('720h', 'How far back the cluster can be restored. Not in etcd.'),
  'backup-size-limit': flag.size(
    1024 ** 2,
    'Size of the backups, such as 500GiB, above which the oldest are removed before --backup-keep is over. Not in etcd.',
  ),
  'backup-verify': flag.duration(
    '24h',
    'How often a member restores the newest backup and compares it with the cluster; 0 for never. Not in etcd.',
  ),
  'backup-key-file': flag.string(
    '',
    'File with 32 random bytes, raw, hexadecimal or base64, that encrypt the backups. Not in etcd.',
  ),
};

const tracing = {
  'enable-distributed-tracing': flag.boolean(false, 'Send traces to a collector.'),
  'distributed-tracing-address': flag.string('localhost:4317', 'Address of the collector (OTLP over gRPC).'),
  'distributed-tracing-service-name': flag.string('etcd', 'Name of the service in traces.'),
  'distributed-tracing-instance-id': flag.string('', 'Name of this member in traces.'),
  'distributed-tracing-sampling-rate': flag.signed(0, 'Number of requests traced per million.'),
};

const tuning = {
  'corrupt-check-time': flag.duration(
    '0s',
    'Interval between data comparisons across all members; 0 disables them. Members that run etcd serve nobody while they hash.',
  ),
  'compact-hash-check-time': flag.duration(
    '1m',
    'Interval between comparisons of compaction hashes. Needs the feature gate CompactHashCheck.',
  ),
  'compaction-batch-limit': flag.signed(0, 'Revisions that a compaction examines in one batch; 0 means 1000.'),
  'compaction-sleep-interval': flag.duration(
    '0s',
    'Least time per batch of a compaction, unless writes outpace it; 0 means 10ms.',
  ),
  'watch-progress-notify-interval': flag.duration('0s', 'Interval between watch progress notifications; 0 means 10m.'),
  'warning-apply-duration': flag.duration('100ms', 'Log requests that take longer than this to apply.'),
  'bootstrap-defrag-threshold-megabytes': flag.unsigned(
    0,
    'Defragment at startup if that frees at least this much; 0 disables it.',
  ),
  'auto-defrag-ratio': flag.ratio(
    0.5,
    'Defragment, one member at a time, when less than this fraction of the database file is in use or it nears the quota, and disarm NOSPACE once there is room; 0 disables both. Not in etcd.',
  ),
  'max-learners': flag.signed(1, 'Maximum number of learners in the cluster.'),
  'downgrade-check-time': flag.duration(
    '5s',
    'Interval between checks whether a downgrade has finished; 0 disables them.',
  ),
  'snapshot-catchup-entries': flag.unsigned(5_000, 'Log entries kept after a snapshot for slow followers.'),
};

const unsafe = {
  'force-new-cluster': flag.boolean(false, 'Turn this member into a new cluster of one.'),
  'unsafe-no-fsync': flag.boolean(false, 'Do not sync writes to disk. Loses data on a power failure.'),
};

/** All flags, grouped by section of the help text. */
export const flagSections = {
  Member: member,
  Clustering: clustering,
  Security: security,
  Auth: auth,
  'Profiling and Monitoring': monitoring,
  Logging: logging,
  Backup: backup,
  'Distributed tracing': tracing,
  Tuning: tuning,
  Unsafe: unsafe,
} as const;

/** Every flag of the server by name, except `config-file`, `check-config`, `version` and `help`. */
export const flags = {
  ...member,
  ...clustering,
  ...security,
  ...auth,
  ...monitoring,
  ...logging,
  ...backup,
  ...tracing,
  ...tuning,
  ...unsafe,
};

export type FlagName = keyof typeof flags;

/** A flag's value as given: the text to parse, or from a configuration file, the items of a list. */
export type FlagInput = string | readonly string[];

/** The value of every flag. */
export type FlagValues = {
  readonly [Name in FlagName]: (typeof flags)[Name]['kind'] extends FlagKind<infer Value> ? Value : never;
};

export function isFlagName(name: string): name is FlagName {
  return Object.hasOwn(flags, name);
}

/** The definition of a flag, for callers that do not need its value type. */
export function flagDefinition(name: FlagName): FlagDefinition<unknown> {
  return flags[name];
}

export const flagNames: readonly FlagName[] = Object.keys(flags).filter(isFlagName);

/** Obsolete flags: accepted with or without a value, and ignored. */
export const ignoredFlags: ReadonlySet<string> = new Set([
  'cluster-active-size',
  'cluster-remove-delay',
  'cluster-sync-interval',
  'config',
  'force',
  'max-result-buffer',
  'max-retry-attempts',
  'peer-heartbeat-interval',
  'peer-election-timeout',
  'retry-interval',
  'snapshot',
  'v',
  'vv',
  'test.coverprofile',
  'test.outputdir',
]);
