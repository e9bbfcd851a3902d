import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRealEtcd, freePort, realEtcdProgram } from '@quorate/real-etcd';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { type MemberOptions, MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';
import { hasManyCases } from './programs/cases.ts';
import { inRepository } from './programs/repository.ts';
import type { ServerKind } from './programs/server-program.ts';
import { Authority, type KeyKind, type Pair, untidy } from './tls-probes/authority.ts';
import { probeClient } from './tls-probes/client-probes.ts';
import { clientPairs, type Findings, Prober, probeCertificates, probeHandshakes } from './tls-probes/port-probes.ts';

/** The probes that may differ, what we must answer, and the words of the reference that say so. */
const differences: readonly (readonly [probe: RegExp, ours: string, listed: string])[] = [
  [/: resumption of /, 'new session', 'Sessions are not resumed'],
  [/^server with ML-DSA/, 'served', 'ML-DSA works'],
  [/^server with P-224/, 'does not start', 'A P-224 key stops the start'],
  [/^(clients|peers|proxy): certificate P-224/, 'refused refused', 'TLS 1.2 refuses P-224 keys'],
  [/^(clients|peers|proxy): certificates sent/, 'with the authority', 'Chains are completed from the CA file'],
  [/^peers: ALPN h2/, 'refused', 'The peer port has no HTTP/2'],
  [/^peers: ALPN http\/1.1 h2/, 'http/1.1', 'The peer port has no HTTP/2'],
  [/^while /, 'served', 'Unusable files keep their old contents'],
  [/^after the CA file is replaced/, 'served', 'CA files are reloaded'],
  [/extra authorities alone: server$/, 'trusted', 'Without a CA file, `NODE_EXTRA_CA_CERTS` counts'],
  [/^the SDK .*: server name/, 'address.invalid', '`@quorate/client` sends the server name `address.invalid`'],
];

/** Node.js would obey these, and Go knows none of them. */
const lax = {
  NODE_OPTIONS: '--tls-min-v1.0 --tls-cipher-list=ALL:@SECLEVEL=0 --no-warnings',
  NODE_TLS_REJECT_UNAUTHORIZED: '0',
};

const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const authority = new Authority('authority');
const good = authority.issue('client', 'RSA-2048');
const programOf = (kind: ServerKind, tool = false) =>
  kind === 'etcd'
    ? realEtcdProgram(tool ? 'etcdctl' : 'etcd', '3.7')
    : inRepository(tool ? 'bin/quoratectl' : 'bin/quorate');

function write(name: string, contents: string | Buffer): string {
  writeFileSync(join(folder, `${name}.new`), contents);
  renameSync(join(folder, `${name}.new`), join(folder, name));
  return join(folder, name);
}

const pairFlags = (name: string, { cert, key }: Pair, [certFlag, keyFlag] = ['cert-file', 'key-file']) => [
  `--${certFlag}=${write(`${name}.pem`, untidy(cert))}`,
  `--${keyFlag}=${write(`${name}.key`, untidy(key))}`,
];

const ca = write('ca.pem', untidy(authority.cert));

const optionsOf = (kind: ServerKind, flags: readonly string[]): MemberOptions => ({
  kind,
  program: [programOf(kind)],
  scheme: 'https',
  environment: lax,
  flags: ['--heartbeat-interval=20', '--election-timeout=200', ...flags],
});

const under = (title: string, found: Findings): Findings =>
  Object.fromEntries(Object.entries(found).map(([name, value]) => [`${title}: ${name}`, value]));

/** Probes both sides, and fails on a difference that is not listed. Resolves with our findings. */
async function compare(probe: (kind: ServerKind) => Promise<Findings>): Promise<Findings> {
  const [ours, theirs] = await Promise.all([probe('quorate'), probe('etcd')]);
  const reference = readFileSync(inRepository('docs/reference.md'), 'utf8').replace(/\s+/g, ' ');
  const expected = { ...theirs };
  for (const name of Object.keys(theirs)) {
    const [, value, listed = ''] = differences.find(([pattern]) => pattern.test(name)) ?? [];
    if (value === undefined) continue;
    expect.soft(reference.includes(listed), `docs/reference.md says "${listed}"`).toBe(true);
    expect.soft(theirs[name], `${name} still differs`).not.toBe(value);
    expected[name] = value;
  }
  expect(ours).toEqual(expected);
  return ours;
}

describe.runIf('path' in findRealEtcd('etcd', '3.7'))('TLS differs from that of etcd 3.7 only as listed', () => {
  it('at the ports for clients and peers, and at the gRPC proxy', async () => {
    const [rsa, ecdsa, revoked] = [authority.issue('', 'RSA-2048'), authority.issue(''), authority.issue('revoked')];
    const pairs = { ...clientPairs(authority), revoked };
    const crl = write('crl', authority.revoke(revoked));
    const mutual = [...pairFlags('rsa', rsa), `--trusted-ca-file=${ca}`, `--client-crl-file=${crl}`];
    const ofPeers = mutual.map((flag) => flag.replace(/^--(client-)?/, '--peer-'));
    const toMember = [`--cacert=${ca}`, ...pairFlags('ecdsa', ecdsa, ['cert', 'key'])];
    const withoutCa = pairFlags('ecdsa', ecdsa);
    const ours = await compare(async (kind) => {
      const flags = [...mutual, ...ofPeers, '--client-cert-auth', '--peer-client-cert-auth'];
      await using member = await MemberProcess.single({ ...optionsOf(kind, flags), peerScheme: 'https' });
      const start = (own: readonly string[]) =>
        startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`, ...toMember, ...own], {
          program: [programOf(kind)],
        });
      await using proxy = await start(mutual);
      await using open = await MemberProcess.single(optionsOf(kind, withoutCa));
      const found: Findings = {};
      const ports = {
        clients: member.clientPort,
        peers: member.peerPort,
        proxy: proxy.clientPort,
        open: open.clientPort,
      };
      for (const [title, port] of Object.entries(ports)) {
        const prober = new Prober(port, good);
        Object.assign(
          found,
          under(title, { ...(await probeHandshakes(prober)), ...(await probeCertificates(prober, pairs)) }),
        );
      }
      return found;
    });
    expect(ours).toMatchObject({
      'clients: certificate P-256': 'served served',
      'clients: certificate revoked': 'refused refused',
      'peers: certificate P-256': 'served served',
      'peers: renegotiation': 'refused',
      'proxy: certificate P-256': 'served served',
      'open: certificate none': 'served served',
    });
  });

  it('while files are replaced', async () => {
    const [first, second, third] = [authority.issue('first'), authority.issue('second'), authority.issue('third')];
    const successor = new Authority('successor');
    const [early, late] = [authority.issue('early'), authority.issue('late')];
    const ours = await compare(async (kind) => {
      const crl = write(`${kind}.crl`, authority.revoke(early));
      const ownCa = write(`${kind}-ca.pem`, authority.cert);
      const flags = [...pairFlags(kind, first), `--trusted-ca-file=${ownCa}`, `--client-crl-file=${crl}`];
      await using member = await MemberProcess.single(optionsOf(kind, flags));
      const prober = new Prober(member.clientPort, good);
      const presented = () => prober.handshake({}, (socket) => socket.getPeerX509Certificate()?.subject ?? '');
      const until = (condition: () => Promise<boolean>) => vi.waitUntil(condition, { timeout: 60_000, interval: 100 });
      const found: Findings = { 'before its revocation': await prober.ask(late) };
      const old = { maxVersion: 'TLSv1.2', ...late } as const;
      const sessions = [
        { ...late, ...(await prober.session(late)) },
        { ...old, ...(await prober.session(old)) },
      ];

      write(`${kind}.pem`, second.cert);
      write(`${kind}.crl`, authority.revoke(early, late));
      await until(async () => (await prober.ask(late)) === 'refused');
      found['while certificate and key do not match'] = await prober.ask();

      write(`${kind}.key`, second.key);
      await until(async () => (await presented()) === new X509Certificate(second.cert).subject);
      found['with a session from before its revocation'] = (
        await Promise.all(sessions.map((each) => prober.ask(each)))
      ).join(' ');

      rmSync(crl);
      pairFlags(kind, third);
      await until(async () => (await presented()) === new X509Certificate(third.cert).subject);
      found['revoked, while the list is missing'] = await prober.ask(late);
      found['while the list is missing'] = await prober.ask();

      write(`${kind}.crl`, authority.revoke(early));
      write(`${kind}-ca.pem`, authority.cert + successor.cert);
      pairFlags(kind, first);
      await until(async () => (await presented()) === new X509Certificate(first.cert).subject);
      found['after the CA file is replaced'] = await prober.ask(successor.issue('client'));
      return found;
    });
    expect(ours['before its revocation']).toBe('served');
  });

  it.each<KeyKind>(hasManyCases ? ['Ed448', 'P-224', 'ML-DSA'] : ['Ed448', 'ML-DSA'])(
    'with a key of type %s',
    async (keyKind) => {
      const issuer = keyKind === 'ML-DSA' ? new Authority('post-quantum', keyKind) : authority;
      const pair = issuer.issue('server', keyKind);
      const flags = [...pairFlags('kind', pair), `--trusted-ca-file=${write('kind-ca.pem', issuer.cert)}`];
      await compare(async (kind) => {
        await using member = await MemberProcess.prepare(optionsOf(kind, flags));
        member.start([member]);
        const ask = () => new Prober(member.clientPort, keyKind === 'ML-DSA' ? pair : good).ask();
        return { [`server with ${keyKind}`]: await member.ready().then(ask, () => 'does not start') };
      });
    },
  );

  describe('in clients', () => {
    const stranger = new Authority('stranger');
    const strangers = { NODE_EXTRA_CA_CERTS: write('stranger.pem', stranger.cert) };
    const own = pairFlags('nameless', authority.issue(''), ['cert', 'key']);
    const patient = ['--dial-timeout=60s', '--command-timeout=60s'];
    const local = async () => `127.0.0.1:${await freePort()}`;
    type Command = (kind: ServerKind, url: string, hasCa: boolean) => Promise<string[]>;
    const tool =
      (...words: string[]): Command =>
      async (kind, url, hasCa) => [
        ...[
          programOf(kind, true),
          `--endpoints=${url}`,
          ...patient,
          ...(hasCa ? [`--cacert=${ca}`, ...own] : []),
          ...words,
        ],
      ];
    const clients: Record<string, Command> = {
      'a short command': tool('get', 'key'),
      'the SDK': tool('watch', 'key'),
      'the gRPC proxy': async (kind, url, hasCa) => [
        ...[programOf(kind), 'grpc-proxy', 'start', `--endpoints=${url}`, `--listen-addr=${await local()}`],
        ...(hasCa ? [`--cacert=${ca}`, ...own] : []),
      ],
      'a member': async (kind, url, hasCa) => {
        const [peers, clientUrl] = [`http://${await local()}`, `http://${await local()}`];
        return [
          ...[programOf(kind), '--name=a', `--data-dir=${mkdtempSync(join(folder, 'data-'))}`],
          ...[
            `--initial-cluster=a=${peers},b=${url}`,
            `--listen-peer-urls=${peers}`,
            `--initial-advertise-peer-urls=${peers}`,
          ],
          ...[`--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`],
          ...(hasCa ? [`--peer-trusted-ca-file=${ca}`] : []),
        ];
      },
    };
    const situations = [
      { title: 'an unknown server', hasCa: false, more: {}, issuer: stranger, verdict: 'refused' },
      { title: 'a known server', hasCa: true, more: {}, issuer: authority, verdict: 'trusted' },
      {
        title: 'extra authorities beside a CA file',
        hasCa: true,
        more: strangers,
        issuer: stranger,
        verdict: 'refused',
      },
      { title: 'extra authorities alone', hasCa: false, more: strangers, issuer: stranger, verdict: 'trusted' },
    ];
    const cases = Object.entries(clients).flatMap(([client, command], index) =>
      situations
        .slice(0, hasManyCases || index === 0 ? undefined : 1)
        .map((situation) => ({ client, command, ...situation })),
    );

    it.each(cases)('$client with $title', async ({ client, command, title, hasCa, more, issuer, verdict }) => {
      const ours = await compare(async (kind) => {
        const found = await probeClient(
          (url) => command(kind, url, hasCa),
          { ...lax, ...more },
          issuer.issue('server'),
        );
        return under(`${client} with ${title}`, found);
      });
      expect(ours[`${client} with ${title}: server`]).toBe(verdict);
    });
  });
});
