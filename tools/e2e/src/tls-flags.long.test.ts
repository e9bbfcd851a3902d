import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRealEtcd, freePort, realEtcdProgram } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';
import { Authority } from './tls-probes/authority.ts';
import { probeClient } from './tls-probes/client-probes.ts';
import { admission, type Combination, clients, listeners, sampleOf, titleOf } from './tls-probes/flag-combinations.ts';
import { Prober } from './tls-probes/port-probes.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-flags-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function write(name: string, contents: string | Buffer): string {
  writeFileSync(join(folder, name), contents);
  return join(folder, name);
}

const authority = new Authority('authority');
const own = authority.issue('');
/** The list revokes the second, and the allowed common name excludes the third. */
const callers = { known: authority.issue('known'), revoked: authority.issue('known'), other: authority.issue('other') };
const [cert, key, ca] = [write('own.pem', own.cert), write('own.key', own.key), write('ca.pem', authority.cert)];
const crl = write('crl', authority.revoke(callers.revoked));

const programOf = (kind: ServerKind, name: 'etcd' | 'etcdctl' = 'etcd') =>
  kind === 'etcd' ? realEtcdProgram(name, '3.7') : inRepository(`bin/${name.replace('etcd', 'quorate')}`);

function flagsOf({ program, flags }: Combination): string[] {
  const peer = program === 'peers' ? 'peer-' : '';
  const ofClient = program === 'discovery' ? 'discovery-' : '';
  const spelt: Record<string, string> = {
    'cert-file': `${peer}cert-file=${cert}`,
    'key-file': `${peer}key-file=${key}`,
    'trusted-ca-file': `${peer}trusted-ca-file=${ca}`,
    'crl-file': `${peer || 'client-'}crl-file=${crl}`,
    'allowed-cn': `${peer || 'client-'}cert-allowed-cn=known`,
    'allowed-hostname': `${peer || 'client-'}cert-allowed-hostname=elsewhere.test`,
    'min-1.3': 'tls-min-version=TLS1.3',
    'max-1.2': 'tls-max-version=TLS1.2',
    suites: `${program === 'grpc-proxy' ? 'listen-' : ''}cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256`,
    cert: `${ofClient}cert=${cert}`,
    key: `${ofClient}key=${key}`,
    cacert: `${ofClient}cacert=${ca}`,
  };
  return flags.map((name) => `--${spelt[name] ?? `${peer}${ofClient}${name}`}`);
}

/** The flags of a member by itself, on ports of its own. */
function memberFlags({ dataDir, endpoint, peerUrl }: MemberProcess, client = endpoint, peer = peerUrl): string[] {
  return [
    ...[`--data-dir=${dataDir}`, '--heartbeat-interval=20', '--election-timeout=100', '--unsafe-no-fsync'],
    ...[`--listen-client-urls=${client}`, `--advertise-client-urls=${endpoint}`],
    ...[`--listen-peer-urls=${peer}`, `--initial-advertise-peer-urls=${peerUrl}`],
  ];
}

/** Who is served at each URL, or `refusal`. */
type Outcome = Readonly<Record<string, readonly string[]>> | typeof refusal;
const refusal = 'does not start';

async function listen(kind: ServerKind, combination: Combination, upstream: string): Promise<Outcome> {
  const { program, urls } = combination;
  await using server = await MemberProcess.prepare({ kind, program: [programOf(kind)] });
  const ports = new Map<string, number>();
  for (const url of urls) ports.set(url, await freePort());
  const listed = (pattern: RegExp) =>
    urls
      .filter((url) => pattern.test(url))
      .map((url) => `${url.split(' ').at(-1)}://127.0.0.1:${ports.get(url)}`)
      .join();
  const [main, metrics, web] = [listed(/^http/), listed(/^metrics/), listed(/^web/)];
  const given = (flag: string, value: string) => (value === '' ? [] : [`--${flag}=${value}`]);
  const proxy = [program, 'start', `--listen-addr=127.0.0.1:${ports.get('any')}`, `--endpoints=${upstream}`];
  const member = [...given('listen-metrics-urls', metrics), ...given('listen-client-http-urls', web)];
  const starts: Record<string, readonly [readonly string[], string?]> = {
    clients: [[...memberFlags(server, main || undefined), ...member]],
    peers: [memberFlags(server, undefined, main)],
    'grpc-proxy': [[...proxy, '--advertise-client-url=', ...given('metrics-addr', metrics)], 'started gRPC proxy'],
    gateway: [proxy, 'ready to proxy client requests'],
  };
  const [words = [], line] = starts[program] ?? [];
  server.startWithOnly([...words, ...flagsOf(combination)]);
  await server.ready(line).catch((error) => {
    if (server.isRunning) throw error;
  });
  const outcome: Record<string, string[]> = {};
  for (const [url, port] of ports) outcome[url] = server.isRunning && !url.endsWith('unixs') ? await served(port) : [];
  if (server.isRunning) return outcome;
  if (kind === 'quorate')
    expect(server.log.raw.join('\n'), 'a refusal is no crash').not.toMatch(/invariant|\bat .*:\d+:\d+/i);
  return refusal;
}

async function served(port: number): Promise<string[]> {
  const prober = new Prober(port, { cert: '', key: '' });
  const results = { 'plain text': await prober.askInPlainText(), 'no certificate': await prober.ask() };
  for (const [name, pair] of Object.entries(callers)) Object.assign(results, { [name]: await prober.ask(pair) });
  return Object.entries(results).flatMap(([name, result]) => (result === 'served' ? [name] : []));
}

