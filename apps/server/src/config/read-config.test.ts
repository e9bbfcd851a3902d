import { describe, expect, it } from 'vitest';
import { parseEtcdUrl, urlTexts } from './etcd-url.ts';
import { flagNames } from './flags.ts';
import { formatInitialCluster } from './initial-cluster.ts';
import { type ProgramPlan, readConfig } from './read-config.ts';
import type { ServerConfig } from './server-config.ts';

interface Given {
  readonly environment?: Record<string, string>;
  readonly files?: Record<string, string>;
}

function plan(words: readonly string[], given: Given = {}): Promise<ProgramPlan> {
  return readConfig({
    words,
    environment: given.environment ?? {},
    versionText: () => 'etcd Version: 3.7.1\n',
    readFile(path) {
      const text = given.files?.[path];
      if (text === undefined) throw Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT' });
      return text;
    },
  });
}

async function served(words: readonly string[], given: Given = {}): Promise<ServerConfig> {
  const result = await plan(words, given);
  if (result.action !== 'serve') throw new Error(`not served: ${JSON.stringify(result)}`);
  return result.config;
}

async function messages(words: readonly string[], given: Given = {}): Promise<string[]> {
  const result = await plan(words, given);
  if (result.action === 'print') throw new Error(result.stderr);
  return result.notices.map((notice) => `${notice.level}: ${notice.message}`);
}

describe('a member started without flags', () => {
  it('has etcd’s defaults', async () => {
    const config = await served([]);
    expect(config).toMatchObject({
      name: 'default',
      dataDir: 'default.etcd',
      walDir: 'default.etcd/member/wal',
      snapshotCount: 10_000,
      electionTicks: 10,
      quotaBackendBytes: 2 * 1024 ** 3,
      requestBytesMax: 1_572_864,
      backendBatchIntervalMs: 500,
      backendBatchLimit: 10_000,
      grpcKeepaliveIntervalMs: 7_200_000,
      autoCompaction: { mode: 'off' },
      watchProgressNotifyIntervalMs: 600_000,
      initialClusterState: 'new',
      tlsMinVersion: 'TLS1.2',
      tlsMaxVersion: 'TLS1.3',
      metrics: 'basic',
      log: { level: 'info', format: 'json', outputs: ['stderr'], rotation: undefined },
    });
    expect(urlTexts(config.listenClientUrls)).toEqual(['http://localhost:2379']);
    expect(urlTexts(config.listenPeerUrls)).toEqual(['http://localhost:2380']);
    expect(formatInitialCluster(config.initialCluster)).toBe('default=http://localhost:2380');
    expect(Object.isFrozen(config)).toBe(true);
  });

  it('says that HTTP and gRPC share a port', async () => {
    expect(await messages([])).toContain(
      'warn: Running http and grpc server on single port. This is not recommended for production.',
    );
  });
});

