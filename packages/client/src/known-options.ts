import { type OptionNames, optionProblem } from '@quorate/go-text';
import type { CacheOptions } from './cache/cache.ts';
import { callOptionNames as call, streamOptionNames } from './connection/call-options.ts';
import type { ClientOptions, TlsOptions } from './connection/client-options.ts';
import { invalidArgument } from './errors/local-errors.ts';
import type { CompactOptions, DeleteOptions, PutOptions, RangeReadOptions, ScanOptions } from './kv/kv-options.ts';
import type { GrantOptions } from './lease/lease.ts';
import type { LockOptions } from './lock/lock.ts';
import type { SnapshotOptions } from './maintenance/maintenance.ts';
import type { CopyOptions, MirrorOptions } from './mirror/mirror.ts';
import type { InstrumentOptions } from './otel/telemetry.ts';
import type { SessionOptions } from './session/session.ts';
import type { StmOptions } from './stm/stm.ts';
import type { WatchOptions } from './watch/watch-options.ts';

const rangeStep = {
  revision: true,
  serializable: true,
  limit: true,
  sortBy: true,
  order: true,
  keysOnly: true,
  countOnly: true,
  minModRevision: true,
  maxModRevision: true,
  minCreateRevision: true,
  maxCreateRevision: true,
} satisfies OptionNames<RangeReadOptions>;
const putStep = { lease: true, prevKv: true } satisfies OptionNames<PutOptions>;
const deleteStep = { prevKvs: true } satisfies OptionNames<DeleteOptions>;
const session = { ttlSeconds: true, ...call } satisfies OptionNames<SessionOptions>;
const mirror = { prefix: true, revision: true, pageSize: true, signal: true } satisfies OptionNames<MirrorOptions>;

/** The options of each kind of public function. */
const known = {
  client: {
    endpoints: true,
    tls: true,
    credentials: true,
    callTimeoutMs: true,
    connectTimeoutMs: true,
    keepaliveIntervalMs: true,
    keepaliveTimeoutMs: true,
    autoSyncIntervalMs: true,
    sendBytesMax: true,
    receiveBytesMax: true,
    attemptsMax: true,
  } satisfies OptionNames<ClientOptions>,
  tls: {
    ca: true,
    cert: true,
    key: true,
    caFile: true,
    certFile: true,
    keyFile: true,
    serverName: true,
    insecureSkipVerify: true,
    reloadIntervalMs: true,
  } satisfies OptionNames<TlsOptions>,
  credentials: { username: true, password: true, token: true },
  call,
  stream: streamOptionNames,
  wait: { signal: true },
  rangeStep,
  range: { ...rangeStep, ...call },
  json: { parse: true, ...rangeStep, ...call },
  scan: { pageSize: true, ...rangeStep, ...call } satisfies OptionNames<ScanOptions>,
  putStep,
  put: { ...putStep, ...call },
  deleteStep,
  delete: { ...deleteStep, ...call },
  compact: { physical: true, ...call } satisfies OptionNames<CompactOptions>,
  watch: {
    startRevision: true,
    prevKv: true,
    skip: true,
    progressNotify: true,
    fragment: true,
    requireLeader: true,
    signal: true,
    bufferedEventsMax: true,
  } satisfies OptionNames<WatchOptions>,
  grant: { id: true, keepAlive: true, ...call } satisfies OptionNames<GrantOptions>,
  timeToLive: { keys: true, ...call },
  session,
  lock: { session: true, ...session } satisfies OptionNames<LockOptions>,
  stm: { isolation: true, attemptsMax: true, ...call } satisfies OptionNames<StmOptions>,
  stmPut: { lease: true },
  cache: { filter: true, signal: true } satisfies OptionNames<CacheOptions>,
  mirror,
  copy: {
    ...mirror,
    destinationPrefix: true,
    extraKeys: true,
    operationsMax: true,
    onProgress: true,
    onCopied: true,
    callOptions: true,
  } satisfies OptionNames<CopyOptions>,
  snapshot: { allowStale: true, ...call } satisfies OptionNames<SnapshotOptions>,
  members: { serializable: true, ...call },
  addMember: { learner: true, ...call },
  instrument: { tracer: true, meter: true, api: true } satisfies OptionNames<InstrumentOptions>,
} as const;

/**
 * Every public function that takes options calls this before it does anything.
 *
 * @param what the function, for the message
 * @throws {EtcdError} `invalid-argument` if the options are not an object, or one of them is unknown
 */
export function refuseUnknown(what: string, options: unknown, kind: keyof typeof known): void {
  const problem = optionProblem(what, options, known[kind]);
  if (problem === undefined) return;
  const advice = 'lease' in known[kind] ? '. For a key that expires, pass { lease: await leases.grant(seconds) }' : '';
  throw invalidArgument(problem + advice);
}
