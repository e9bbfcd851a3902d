import { parseBoolean } from '@quorate/go-text';
import { startupFiles } from '@quorate/node-ports/blocking';
import { ConfigError, type ConfigNotice } from './config-error.ts';
import { type FeatureGate, parseGatePairs } from './feature-gates.ts';
import { type FlagKind, flag } from './flag-kind.ts';
import { type FlagInput, type FlagName, flagDefinition } from './flags.ts';

/** A flag of etcd 3.5 or 3.6 that 3.7 has renamed, turned into a feature gate, or removed. */
export type FormerFlag = { readonly kind: FlagKind<unknown> } & (
  | { readonly is: 'renamed'; readonly flag: FlagName }
  | { readonly is: 'gate'; readonly gate: FeatureGate }
  | { readonly is: 'removed'; readonly feature: string }
);

const booleanKind = flag.boolean(false, '').kind;
const stringKind = flag.string('', '').kind;
const numberKind = flag.unsigned(0, '').kind;

const renamed = (flag: FlagName): FormerFlag => ({ is: 'renamed', flag, kind: flagDefinition(flag).kind });
const gate = (gate: FeatureGate): FormerFlag => ({ is: 'gate', gate, kind: booleanKind });
const removed = (feature: string, kind: FlagKind<unknown>): FormerFlag => ({ is: 'removed', feature, kind });

/** These flags started with `experimental-`. */
const graduated: readonly FlagName[] = [
  'bootstrap-defrag-threshold-megabytes',
  'compact-hash-check-time',
  'compaction-batch-limit',
  'compaction-sleep-interval',
  'corrupt-check-time',
  'distributed-tracing-address',
  'distributed-tracing-instance-id',
  'distributed-tracing-sampling-rate',
  'distributed-tracing-service-name',
  'downgrade-check-time',
  'enable-distributed-tracing',
  'max-learners',
  'memory-mlock',
  'peer-skip-client-san-verification',
  'snapshot-catchup-entries',
  'warning-apply-duration',
  'warning-unary-request-duration',
  'watch-progress-notify-interval',
];

/** Every former flag by its name. Installers such as kubeadm, kubespray and RKE2 still use some of them. */
export const formerFlags: ReadonlyMap<string, FormerFlag> = new Map([
  ...graduated.map((name) => [`experimental-${name}`, renamed(name)] as const),
  // Configuration files spell it like this.
  ['experimental-snapshot-catch-up-entries', renamed('snapshot-catchup-entries')],
  ['experimental-initial-corrupt-check', gate('InitialCorruptCheck')],
  ['experimental-compact-hash-check-enabled', gate('CompactHashCheck')],
  ['experimental-enable-lease-checkpoint', gate('LeaseCheckpoint')],
  ['experimental-enable-lease-checkpoint-persist', gate('LeaseCheckpointPersist')],
  ['experimental-txn-mode-write-with-shared-buffer', gate('TxnModeWriteWithSharedBuffer')],
  ['experimental-stop-grpc-service-on-defrag', gate('StopGRPCServiceOnDefrag')],
  ['experimental-set-member-localaddr', gate('SetMemberLocalAddr')],
  ['enable-v2', removed('the v2 API', booleanKind)],
  ['experimental-enable-v2v3', removed('the v2 API', stringKind)],
  ['discovery', removed('v2 discovery', stringKind)],
  ['discovery-proxy', removed('v2 discovery', stringKind)],
  ['proxy', removed('the v2 proxy', stringKind)],
  ...['dial-timeout', 'failure-wait', 'read-timeout', 'refresh-interval', 'write-timeout'].map(
    (name) => [`proxy-${name}`, removed('the v2 proxy', numberKind)] as const,
  ),
]);

/** A former flag that was given on the command line, as a variable or as a key. */
export interface FormerSetting {
  readonly name: string;
  readonly former: FormerFlag;
  /** Has passed the check of `former.kind`. */
  readonly value: string;
  /** The name as it was written: `--proxy`, `ETCD_PROXY` or `proxy`. */
  readonly written: string;
  /** Says how to set a flag in the same place, with this value if there is one. */
  advice(flag: FlagName, value?: string): string;
}

/**
 * Adds former settings to the given flags under their present names, with one warning for each. If both names are
 * given, the present one counts. Of two former settings for the same thing, the later one counts.
 */
export function withFormerSettings(
  present: ReadonlyMap<FlagName, FlagInput>,
  settings: readonly FormerSetting[],
): { readonly given: ReadonlyMap<FlagName, FlagInput>; readonly notices: readonly ConfigNotice[] } {
  const given = new Map(present);
  const presentGates = parseGatePairs(String(present.get('feature-gates') ?? ''));
  const notices = settings.map(({ former, value, written, advice }): ConfigNotice => {
    if (former.is === 'removed') {
      return { level: 'warn', message: `${written} has no effect, because ${former.feature} has been removed` };
    }
    const [flag, pair] =
      former.is === 'gate' ? (['feature-gates', `${former.gate}=${parseBoolean(value)}`] as const) : [former.flag];
    const successor = former.is === 'gate' ? `the feature gate ${former.gate}` : flag;
    if (former.is === 'gate' ? presentGates.has(former.gate) : present.has(flag)) {
      const message = `${written} is ignored, because its successor, ${successor}, is set too`;
      return { level: 'warn', message, fields: { 'what-to-do': `remove ${written}` } };
    }
    given.set(flag, pair === undefined ? value : `${given.get(flag) ?? ''},${pair}`);
    const message = `${written} is deprecated; it still works, and its successor is ${successor}`;
    return { level: 'warn', message, fields: { 'what-to-do': `${advice(flag, pair)} instead` } };
  });
  return { given, notices };
}

/**
 * Refuses the first start with v2 discovery or as a v2 proxy: without them, the member would serve an empty cluster of
 * its own. A member that has a log ignores both, as in etcd. Throws a `ConfigError`.
 */
export function refuseRemovedBootstrap(settings: readonly FormerSetting[], walDir: string): void {
  for (const { name, value, written } of settings) {
    const instead = name === 'discovery' ? '--initial-cluster or --discovery-endpoints' : 'grpc-proxy or gateway';
    const isUsed = name === 'discovery' ? value !== '' : name === 'proxy' && value !== '' && value !== 'off';
    if (isUsed && !startupFiles.existsSync(walDir)) {
      throw new ConfigError('invalid', `${written} needs the v2 API, which has been removed; use ${instead} instead`);
    }
  }
}