describe('the command line', () => {
  it('takes one dash or two, and values after = or as the next word', async () => {
    const config = await served([
      '-name',
      'a',
      '--data-dir=/d',
      '--wal-dir',
      '/w',
      '--snapshot-count=0x10',
      '--pre-vote=F',
    ]);
    expect(config).toMatchObject({ name: 'a', dataDir: '/d', walDir: '/w', snapshotCount: 16, preVote: false });
  });

  it.each(['unix:///run/etcd.sock', 'unix://foo', 'unixs://localhost:2379'])('advertises %s', async (url) => {
    const config = await served([`--advertise-client-urls=${url}`, `--listen-client-urls=${url}`]);
    expect(config.advertiseClientUrls).toMatchObject([{ text: url }]);
  });

  it('creates a single-member cluster with the given name', async () => {
    const config = await served(['--name=a', '--initial-advertise-peer-urls=http://h:1']);
    expect(formatInitialCluster(config.initialCluster)).toBe('a=http://h:1');
  });

  it('uses the last of two values', async () => {
    expect((await served(['--name=a', '--name=b'])).name).toBe('b');
  });

  it('ignores flags of old versions', async () => {
    expect((await served(['--force=true', '--snapshot', 'x', '--name=b'])).name).toBe('b');
  });

  // Texts and exit codes are those of etcd 3.5, or those of the contract where 3.7 changed them.
  it.each<[string[], string]>([
    [['--foo'], 'flag provided but not defined: -foo'],
    [['--data-dr', 'x'], 'flag provided but not defined: -data-dr; did you mean --data-dir?'],
    [['--nmae=x'], 'flag provided but not defined: -nmae; did you mean --name?'],
    [['--datadir=x'], 'flag provided but not defined: -datadir; did you mean --data-dir?'],
    [
      ['--quota-backend-bytes=8Gigs'],
      'invalid value "8Gigs" for flag -quota-backend-bytes: parse error; it must be a number of bytes, or a size like 8GiB',
    ],
    [['--experimental-name=a'], 'flag provided but not defined: -experimental-name'],
    [
      ['--experimental-initial-corrupt-check=yes'],
      'invalid boolean value "yes" for -experimental-initial-corrupt-check: parse error; it must be true or false',
    ],
    [
      ['--snapshot-count=x'],
      'invalid value "x" for flag -snapshot-count: parse error; it must be a whole number of 0 or more, without a unit',
    ],
    [
      ['--snapshot-count=-1'],
      'invalid value "-1" for flag -snapshot-count: parse error; it must be a whole number of 0 or more, without a unit',
    ],
    [
      ['--memory-limit=much'],
      'invalid value "much" for flag -memory-limit: parse error; it must be a size like 512MiB or 4GiB',
    ],
    [['--memory-limit=128MiB'], 'invalid value "128MiB" for flag -memory-limit: it must be at least 200MiB'],
    [
      ['--memory-limit=512'],
      'invalid value "512" for flag -memory-limit: it must be at least 200MiB; a number without a unit means bytes',
    ],
    [
      ['--quota-backend-bytes=10000000000000000000000'],
      'invalid value "10000000000000000000000" for flag -quota-backend-bytes: value out of range',
    ],
    [
      ['--max-concurrent-streams=4294967296'],
      'invalid value "4294967296" for flag -max-concurrent-streams: strconv.ParseUint: parsing "4294967296": value out of range',
    ],
    [
      ['--backend-batch-interval=5'],
      'invalid value "5" for flag -backend-batch-interval: parse error; it must be a duration like 500ms or 1h30m',
    ],
    [
      ['--feature-gates=Nope=true'],
      'invalid value "Nope=true" for flag -feature-gates: unrecognized feature gate: Nope',
    ],
    [['--name'], 'flag needs an argument: -name'],
    [['--pre-vote=maybe'], 'invalid boolean value "maybe" for -pre-vote: parse error; it must be true or false'],
    [['--=x'], 'bad flag syntax: --=x'],
    [
      ['--initial-cluster-state=foo'],
      'invalid value "foo" for flag -initial-cluster-state: invalid value; it must be new or existing',
    ],
    [['--log-level=foo'], 'unrecognized level: "foo"; --log-level is one of debug, info, warn, error, panic, fatal'],
    [['--v2-deprecation=not-yet'], 'invalid value "not-yet" for flag -v2-deprecation: invalid value "not-yet"'],
    [
      ['--listen-client-urls=127.0.0.1:2379'],
      'invalid value "127.0.0.1:2379" for flag -listen-client-urls: parse "127.0.0.1:2379": first path segment in URL cannot contain colon; write http://127.0.0.1:2379',
    ],
    [
      ['--console=on'],
      'invalid value "on" for flag -console: invalid value; it must be auto, read-write, read-only or off',
    ],
  ])('%j ends with status 2, the reason and the usage', async (words, reason) => {
    const result = await plan(words);
    expect(result).toMatchObject({ action: 'print', exitCode: 2, stdout: '' });
    if (result.action === 'print') expect(result.stderr.startsWith(`${reason}\nUsage:\n`)).toBe(true);
  });

  it.each<[string[], string]>([
    [['extra'], '"extra" is not a valid flag'],
    [['--pre-vote', 'false'], '"false" is not a valid flag'],
    [['--heartbeat-interval=0'], '--heartbeat-interval must be >0 (set to 0ms)'],
    [
      ['--election-timeout=400'],
      '--election-timeout[400ms] should be at least as 5 times as --heartbeat-interval[100ms]',
    ],
    [['--compact-hash-check-time=0s'], '--compact-hash-check-time must be >0 (set to 0s)'],
    [['--election-timeout=60000'], '--election-timeout[60000ms] is too long, and should be set less than 50000ms'],
    [
      ['--listen-client-urls=http://foo:1', '--advertise-client-urls=http://foo:1'],
      'expected IP in URL for binding (http://foo:1)',
    ],
    [
      ['--listen-client-urls=http://127.0.0.1:1'],
      '--advertise-client-urls is required when --listen-client-urls is set explicitly',
    ],
    [
      ['--auto-compaction-mode=foo'],
      'unknown auto-compaction-mode "foo"; --auto-compaction-mode is periodic or revision',
    ],
    [
      ['--auto-compaction-retention=foo'],
      'error parsing CompactionRetention: time: invalid duration "foo"; --auto-compaction-retention is a duration like 1h30m, or a number of hours (in revision mode: of revisions)',
    ],
    [['--auto-compaction-mode='], 'undefined auto-compaction-mode'],
    [['--auto-tls', '--self-signed-cert-validity=0'], 'selfSignedCertValidity is invalid,it should be greater than 0'],
    [
      ['--discovery-fallback=proxy'],
      'v2 proxy is deprecated, and --discovery-fallback can\'t be configured as "proxy"',
    ],
    [['--logger=foo'], 'unknown logger option "foo"; --logger can only be zap'],
    [['--cipher-suites=TLS_AES_128_GCM_SHA256,foo'], '--cipher-suites: unexpected TLS cipher suite "foo"'],
    [['--log-outputs=default,stderr'], 'multi logoutput for "default" is not supported yet'],
    [['--enable-log-rotation'], '--log-outputs requires a single file path when --log-rotate-config-json is defined'],
    [['--tls-min-version=foo'], 'unexpected TLS version "foo" (must be one of: TLS1.2, TLS1.3)'],
    [
      ['--tls-min-version=TLS1.3', '--tls-max-version=TLS1.2'],
      'min version (TLS1.3) is greater than max version (TLS1.2)',
    ],
    [
      ['--tls-min-version=TLS1.3', '--cipher-suites=TLS_AES_128_GCM_SHA256'],
      'cipher suites cannot be configured when only TLS1.3 is enabled',
    ],
    [
      ['--listen-metrics-urls=https://127.0.0.1:1'],
      'client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url',
    ],
    [
      ['--discovery-srv=x', '--initial-cluster=a=http://h:1'],
      'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery-endpoints" or "discovery-srv"',
    ],
    [['--name='], 'couldn\'t find local name "" in the initial cluster configuration; --name must not be empty'],
    [['--discovery-token=x'], 'both --discovery-token and --discovery-endpoints must be set'],
    [
      ['--initial-cluster=default'],
      'error setting up initial cluster: URL scheme must be http, https, unix, or unixs: ; in --initial-cluster, the entry of "default" has to be default=http://HOST:PORT',
    ],
    [
      ['--feature-gates=LeaseCheckpointPersist=true'],
      'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint',
    ],
  ])('%j is refused with status 1', async (words, reason) => {
    expect(await plan(words)).toMatchObject({ action: 'refuse', reason });
  });

  it.each([
    ['--max-snapshots=3', '--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.'],
    [
      '--v2-deprecation=gone',
      '--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.',
    ],
    [
      '--feature-gates=LeaseCheckpoint=true',
      'Detected that checkpointing is enabled without persistence. Consider enabling feature gate LeaseCheckpointPersist',
    ],
    ['--memory-mlock', '--memory-mlock has no effect, because Node.js cannot lock memory'],
  ])('warns of %s', async (word, warning) => {
    expect(await messages(word.split(' '))).toContain(`warn: ${warning}`);
    expect(await messages([])).not.toContain(`warn: ${warning}`);
  });

  const [open, secure] = ['http://0.0.0.0:2379', 'https://0.0.0.0:2378'];
  const listening = (urls: string) => `--advertise-client-urls=${open} --listen-client-urls=${urls}`;

  it.each([
    [`${listening(open)} --client-cert-auth`, `--client-cert-auth would keep nobody out of ${open}`],
    [`${listening(`${open},http://localhost:1`)} --trusted-ca-file=ca`, `would keep nobody out of ${open},`],
    ['--listen-peer-urls=http://0.0.0.0:2380 --peer-client-cert-auth', '--peer-client-cert-auth would keep nobody'],
    [`${listening(open)} --client-cert-allowed-cn=a`, '--client-cert-allowed-cn would keep nobody'],
    ['--listen-peer-urls=http://0.0.0.0:2380 --peer-cert-allowed-hostname=a', '--peer-cert-allowed-hostname would'],
    [`${listening(secure)} --client-cert-auth`, 'public authority; set --trusted-ca-file'],
    ['--listen-peer-urls=https://0.0.0.0:2380 --peer-auto-tls --peer-client-cert-auth', 'set --peer-trusted-ca-file'],
  ])('refuses %s', async (words, reason) => {
    expect(await plan(words.split(' '))).toMatchObject({ action: 'refuse', reason: expect.stringContaining(reason) });
  });

  it.each([
    '--client-cert-auth',
    `${listening(`${open},${secure}`)} --client-cert-auth --trusted-ca-file=ca`,
    `${listening(secure)} --client-cert-auth --client-cert-allowed-hostname=app.example`,
    '--listen-peer-urls=http://0.0.0.0:2380 --peer-trusted-ca-file=ca',
  ])('accepts %s', async (words) => {
    expect(await plan(words.split(' '))).toMatchObject({ action: 'serve' });
  });

  it('answers --version and --help', async () => {
    expect(await plan(['--version'])).toMatchObject({ action: 'print', exitCode: 0, stdout: 'etcd Version: 3.7.1\n' });
    const help = await plan(['-h']);
    expect(help).toMatchObject({ action: 'print', exitCode: 0 });
    if (help.action !== 'print') return;
    for (const name of flagNames) expect(help.stdout).toContain(`--${name} '`);
  });
});

describe('derived values', () => {
  const defaultLog = { level: 'info', format: 'json', outputs: ['stderr'], rotation: undefined } as const;

  it.each<[string[], Partial<ServerConfig>]>([
    [['--quota-backend-bytes=-1'], { quotaBackendBytes: undefined }],
    [['--quota-backend-bytes=9223372036854775807'], { quotaBackendBytes: Number.MAX_SAFE_INTEGER }],
    [['--memory-limit=1.5GiB'], { memoryLimitBytes: 1.5 * 1024 ** 3 }],
    [['--memory-limit=512m'], { memoryLimitBytes: 512 * 1024 ** 2 }],
    [['--memory-limit=1000000000'], { memoryLimitBytes: 1_000_000_000 }],
    [['--auto-compaction-retention=2'], { autoCompaction: { mode: 'periodic', retentionMs: 7_200_000 } }],
    [['--auto-compaction-retention=90s'], { autoCompaction: { mode: 'periodic', retentionMs: 90_000 } }],
    [
      ['--auto-compaction-mode=revision', '--auto-compaction-retention=1000'],
      { autoCompaction: { mode: 'revision', retentionRevisions: 1_000 } },
    ],
    [['--raft-read-timeout=1s'], { raftReadTimeoutMs: 5_000 }],
    [['--watch-progress-notify-interval=1ms'], { watchProgressNotifyIntervalMs: 100 }],
    [['--snapshot-count=0', '--snapshot-catchup-entries=0'], { snapshotCount: 10_000, snapshotCatchupEntries: 5_000 }],
    [['--election-timeout=1550'], { electionTicks: 15 }],
    [['--cors='], { corsOrigins: new Set(['*']) }],
    [['--backend-batch-limit=-1'], { backendBatchLimit: 1 }],
    [['--initial-advertise-peer-urls='], { initialAdvertisePeerUrls: [parseEtcdUrl('http://localhost:2380')] }],
    [['--log-level=WARNING'], { log: expect.objectContaining({ level: 'warn' }) }],
    [['--log-level=', '--log-format=', '--log-outputs='], { log: defaultLog }],
    [['--auto-compaction-retention='], { autoCompaction: { mode: 'off' } }],
    [['--cert-file=c.pem'], { clientTls: expect.objectContaining({ certFile: 'c.pem' }) }],
  ])('of %j', async (words, expected) => {
    expect(await served(words)).toMatchObject(expected);
  });

  it('of a list with spaces and quotes', async () => {
    const { discovery } = await served(['--discovery-endpoints=a:1, "b:1"\n', '--discovery-token=t']);
    expect(discovery).toMatchObject({ service: { endpoints: ['a:1', 'b:1'] } });
  });

  it('of log rotation', async () => {
    const config = await served([
      '--enable-log-rotation',
      '--log-outputs=/var/log/q.log',
      '--log-rotation-config-json={"maxsize": 2, "maxbackups": 3}',
    ]);
    expect(config.log.rotation).toMatchObject({ sizeBytesMax: 2 * 1024 * 1024, backupsMax: 3, ageDaysMax: 0 });
  });
});

describe('the environment', () => {
  it('sets flags, and logs that', async () => {
    const environment = { ETCD_NAME: 'env', ETCD_LISTEN_PEER_URLS: 'http://127.0.0.1:9', PATH: '/bin' };
    const config = await served([], { environment });
    expect(config.name).toBe('env');
    expect(urlTexts(config.listenPeerUrls)).toEqual(['http://127.0.0.1:9']);
    expect(await messages([], { environment })).toContain('info: recognized and used environment variable');
  });

  it('is read without the quotes and line ends that files for variables leave', async () => {
    const environment = {
      ETCD_NAME: '"a"',
      ETCD_LISTEN_PEER_URLS: '"http://127.0.0.1:9, http://127.0.0.1:8"\n',
      ETCD_SNAPSHOT_COUNT: "'7'",
      ETCD_MAX_WALS: '""',
    };
    const config = await served([], { environment });
    expect(config).toMatchObject({ name: 'a', snapshotCount: 7, walFilesMax: 5 });
    expect(urlTexts(config.listenPeerUrls)).toEqual(['http://127.0.0.1:8', 'http://127.0.0.1:9']);
  });

  it('must not contradict the command line', async () => {
    expect(await plan(['--name=b'], { environment: { ETCD_NAME: 'a' } })).toMatchObject({
      action: 'refuse',
      reason:
        'conflicting environment variable "ETCD_NAME" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)',
    });
  });

  it('refuses a value that cannot be read', async () => {
    expect(await plan([], { environment: { ETCD_SNAPSHOT_COUNT: 'x' } })).toMatchObject({
      action: 'refuse',
      reason:
        'invalid value "x" for ETCD_SNAPSHOT_COUNT: parse error; it must be a whole number of 0 or more, without a unit',
    });
  });

  it('refuses a misspelt access rule, and shows how to write others', async () => {
    expect(await plan([], { environment: { ETCD_CLIENT_CERT_AUHT: 'true' } })).toMatchObject({
      action: 'refuse',
      reason: expect.stringMatching(/Write ETCD_CLIENT_CERT_AUTH$/),
    });
    const result = await plan([], { environment: { ETCD_DATADIR: 'd', ETCD_CLIENT_CERT_AUHT: 'false' } });
    expect(JSON.stringify(result)).toContain('set ETCD_DATA_DIR instead');
    const secret = await plan([], { environment: { ETCD_DISCOVERY_PASWORD: 'hidden' } });
    expect(JSON.stringify(secret)).not.toContain('hidden');
  });

  it('warns about unknown variables', async () => {
    const result = await plan([], { environment: { ETCD_FOO: '1', ETCD_VERSION: '3' } });
    if (result.action !== 'serve') throw new Error('not served');
    expect(result.notices.filter((notice) => notice.message === 'unrecognized environment variable')).toEqual([
      {
        level: 'warn',
        message: 'unrecognized environment variable',
        fields: { 'environment-variable': 'ETCD_FOO' },
      },
    ]);
  });
});

describe('repeated flags', () => {
  it('add up if they are feature gates, and the last value of a gate counts', async () => {
    const gates = ['InitialCorruptCheck=true,LeaseCheckpoint=true', 'CompactHashCheck=true', '', 'LeaseCheckpoint=0'];
    const { featureGates } = await served(gates.map((text) => `--feature-gates=${text}`));
    expect(featureGates).toMatchObject({ InitialCorruptCheck: true, CompactHashCheck: true, LeaseCheckpoint: false });
  });

  it('replace each other if they are lists, as in etcd', async () => {
    const config = await served(['--peer-cert-allowed-cn=a', '--peer-cert-allowed-cn=b']);
    expect(config.peerTls.allowedCommonNames).toEqual(['b']);
  });
});

describe('names of etcd 3.5 and 3.6', () => {
  const inFile = (text: string): [string[], Given] => [['--config-file=c.yml'], { files: { 'c.yml': text } }];
  const warnings = async (words: readonly string[], given: Given = {}) => {
    const result = await plan(words, given);
    if (result.action !== 'serve') throw new Error(`not served: ${JSON.stringify(result)}`);
    return result.notices
      .filter(({ level, message }) => level === 'warn' && !/single port|data-dir/.test(message))
      .map(({ message, fields }) => fields?.['what-to-do'] ?? message);
  };

  it.each<[string, [string[], Given], string[]]>([
    [
      'flags',
      [['--experimental-initial-corrupt-check', '--experimental-watch-progress-notify-interval', '5s'], {}],
      ['use --feature-gates=InitialCorruptCheck=true instead', 'use --watch-progress-notify-interval instead'],
    ],
    [
      'variables',
      [
        [],
        {
          environment: {
            ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: 'True',
            ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: '"5s"',
          },
        },
      ],
      ['set ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL instead', 'set ETCD_FEATURE_GATES=InitialCorruptCheck=true instead'],
    ],
    [
      'keys',
      inFile('experimental-initial-corrupt-check: true\nexperimental-watch-progress-notify-interval: 5000000000'),
      ['write feature-gates: InitialCorruptCheck=true instead', 'write watch-progress-notify-interval instead'],
    ],
  ])('work as %s, with one warning that gives the new name', async (_, input, advice) => {
    expect(await served(...input)).toMatchObject({
      featureGates: { InitialCorruptCheck: true },
      watchProgressNotifyIntervalMs: 5000,
    });
    expect(await warnings(...input)).toEqual(advice);
  });

  it('name the section that the new key belongs in', async () => {
    expect(await warnings(...inFile('experimental-peer-skip-client-san-verification: true'))).toEqual([
      'write peer-transport-security.skip-client-san-verification instead',
    ]);
  });

  it('add to the other feature gates', async () => {
    const { featureGates } = await served(
      ['--feature-gates=AllBeta=true,PriorityRequest=true', '--experimental-txn-mode-write-with-shared-buffer=false'],
      { environment: { ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED: 'true' } },
    );
    expect(featureGates).toMatchObject({
      PriorityRequest: true,
      TxnModeWriteWithSharedBuffer: false,
      CompactHashCheck: true,
    });
  });

  it('give way to the new name, wherever it stands', async () => {
    const words = ['--max-learners=3', '--experimental-max-learners=2', '--experimental-initial-corrupt-check'];
    const given = { environment: { ETCD_FEATURE_GATES: 'InitialCorruptCheck=false' } };
    expect(await served(words, given)).toMatchObject({ learnersMax: 3, featureGates: { InitialCorruptCheck: false } });
    expect(await warnings(words, given)).toEqual([
      'remove --experimental-max-learners',
      'remove --experimental-initial-corrupt-check',
    ]);
  });

  it('are checked like the new ones', async () => {
    expect(await plan([], { environment: { ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME: '5' } })).toMatchObject({
      reason: expect.stringContaining('invalid value "5" for ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME'),
    });
  });

  it('are reported as ignored beside a configuration file', async () => {
    const [words, given] = inFile('name: a');
    expect(await warnings([...words, '--experimental-initial-corrupt-check'], given)).toEqual(['set them in c.yml']);
  });

  it('of the v2 API cause a warning', async () => {
    expect(await warnings(['--enable-v2=false', '--proxy', 'off'])).toEqual([
      '--enable-v2 has no effect, because the v2 API has been removed',
      '--proxy has no effect, because the v2 proxy has been removed',
    ]);
    expect(await warnings(...inFile('proxy: off\ndiscovery:\nenable-v2: true'))).toEqual([
      'enable-v2 has no effect, because the v2 API has been removed',
    ]);
  });

  it.each(['--discovery=https://discovery.example/1', '--proxy=on'])(
    '%s does not start a cluster of one, but restarts a member',
    async (word) => {
      const unused = `--data-dir=${import.meta.dirname}/no-such-directory`;
      expect(await plan([word, unused])).toMatchObject({ reason: expect.stringContaining('needs the v2 API') });
      expect(await warnings([word, `--wal-dir=${import.meta.dirname}`])).toHaveLength(1);
    },
  );
});

describe('a configuration file', () => {
  const file = (text: string) => ({ files: { 'c.yml': text } });

  it('replaces the other flags and the environment', async () => {
    const config = await served(['--config-file=c.yml', '--snapshot-count=5'], {
      ...file('name: f\nheartbeat-interval: 50\n'),
      environment: { ETCD_MAX_WALS: '9' },
    });
    expect(config).toMatchObject({ name: 'f', heartbeatIntervalMs: 50, snapshotCount: 10_000, walFilesMax: 5 });
  });

  it('warns of auto-replace without verified peers', async () => {
    const warnings = async (text: string) => (await messages(['--config-file=c.yml'], file(text))).join();
    expect(await warnings('auto-replace: true')).toContain('peers are not verified');
    expect(await warnings('name: f')).not.toContain('peers are not verified');
  });

  it('gets a warning that names the flags and variables without effect', async () => {
    const result = await plan(['--config-file=c.yml', '--force-new-cluster'], {
      ...file('name: f'),
      environment: { ETCD_MAX_WALS: '9' },
    });
    const fields = { ignored: ['--force-new-cluster', 'ETCD_MAX_WALS'], 'what-to-do': 'set them in c.yml' };
    expect(result).toMatchObject({ notices: expect.arrayContaining([expect.objectContaining({ fields })]) });
    const quiet = await plan(['--config-file=c.yml'], file('name: f'));
    expect(JSON.stringify(quiet)).not.toContain('ignored flags');
  });

  it('must have the protection that flags or variables beside it ask for', async () => {
    const beside = (words: string[], text: string, environment = {}) =>
      plan(['--config-file=c.yml', ...words], { ...file(text), environment });
    expect(await beside(['--client-cert-auth'], 'name: f', { ETCD_BACKUP_TO: '/backups' })).toMatchObject({
      action: 'refuse',
      reason: expect.stringMatching(
        /^(--client-cert-auth, ETCD_BACKUP_TO|ETCD_BACKUP_TO, --client-cert-auth) .* c\.yml$/,
      ),
    });
    const inFile = 'client-transport-security: { client-cert-auth: true }';
    expect(await beside(['--client-cert-auth'], inFile)).toMatchObject({ action: 'serve' });
    expect(await beside([], 'name: f', { ETCD_CLIENT_CERT_AUTH: 'false' })).toMatchObject({ action: 'serve' });
  });

  it('is found through the environment', async () => {
    const config = await served([], { ...file('{"name": "json"}'), environment: { ETCD_CONFIG_FILE: 'c.yml' } });
    expect(config.name).toBe('json');
  });

  it('describes the discovery service in a section', async () => {
    const config = await served(
      ['--config-file=c.yml'],
      file(`
discovery-config:
  token: t
  client:
    endpoints: [http://a:1, http://b:1]
    dial-timeout: 3000000000
    secure: { cacert: ca.pem, insecure-transport: false }
    auth: { username: root, password: 'a:b' }
`),
    );
    expect(config.initialCluster.size).toBe(0);
    expect(config.discovery).toMatchObject({
      by: 'service',
      service: {
        token: 't',
        endpoints: ['http://a:1', 'http://b:1'],
        dialTimeoutMs: 3000,
        requestTimeoutMs: 5000,
        trustedCaFile: 'ca.pem',
        insecureTransport: false,
        username: 'root',
        password: 'a:b',
      },
    });
  });

  it('has nested sections for TLS, and durations in nanoseconds', async () => {
    const config = await served(
      ['--config-file', 'c.yml'],
      file(`
listen-client-urls: http://127.0.0.1:1,http://127.0.0.1:2
advertise-client-urls: http://127.0.0.1:1
grpc-keepalive-min-time: 7000000000
cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]
client-transport-security:
  cert-file: c.pem
  key-file: k.pem
  client-cert-auth: true
  allowed-hostname: [a, b]
peer-transport-security:
  auto-tls: true
  allowed-cn: [x]
`),
    );
    expect(config).toMatchObject({
      grpcKeepaliveMinTimeMs: 7_000,
      cipherSuites: ['TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256'],
      clientTls: { certFile: 'c.pem', keyFile: 'k.pem', clientCertAuth: true, allowedHostnames: ['a', 'b'] },
      peerTls: { auto: true, allowedCommonNames: ['x'] },
    });
    expect(config.listenClientUrls).toHaveLength(2);
  });

  it.each([
    ['heartbeat-interval: 0', '--heartbeat-interval must be >0 (set to 0ms)'],
    ['name: [1', 'error converting YAML to JSON: yaml:'],
    ['name: 5', 'json: cannot unmarshal number into Go struct field configYAML.Config.name of type string; write "5"'],
    [
      'initial-cluster: {a: b}',
      'initial-cluster in the configuration file must be one text, with commas between any items, not a map',
    ],
    ['snapshot-count: 5k', 'it must be a whole number of 0 or more, without a unit'],
    ['quota-prefix: {a/: }', 'invalid value "a/=" for --quota-prefix: the size must be above 0'],
    ['cipher-suites: [TLS_RSA_WITH_RC4_128_SHA]', 'no other suite is left'],
    ['name: 0123', 'of type string; write "0123"'],
    ['snapshot-count: "5"', 'of type uint64; write 5 without quotes'],
    ['grpc-keepalive-min-time: 5s', 'of type time.Duration; write 5000000000, the duration in nanoseconds'],
    [
      'snapshot-count: abc',
      'json: cannot unmarshal string into Go struct field configYAML.Config.snapshot-count of type uint64',
    ],
    [
      'grpc-keepalive-min-time: 5s',
      'json: cannot unmarshal string into Go struct field configYAML.Config.grpc-keepalive-min-time of type time.Duration',
    ],
    [
      'listen-client-urls: http://127.0.0.1:1',
      '--advertise-client-urls is required when --listen-client-urls is set explicitly',
    ],
    ['name:a', 'the file must hold keys and values, not string; put a space after each colon'],
    ['client-transport-security: 5', 'client-transport-security must hold keys and values'],
  ])('%j is refused', async (text, reason) => {
    const result = await plan(['--config-file=c.yml'], file(text));
    expect(result).toMatchObject({ action: 'refuse', reason: expect.stringContaining(reason) });
  });

  const quota = { prefixQuotas: [{ prefix: new TextEncoder().encode('a/'), limitBytes: 4096 }] };
  it.each([
    ['quota-backend-bytes: 8GiB', { quotaBackendBytes: 8 * 1024 ** 3 }],
    ['quota-backend-bytes: -1', { quotaBackendBytes: undefined }],
    ['max-request-bytes: 1.5 MiB', { requestBytesMax: 1_572_864 }],
    ['quota-prefix:\n  a/: 4KiB', quota],
    ['quota-prefix:\n  - a/: 4096', quota],
    ['quota-prefix: [a/=4KiB]', quota],
    ['metrics: EXTENSIVE', { metrics: 'extensive' }],
  ])('%j is read', async (text, config) => {
    expect(await plan(['--config-file=c.yml'], file(text))).toMatchObject({ config });
  });

  it.each([
    ['metrics: extended', 'unknown value "extended" for --metrics; using basic'],
    [
      'cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA, TLS_ECDHE_RSA_WITH_RC4_128_SHA]',
      'skipping cipher suites that are not supported: TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA, TLS_ECDHE_RSA_WITH_RC4_128_SHA',
    ],
  ])('%j starts a member with a warning', async (text, message) => {
    const notices = expect.arrayContaining([expect.objectContaining({ level: 'warn', message })]);
    expect(await plan(['--config-file=c.yml'], file(text))).toMatchObject({ action: 'serve', notices });
  });

  it('with all old keys of the sample from etcd starts a member', async () => {
    const sample = `
name: 'default'
data-dir:
wal-dir:
snapshot-count: 10000
heartbeat-interval: 100
election-timeout: 1000
quota-backend-bytes: 0
listen-peer-urls: http://localhost:2380
listen-client-urls: http://localhost:2379
max-snapshots: 5
max-wals: 5
cors:
initial-advertise-peer-urls: http://localhost:2380
advertise-client-urls: http://localhost:2379
discovery:
discovery-fallback: 'proxy'
discovery-proxy:
discovery-srv:
initial-cluster:
initial-cluster-token: 'etcd-cluster'
initial-cluster-state: 'new'
strict-reconfig-check: false
enable-pprof: true
proxy: 'off'
proxy-failure-wait: 5000
proxy-refresh-interval: 30000
proxy-dial-timeout: 1000
proxy-write-timeout: 5000
proxy-read-timeout: 0
client-transport-security:
  cert-file:
  key-file:
  client-cert-auth: false
  trusted-ca-file:
  auto-tls: false
peer-transport-security:
  cert-file:
  key-file:
  client-cert-auth: false
  trusted-ca-file:
  auto-tls: false
self-signed-cert-validity: 1
log-level: debug
logger: zap
log-outputs: [stderr]
force-new-cluster: false
auto-compaction-mode: periodic
auto-compaction-retention: "1"
cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]
tls-min-version: 'TLS1.2'
tls-max-version: 'TLS1.3'
`;
    const config = await served(['--config-file=c.yml'], file(sample));
    expect(config).toMatchObject({ name: 'default', dataDir: 'default.etcd', strictReconfigCheck: false });
    expect(formatInitialCluster(config.initialCluster)).toBe('default=http://localhost:2380');
    expect(config.autoCompaction).toEqual({ mode: 'periodic', retentionMs: 3_600_000 });
  });

  it('has the defaults where etcd takes an empty value for them', async () => {
    const text =
      'log-level: ""\nlog-format: ""\nlog-outputs: []\nauto-compaction-retention: ""\ninitial-cluster-state: ""';
    expect(await served(['--config-file=c.yml'], file(text))).toMatchObject({
      log: { level: 'info', format: 'json', outputs: ['stderr'] },
      autoCompaction: { mode: 'off' },
      initialClusterState: 'new',
    });
  });

  it('takes the largest numbers', async () => {
    const text = 'quota-backend-bytes: 9223372036854775807\nsnapshot-count: 18446744073709551615';
    const config = await served(['--config-file=c.yml'], file(text));
    expect(config).toMatchObject({
      quotaBackendBytes: Number.MAX_SAFE_INTEGER,
      snapshotCount: Number.MAX_SAFE_INTEGER,
    });
  });

  it('takes a list of URLs, and spaces between them', async () => {
    const text =
      'listen-peer-urls: [http://127.0.0.1:1, http://127.0.0.1:2]\ninitial-cluster: a=http://a:1, b=http://b:1';
    const config = await served(['--config-file=c.yml'], file(text));
    expect(config.listenPeerUrls).toHaveLength(2);
    expect(formatInitialCluster(config.initialCluster)).toBe('a=http://a:1,b=http://b:1');
  });

  it('that is missing is named', async () => {
    expect(await plan(['--config-file=nope.yml'])).toMatchObject({
      action: 'refuse',
      reason: 'open nope.yml: no such file or directory',
    });
  });

  it('warns about unknown keys, also in sections', async () => {
    const warnings = await plan(
      ['--config-file=c.yml'],
      file('foo: 1\npeer-transport-security: {bar: 1}\nkey-file: x'),
    );
    if (warnings.action !== 'serve') throw new Error('not served');
    const keys = warnings.notices.filter((notice) => notice.message.startsWith('unrecognized key'));
    expect(keys.map((notice) => notice.fields?.key)).toEqual(['foo', 'peer-transport-security.bar', 'key-file']);
  });
});