/** Whom the flags ask to keep out of a URL. One that says `http` asks for nothing, and a gateway checks nobody. */
function unwanted({ program, flags }: Combination, url: string): string[] {
  if (url.endsWith('http') || program === 'gateway') return [];
  const has = (...names: readonly string[]) => names.some((name) => flags.includes(name));
  return [
    ...(url.endsWith('https') || has('cert-file', 'key-file', 'auto-tls', ...admission) ? ['plain text'] : []),
    ...(has(...admission) ? ['no certificate'] : []),
    ...(has('crl-file') ? ['revoked'] : []),
    ...(has('allowed-cn') ? ['other'] : []),
    ...(has('allowed-hostname') ? Object.keys(callers) : []),
  ];
}

const intruders = (combination: Combination, outcome: Outcome) =>
  Object.entries(outcome === refusal ? {} : outcome).flatMap(([url, names]) =>
    names.filter((name) => unwanted(combination, url).includes(name)).map((name) => `${name} at ${url}`),
  );

/** etcd then admits callers that the probes cannot be: those with a certificate of any public authority. */
const trustsPublicAuthorities = ({ urls, flags }: Combination) =>
  urls.some((url) => url.endsWith('s')) &&
  flags.includes('client-cert-auth') &&
  !flags.some((name) => /^(trusted-ca-file|allowed-)/.test(name));

/** Where we differ from etcd without protecting less, by title, and the words of the reference that say so. */
const differences: readonly (readonly [RegExp, string])[] = [
  [/^grpc-proxy at any with auto-tls trusted-ca-file/, 'accepts `--auto-tls` with a CA'],
  [/^grpc-proxy at \w+ with cacert/, '`--cacert` without `--cert`'],
  [/^grpc-proxy .* suites min-1.3$/, 'suites beside TLS 1.3 alone'],
  [/^(quoratectl|discovery) at any with insecure-skip-tls-verify$/, 'Skipping verification does not turn TLS on'],
];

function expectLikeEtcd(title: string, ours: unknown, theirs: unknown): void {
  const [, listed] = differences.find(([pattern]) => pattern.test(title)) ?? [];
  if (listed === undefined) {
    expect(ours).toEqual(theirs);
    return;
  }
  expect(ours, 'it still differs').not.toEqual(theirs);
  expect(readFileSync(inRepository('docs/reference.md'), 'utf8').replace(/\s+/g, ' ')).toContain(listed);
}

/** The first connection to a server whose certificate is a stranger's. */
async function connect(kind: ServerKind, combination: Combination): Promise<string | undefined> {
  await using member = await MemberProcess.prepare();
  const [scheme] = combination.urls;
  const command = async (url: string) => {
    const at = url.replace('https://', scheme === 'any' ? '' : `${scheme}://`);
    const commands: Record<string, readonly string[]> = {
      quoratectl: [
        programOf(kind, 'etcdctl'),
        `--endpoints=${at}`,
        '--dial-timeout=60s',
        '--command-timeout=60s',
        'get',
        'key',
      ],
      'grpc-proxy': [
        ...[programOf(kind), 'grpc-proxy', 'start', `--endpoints=${at}`, '--advertise-client-url='],
        `--listen-addr=127.0.0.1:${member.clientPort}`,
      ],
      discovery: [programOf(kind), ...memberFlags(member), `--discovery-endpoints=${at}`, '--discovery-token=token'],
    };
    return [...(commands[combination.program] ?? []), ...flagsOf(combination)];
  };
  return probeClient(command, {}, new Authority('stranger').issue('server')).then(
    ({ server }) => server,
    (error: Error) => (error.message.includes('did not connect') ? refusal : Promise.reject(error)),
  );
}

const titled = (combinations: readonly Combination[]) => combinations.map((each) => [titleOf(each), each] as const);

describe.runIf('path' in findRealEtcd('etcd', '3.7'))('a TLS flag protects or stops the start, beside etcd 3.7', () => {
  let upstream: MemberProcess;
  beforeAll(async () => {
    upstream = await MemberProcess.single({ kind: 'etcd', program: [programOf('etcd')] });
  });
  afterAll(() => upstream[Symbol.asyncDispose]());

  const always = [
    'grpc-proxy at any with trusted-ca-file',
    'grpc-proxy at any with crl-file',
    'grpc-proxy at any, metrics https with no flags',
    'clients at web https with no flags',
    'clients at http, metrics unixs with no flags',
    'clients at https, http, metrics https, metrics http with cert-file key-file crl-file',
    'clients at https, http, metrics https, metrics http with cert-file key-file trusted-ca-file crl-file allowed-cn',
    'peers at https, http with cert-file key-file allowed-cn',
  ];

  it.each(titled(sampleOf(listeners, 6, always)))('listening: %s', async (title, combination) => {
    const start = (kind: ServerKind) => listen(kind, combination, upstream.endpoint);
    const [ours, theirs] = await Promise.all([start('quorate'), start('etcd')]);
    expect(intruders(combination, ours)).toEqual([]);
    // Where etcd lets in whom the flags exclude, it is no model.
    if (trustsPublicAuthorities(combination)) expect(ours).toBe(refusal);
    else if (intruders(combination, theirs).length === 0) expectLikeEtcd(title, ours, theirs);
  });

  it.each(titled(sampleOf(clients, 4, ['discovery at https with insecure-skip-tls-verify'])))(
    'connecting: %s',
    async (title, combination) => {
      const [ours, theirs] = await Promise.all([connect('quorate', combination), connect('etcd', combination)]);
      const { urls, flags } = combination;
      const asksForTls =
        urls[0] === 'https' || flags.some((name) => /^(cert|key|cacert|insecure-transport)/.test(name));
      if (asksForTls && urls[0] !== 'http') expect(ours).not.toBe('plain text');
      if (!flags.includes('insecure-skip-tls-verify')) expect(ours).not.toBe('trusted');
      expectLikeEtcd(title, ours, theirs);
    },
  );
});
