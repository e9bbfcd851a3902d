import { opensslCiphers } from './cipher-suites.ts';
import { ConfigError } from './config-error.ts';
import { type EtcdUrl, isBindable, isSecure } from './etcd-url.ts';
import type { FlagName, FlagValues } from './flags.ts';
import { parseLogLevel } from './log-level.ts';
import { TlsSetupError } from './tls-setup-error.ts';

/** etcd refuses longer timeouts, because the cluster could be without a leader for minutes. */
const electionTimeoutMsMax = 50_000;

/** An election timeout must tolerate a few late heartbeats. */
const heartbeatsPerElectionMin = 5;

/** The sampling rate is given per million traces. */
const samplingRateMax = 1_000_000;

const tlsVersions = new Set(['', 'TLS1.2', 'TLS1.3']);

function refuse(message: string): never {
  throw new ConfigError('invalid', message);
}

/** Checks combinations of flags, and what etcd checks after parsing. Throws a `ConfigError` with etcd's text. */
export function validateFlags(values: FlagValues, given: ReadonlySet<FlagName>): void {
  if (values['discovery-fallback'] === 'proxy') {
    refuse('v2 proxy is deprecated, and --discovery-fallback can\'t be configured as "proxy"');
  }
  validateLogging(values);
  validateUrls(values);
  validateBootstrap(values, given);
  validateTimes(values);
  if (given.has('listen-client-urls') && !given.has('advertise-client-urls')) {
    refuse('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  }
  validateCompaction(values);
  validateTracing(values);
  validateTls(values);
}

function validateLogging(values: FlagValues): void {
  if (values.logger !== 'zap') refuse(`unknown logger option "${values.logger}"; --logger can only be zap`);
  if (parseLogLevel(values['log-level']) === undefined) {
    // etcd cannot log in this case: it prints the reason and exits with status 2.
    const message = `unrecognized level: "${values['log-level']}"; --log-level is one of debug, info, warn, error, panic, fatal`;
    throw new ConfigError('usage', message);
  }
  if (values['log-format'] !== 'json' && values['log-format'] !== 'console') {
    refuse(`unknown log format: ${values['log-format']}, supported values json, console`);
  }
  const outputs = values['log-outputs'];
  if (outputs.length > 1 && outputs.includes('default')) refuse('multi logoutput for "default" is not supported yet');
  if (values['enable-log-rotation']) {
    const files = outputs.filter((output) => !['default', 'stderr', 'stdout', 'systemd/journal'].includes(output));
    if (files.length !== 1 || outputs.length !== 1) {
      refuse('--log-outputs requires a single file path when --log-rotate-config-json is defined');
    }
  }
}

function validateUrls(values: FlagValues): void {
  const listening = [
    ...values['listen-peer-urls'],
    ...values['listen-client-urls'],
    ...values['listen-client-http-urls'],
    ...values['listen-metrics-urls'],
  ];
  for (const url of listening) {
    if (!isBindable(url)) refuse(`expected IP in URL for binding (${url.text})`);
  }
  validateAdvertised('initial-advertise-peer-urls', values['initial-advertise-peer-urls']);
  validateAdvertised('advertise-client-urls', values['advertise-client-urls']);
  const secureMetrics = values['listen-metrics-urls'].find((url) => url.scheme === 'https');
  const haveKeyPair = (values['cert-file'] !== '' && values['key-file'] !== '') || values['auto-tls'];
  if (secureMetrics !== undefined && !haveKeyPair) {
    refuse('client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url');
  }
}

function validateAdvertised(flagName: FlagName, urls: readonly EtcdUrl[]): void {
  for (const url of urls) {
    if (url.host === '') refuse(`--${flagName} "${url.text}" must be "host:port" (missing host in address)`);
  }
}

function validateBootstrap(values: FlagValues, given: ReadonlySet<FlagName>): void {
  if (values.name === '') {
    refuse('couldn\'t find local name "" in the initial cluster configuration; --name must not be empty');
  }
  const chosen = [
    given.has('initial-cluster'),
    values['discovery-srv'] !== '',
    values['discovery-endpoints'].length > 0,
  ].filter(Boolean).length;
  if (chosen > 1) {
    refuse(
      'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery-endpoints" or "discovery-srv"',
    );
  }
  const endpoints = values['discovery-endpoints'].length > 0;
  const token = values['discovery-token'] !== '';
  if (endpoints !== token) refuse('both --discovery-token and --discovery-endpoints must be set');
}

function validateTimes(values: FlagValues): void {
  const heartbeat = values['heartbeat-interval'];
  const election = values['election-timeout'];
  if (heartbeat === 0) refuse('--heartbeat-interval must be >0 (set to 0ms)');
  if (election === 0) refuse('--election-timeout must be >0 (set to 0ms)');
  if (heartbeatsPerElectionMin * heartbeat > election) {
    refuse(`--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`);
  }
  if (election > electionTimeoutMsMax) {
    refuse(`--election-timeout[${election}ms] is too long, and should be set less than ${electionTimeoutMsMax}ms`);
  }
  if (values['compact-hash-check-time'] <= 0) refuse('--compact-hash-check-time must be >0 (set to 0s)');
}

function validateCompaction(values: FlagValues): void {
  const mode = values['auto-compaction-mode'];
  if (mode === '') refuse('undefined auto-compaction-mode');
  if (mode !== 'periodic' && mode !== 'revision') {
    refuse(`unknown auto-compaction-mode "${mode}"; --auto-compaction-mode is periodic or revision`);
  }
}

function validateTracing(values: FlagValues): void {
  if (!values['enable-distributed-tracing']) return;
  const rate = values['distributed-tracing-sampling-rate'];
  const refuseRate = (reason: string) => refuse(`distributed tracing configurition is not valid: (${reason})`);
  if (rate < 0) refuseRate('tracing sampling rate must be positive');
  if (rate > samplingRateMax) refuseRate(`tracing sampling rate must be less than ${samplingRateMax}`);
}

function validateTls(values: FlagValues): void {
  // As in etcd, this is checked even if nothing is encrypted, so that a misspelt suite does not go unnoticed.
  try {
    opensslCiphers(values['cipher-suites']);
  } catch (error) {
    if (!(error instanceof TlsSetupError)) throw error;
    refuse(`--cipher-suites: ${error.message}`);
  }
  const minVersion = values['tls-min-version'];
  const maxVersion = values['tls-max-version'];
  for (const version of [minVersion, maxVersion]) {
    if (!tlsVersions.has(version)) refuse(`unexpected TLS version "${version}" (must be one of: TLS1.2, TLS1.3)`);
  }
  if (minVersion === 'TLS1.3' && maxVersion === 'TLS1.2') {
    refuse(`min version (${minVersion}) is greater than max version (${maxVersion})`);
  }
  if (minVersion === 'TLS1.3' && values['cipher-suites'].length > 0) {
    refuse('cipher suites cannot be configured when only TLS1.3 is enabled');
  }
  if ((values['auto-tls'] || values['peer-auto-tls']) && values['self-signed-cert-validity'] === 0) {
    refuse('selfSignedCertValidity is invalid,it should be greater than 0');
  }
  const clientUrls = [
    ...values['listen-client-urls'],
    ...values['listen-client-http-urls'],
    ...values['listen-metrics-urls'],
  ];
  const clientPairs: readonly [FlagName, FlagName][] = [
    ['cert-file', 'key-file'],
    ['client-cert-file', 'client-key-file'],
  ];
  const pairs: readonly [FlagName, FlagName][] = [
    // As in etcd, client certificates are ignored if no client URL is encrypted.
    ...(clientUrls.some(isSecure) ? clientPairs : []),
    ['peer-cert-file', 'peer-key-file'],
    ['peer-client-cert-file', 'peer-client-key-file'],
  ];
  for (const [certificate, key] of pairs) {
    if ((values[certificate] === '') !== (values[key] === '')) {
      refuse(`--${certificate} and --${key} must both be present (or both be absent)`);
    }
  }
}
