import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, renameSync } from 'node:fs';
import { createCertificate } from '@quorate/go-net';
import type { MemberProcess } from '../../process/member-process.ts';
import { TlsFiles } from '../../process/tls-files.ts';
import { call, writes } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';
import { type Fault, leaderFirst } from './fault.ts';
import type { Signals } from './signals.ts';
import { needsSteeredDisk, steeredDisk } from './steered-disk.ts';

type Members = readonly [MemberProcess, MemberProcess, MemberProcess];

const dayMs = 86_400_000;

/** Each member's own peer certificate, key and CA file. */
class PeerFiles {
  readonly #world: World;
  readonly #authority = TlsFiles.authority('ca', 3650);

  constructor(world: World) {
    this.#world = world;
  }

  /** Starts three members with mutual TLS. */
  async cluster(): Promise<Members> {
    const members = await this.#world.three({ peerScheme: 'https' });
    for (const member of members) {
      this.renew(member);
      const flags = ['cert', 'key', 'trusted-ca'].map(
        (part) => `--peer-${part}-file=${this.#world.folder}/${member.name}.${part}`,
      );
      member.startWith([`--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`, ...flags]);
    }
    await writes(members);
    return members;
  }

  issue({ name, host }: MemberProcess, validMs = 365 * dayMs) {
    const validity = { notBefore: new Date(Date.now() - dayMs), notAfter: new Date(Date.now() + validMs) };
    const issuer = { commonName: 'ca', key: this.#authority.privateKey };
    const { certificate, key } = createCertificate({ commonName: name, hosts: [host], issuer, ...validity });
    return { cert: certificate, key };
  }

  write({ name }: MemberProcess, files: Partial<Record<'cert' | 'key' | 'trusted-ca', string>>): void {
    for (const [part, text] of Object.entries(files)) {
      renameSync(this.#world.file('next', text), `${this.#world.folder}/${name}.${part}`);
    }
  }

  /** The advice for certificates. */
  renew(member: MemberProcess): void {
    this.write(member, { ...this.issue(member), 'trusted-ca': this.#authority.certificate });
  }
}

/** Writes a key to a file, and returns the value of `--auth-token` for it. */
function jwtWithKey(world: World, name: string): string {
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  return `jwt,sign-method=EdDSA,priv-key=${world.file(name, key)}`;
}

/** `doctor` comes first, because it has the members check at once. */
async function expectRed(signals: Signals, text: RegExp, ...stuck: readonly MemberProcess[]): Promise<void> {
  await signals.named(text);
  await signals.answers((member) => (stuck.includes(member) ? 3 : 1));
  await signals.fired();
  for (const { endpoint } of signals.members) assert.equal((await fetch(`${endpoint}/readyz`)).status, 200);
}

async function expectCured(signals: Signals, member: MemberProcess): Promise<void> {
  await signals.well();
  await signals.answers(() => 0, [member]);
}

/** A fault of the peer certificates, after which no member could return. */
function ofCertificates(name: string, text: RegExp, spoil: (files: PeerFiles, members: Members) => void): Fault {
  return {
    condition: 'cannot-restart',
    name,
    alerts: ['QuorateCannotRestart'],
    isOnEtcd: true,
    async run(world, signals) {
      const files = new PeerFiles(world);
      const members = await signals.watch(await files.cluster());
      spoil(files, members);
      await expectRed(signals, text, ...members);
      for (const member of members) files.renew(member);
      await expectCured(signals, (await leaderFirst(members))[2]);
    },
  };
}

const caReplaced = ofCertificates(
  'the CA is replaced',
  /New connections from m1 to m2 and m3 fail.*authority/,
  (files, members) => {
    const { certificate } = TlsFiles.authority('successor', 3650);
    for (const member of members) files.write(member, { 'trusted-ca': certificate });
  },
);

export const ofRestarts: readonly Fault[] = [
  ofCertificates(
    "one host's peer certificate is copied to all",
    /valid for 10\.0\.0\.1, not 10\.0\.0\.2/,
    (files, members) => {
      const renewed = files.issue(members[0]);
      for (const member of members) files.write(member, renewed);
    },
  ),
  // Whom etcd trusts does not show from outside.
  { ...caReplaced, isOnEtcd: false },
  ofCertificates(
    'certificates are replaced without their keys',
    /m1 could not start again: .*(m1\.cert|cannot load)/,
    (files, members) => {
      for (const member of members) files.write(member, { cert: files.issue(member).cert });
    },
  ),
  ofCertificates(
    'certificates are empty',
    /m1 could not start again: .*(m1\.cert is empty|cannot load)/,
    (files, members) => {
      for (const member of members) files.write(member, { cert: '' });
    },
  ),
  ofCertificates('the peer certificates expire', /expired/, (files, members) => {
    for (const member of members) files.write(member, files.issue(member, 4_000));
  }),
  {
    condition: 'cannot-restart',
    name: 'a firewall blocks new connections to one member',
    alerts: ['QuorateCannotRestart'],
    needs: 'command -v nft',
    async run(world, signals) {
      const members = await signals.watch(await world.cluster());
      const chain = 'chain input { type filter hook input priority 0; tcp dport 2380 tcp flags == syn drop; }';
      world.shell(`nft 'table ip wall { ${chain}; }'`, members[2]);
      await expectRed(signals, /New connections from m1 to m3 fail.*firewall/, ...members);
      world.shell('nft delete table ip wall', members[2]);
      await expectCured(signals, members[2]);
    },
  },
  {
    condition: 'cannot-restart',
    name: "a follower's data directory is given to another user",
    alerts: ['QuorateDirectoryUnwritable'],
    async run(world, signals) {
      const [, , c] = await leaderFirst(await signals.watch(await world.cluster()));
      // A namespace that was made without privileges has no other user.
      world.shell(`chown -R 65534 ${c.dataDir} || chmod -R a-w ${c.dataDir}`);
      await expectRed(signals, new RegExp(`${c.name} could not start again: cannot create a file in .*chown -R`), c);
      world.shell(`chown -R 0 ${c.dataDir}; chmod -R u+w ${c.dataDir}`);
      await expectCured(signals, c);
    },
  },
  {
    condition: 'cannot-restart',
    name: 'a configuration file is spoilt in one way after the other',
    alerts: ['QuorateCannotRestart'],
    async run(world, signals) {
      const members = await world.three();
      const [a, b, c] = members;
      const authToken = jwtWithKey(world, 'token.key');
      const configure = (changes: object = {}) => {
        const urls = {
          'listen-client-urls': c.endpoint,
          'advertise-client-urls': c.endpoint,
          'listen-peer-urls': c.peerUrl,
          'initial-advertise-peer-urls': c.peerUrl,
        };
        const cluster = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
        const settings = { name: c.name, 'data-dir': c.dataDir, 'initial-cluster': cluster, 'auth-token': authToken };
        return world.file('m3.yaml', JSON.stringify({ ...settings, ...urls, ...changes }));
      };
      for (const member of [a, b])
        member.startWith([
          `--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`,
          `--auth-token=${authToken}`,
        ]);
      c.startWithOnly([`--config-file=${configure()}`]);
      await writes(members);
      await signals.watch(members);
      for (const [changes, text] of [
        [{ 'election-timeout': 'soon' }, /m3\.yaml.*Correct the configuration file/],
        [{ 'force-new-cluster': true }, /would leave the others/],
        [{ 'data-dir': `${c.dataDir}-new` }, /data-new/],
        [{ 'auth-token': `${authToken}.gone` }, /token\.key\.gone/],
        [{ 'log-outputs': [`${world.folder}/gone/log`] }, /cannot create a file in .*gone/],
        [{ 'listen-peer-urls': 'http://10.0.0.9:2380' }, /10\.0\.0\.9/],
      ] as const) {
        configure(changes);
        await signals.named(text);
        assert.equal((await signals.ctl('doctor', '--can-stop=m3')).status, 3);
      }
      await signals.fired();
      configure();
      await expectCured(signals, c);
    },
  },
  {
    condition: 'cannot-restart',
    name: 'the file system with the token key hangs',
    alerts: ['QuorateCannotRestart'],
    needs: needsSteeredDisk,
    async run(world, signals) {
      // This disk hangs only below a folder of that name.
      const folder = `${world.folder}/keys`;
      mkdirSync(folder);
      const disk = steeredDisk(world, { name: 'keys', folder });
      mkdirSync(`${folder}/segments`);
      const members = await signals.watch(
        await world.cluster({ flags: [`--auth-token=${jwtWithKey(world, 'keys/segments/key')}`] }),
      );
      disk.set('hang', true);
      await expectRed(signals, /m1 could not start again: the file system of .*key does not respond/, ...members);
      await writes(members);
      disk.set('hang', false);
      await signals.well();
    },
  },
  {
    condition: 'cannot-restart',
    name: 'neither a slow renewal nor a pulled cable counts, but a key that stays missing',
    alerts: ['QuorateCannotRestart'],
    async run(world, signals) {
      const files = new PeerFiles(world);
      const [a, b, c] = await signals.watch(await files.cluster());
      const { cert, key } = files.issue(a);
      files.write(a, { cert });
      assert.equal((await call<{ is_pending?: boolean }>(a, 'support/checkstart')).is_pending, true);
      files.write(a, { key });
      assert.equal((await signals.ctl('doctor')).status, 0);
      for (const { log } of [a, b, c]) assert.ok(!log.raw.includes('rejected'), log.tail());
      world.setCable(c, 'down');
      await signals.ctl('doctor');
      world.setCable(c, 'up');
      await signals.well();
      for (const { log } of [a, b, c]) assert.ok(!log.raw.includes('could not start again'), log.tail());
      world.shell('rm m1.key');
      await signals.named(/m1 could not start again: open .*m1\.key/);
      await signals.answers((member) => (member === a ? 3 : 0));
      await signals.fired();
      files.renew(a);
    },
  },
];
