import assert from 'node:assert/strict';
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';

async function tlsFiles() {
  const { TlsFiles } = await import('../../process/tls-files.ts');
  return new TlsFiles();
}

/** Starts a member that must end, and returns what it has printed. */
async function refusal(world: World, flags: readonly string[]): Promise<string> {
  const member = await world.member({ scheme: 'https', flags });
  member.start([member]);
  await eventually('end', () => !member.isRunning);
  await member.ended();
  return member.log.raw.filter((line) => !line.includes('"level":"info"')).join('\n');
}

/** Stops a member with `--auto-tls`, replaces its certificate and key, and expects it to make a valid pair. */
async function replacesOwnPair(member: MemberProcess, pair: { certificate: string; key: string }): Promise<void> {
  const folder = join(member.dataDir, 'fixtures/client');
  await member.stop();
  writeFileSync(join(folder, 'cert.pem'), pair.certificate);
  writeFileSync(join(folder, 'key.pem'), pair.key);
  member.restart();
  await member.ready();
  const { validFromDate } = new X509Certificate(readFileSync(join(folder, 'cert.pem')));
  assert.ok(validFromDate <= new Date(), 'the certificate is not valid yet');
}

const hasFuse = 'exec 3<>/dev/fuse';

/** Mounts a file system that never responds, like one whose server is gone. */
function hang(world: World, folder: string): void {
  const options = 'fd=3,rootmode=40000,user_id=0,group_id=0,allow_other';
  world.shell(`${hasFuse}; mount -ci -t fuse -o ${options} gone ${folder}; sleep 600 >&- 2>&- &`);
}

/** What systemd does for `MemoryDenyWriteExecute=yes`: prctl(PR_SET_MDWE). */
const denyWriteExecute = `syscall(${process.arch === 'x64' ? 157 : 167}, 65, 1, 0, 0, 0) == 0 or die $!; exec @ARGV`;

/** Certificates, keys and the settings of the process. */
export const filesAndSettings: readonly Scenario[] = [
  {
    name: 'a renewal may make the folder of certificates unreadable for a while',
    async run(world) {
      const files = await tlsFiles();
      const flags = files.memberFlags('server', 90).slice(0, 2);
      const member = await world.single({ scheme: 'https', flags });
      chmodSync(dirname(files.ca), 0);
      await sleep(5_000);
      const renewed = new X509Certificate(readFileSync(files.issue('server', 180))).fingerprint256;
      // The files are there, and change no more. Only their permissions do.
      chmodSync(join(dirname(files.ca), 'server.pem'), 0);
      chmodSync(dirname(files.ca), 0o700);
      await sleep(3_000);
      chmodSync(join(dirname(files.ca), 'server.pem'), 0o600);
      assert.ok(member.isRunning, 'the member has ended');
      const served = `openssl s_client -connect ${member.host}:2379 </dev/null | openssl x509 -fingerprint -sha256`;
      await eventually('new certificate', () => world.shell(served).includes(renewed));
      await writes([member]);
    },
  },
  {
    name: 'a member keeps serving while the folders around its data, its log output and its backups are unreadable',
    async run(world) {
      const folder = join(world.folder, 'other');
      mkdirSync(folder);
      const flags = [`--log-outputs=${folder}/log`];
      if (world.kind === 'quorate') flags.push(`--backup-to=${folder}/backups`);
      const member = await world.single({ flags });
      for (const each of [folder, member.folder]) chmodSync(each, 0);
      for (let second = 0; second < 12; second++) await Promise.all([writes([member]), sleep(1_000)]);
    },
  },
  {
    name: 'a member keeps serving while the file system of its certificates hangs',
    needs: hasFuse,
    async run(world) {
      const files = await tlsFiles();
      const member = await world.single({
        flags: [...files.memberFlags('server', 90).slice(0, 2), ...files.memberFlags('peer', 90)],
      });
      hang(world, dirname(files.ca));
      if (world.kind === 'quorate') await member.log.waitFor('a file system does not respond', 60_000);
      await writes([member]);
    },
  },
  {
    name: 'a member outlasts a time in which it can open no files',
    async run(world) {
      const member = await world.single({ scheme: 'https', flags: ['--auto-tls'] });
      world.shell(`prlimit --pid ${member.pid} --nofile=3:`);
      // Longer than the period of each timer that measures the process.
      await sleep(17_000);
      assert.ok(member.isRunning, 'the member has ended');
      world.shell(`prlimit --pid ${member.pid} --nofile=1024:`);
      await writes([member]);
    },
  },
  {
    name: 'users log in with tokens from an RSA key of 1,024 bits',
    async run(world) {
      const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 });
      const path = world.file('jwt.key', privateKey.export({ type: 'pkcs1', format: 'pem' }));
      const member = await world.single({ flags: [`--auth-token=jwt,priv-key=${path},sign-method=RS256`] });
      const root = { name: 'root', password: 'secret' };
      await call(member, 'auth/user/add', root);
      await call(member, 'auth/role/add', { name: 'root' });
      await call(member, 'auth/user/grant', { user: 'root', role: 'root' });
      await call(member, 'auth/enable');
      const { token } = await call<{ token: string }>(member, 'auth/authenticate', root);
      await call(member, 'kv/range', { key: btoa('a') }, token);
    },
  },
  {
    name: 'a member starts with MemoryDenyWriteExecute=yes',
    needs: `perl -e '${denyWriteExecute}' true`,
    difference: { listedAs: 'MemoryDenyWriteExecute', failsWith: /Set MemoryDenyWriteExecute=no/ },
    async run(world) {
      const member = await world.member();
      member.startThrough([...world.on(member), 'perl', '-e', denyWriteExecute]);
      member.start([member]);
      await member.ready();
    },
  },
  {
    name: '--auto-tls replaces a certificate from a clock that was ahead',
    etcdFails: 'keeps it',
    async run(world) {
      const { createCertificate } = await import('@quorate/go-net');
      const [notBefore, notAfter] = [new Date('2090-01-01'), new Date('2091-01-01')];
      const member = await world.single({ scheme: 'https', flags: ['--auto-tls'] });
      await replacesOwnPair(member, createCertificate({ hosts: [member.host], notBefore, notAfter }));
    },
  },
  {
    name: '--auto-tls replaces files that a power cut has left empty',
    etcdFails: 'does not start',
    async run(world) {
      const member = await world.single({ scheme: 'https', flags: ['--auto-tls'] });
      await replacesOwnPair(member, { certificate: '', key: '' });
    },
  },
  {
    name: 'the error about an empty or OpenSSH key file names the file',
    etcdFails: 'names no file',
    async run(world) {
      const certificate = `--cert-file=${(await tlsFiles()).issue('server', 90)}`;
      const empty = world.file('empty.key', '');
      const ssh = world.file(
        'ssh.key',
        '-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n',
      );
      for (const [path, problem] of [
        [empty, 'is empty'],
        [ssh, "is in OpenSSH's format"],
      ]) {
        const jwt = ['--auto-tls', `--auth-token=jwt,sign-method=RS256,priv-key=${path}`];
        for (const flags of [[certificate, `--key-file=${path}`], jwt]) {
          const said = await refusal(world, flags);
          assert.ok(said.includes(`${path} ${problem}`), said);
        }
      }
    },
  },
];
