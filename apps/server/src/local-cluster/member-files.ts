import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { decodeText } from '@quorate/go-text/decode';
import { ConfigError } from '../config/config-error.ts';
import { readConfig } from '../config/read-config.ts';
import { freePorts } from '../embed/free-ports.ts';
import { type MemberFlags, withFlags } from './member-flags.ts';

/** A member's configuration file, and what it says. */
export interface MemberFile {
  readonly path: string;
  readonly name: string;
  readonly clientUrl: string;
  /** Where its log goes, unless it is started by hand. */
  readonly logPath: string;
}

/** The configuration of a local cluster: one file for each member, in the folder that also has their data and logs. */
export interface MemberFiles {
  readonly folder: string;
  /** Whether the folder is to be deleted at the end. */
  readonly isTemporary: boolean;
  /** Why the cluster does not start at the port that was asked for; `undefined` if it does. */
  readonly portProblem: string | undefined;
  readonly members: readonly MemberFile[];
}

const host = '127.0.0.1';

/**
 * The ports for clients and peers of a member. By default, etcd's for the first member, and the same ones 20,000,
 * 30,000 … higher for the others; otherwise all follow `firstPort`.
 */
function wantedPorts(at: number, firstPort: number): number[] {
  if (firstPort !== 0) return [firstPort + 2 * at, firstPort + 2 * at + 1];
  return [2379, 2380].map((port) => port + (at === 0 ? 0 : (at + 1) * 10_000));
}

/**
 * Opens the configuration in a folder, or writes one for `count` members if there is none. An empty `folder` means a
 * temporary one, and `firstPort` 0 the default ports. Throws a `ConfigError` if the folder has a cluster of another
 * size or one whose ports are in use, or if a member would refuse `flags`.
 */
export async function openMemberFiles(
  folder: string,
  count: number,
  firstPort = 0,
  flags: MemberFlags = new Map(),
): Promise<MemberFiles> {
  const isTemporary = folder === '';
  const path = isTemporary ? mkdtempSync(join(tmpdir(), 'quorate-dev-')) : resolve(folder);
  const fileOf = (at: number) => join(path, `member${at + 1}.yml`);
  let existing = 0;
  while (existsSync(fileOf(existing))) existing++;
  if (existing === 0)
    await writeFiles(
      path,
      Array.from({ length: count }, (_, at) => fileOf(at)),
      firstPort,
    );
  else if (existing !== count)
    throw new ConfigError(
      'invalid',
      `${path} has a cluster of ${existing}: add --members=${existing}, or choose another --data-dir`,
    );
  else for (let at = 0; at < count; at++) await requireFreePorts(fileOf(at));
  const members = await Promise.all(Array.from({ length: count }, (_, at) => readMemberFile(fileOf(at), flags))).catch(
    (error) => {
      if (isTemporary) rmSync(path, { recursive: true });
      throw error;
    },
  );
  const isAsWanted = firstPort === 0 || members[0]?.clientUrl.endsWith(`:${firstPort}`);
  const reason = existing === 0 ? 'it is taken' : `the cluster in ${path} keeps its ports`;
  return { folder: path, isTemporary, members, portProblem: isAsWanted ? undefined : reason };
}

async function writeFiles(folder: string, paths: readonly string[], firstPort: number): Promise<void> {
  const ports = await freePorts(paths.flatMap((_, at) => wantedPorts(at, firstPort)));
  const urls = ports.map((port) => `http://${host}:${port}`);
  const members = paths.map((path, at) => ({
    path,
    name: `member${at + 1}`,
    clientUrl: urls[2 * at],
    peerUrl: urls[2 * at + 1],
  }));
  mkdirSync(folder, { recursive: true });
  for (const { path, name, clientUrl, peerUrl } of members) {
    const settings = {
      name,
      'data-dir': join(folder, `${name}.etcd`),
      'listen-client-urls': clientUrl,
      'advertise-client-urls': clientUrl,
      'listen-peer-urls': peerUrl,
      'initial-advertise-peer-urls': peerUrl,
      'initial-cluster': members.map((member) => `${member.name}=${member.peerUrl}`).join(),
    };
    const lines = Object.entries(settings).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
    writeFileSync(path, lines.join(''));
  }
}

/** Refuses before anything is written, because the files and logs may be those of a running cluster. */
async function requireFreePorts(path: string): Promise<void> {
  const config = await configOf(decodeText(readFileSync(path)), invalidFile(path));
  for (const url of [...config.listenClientUrls, ...config.listenPeerUrls]) {
    const port = url.host === host ? url.port : 0;
    if (port === 0 || (await freePorts([port]))[0] === port) continue;
    throw new ConfigError(
      'invalid',
      `port ${port} of ${config.name} is in use: either the cluster in ${dirname(path)} is running already, or another program has the port. Stop it, or choose another --data-dir`,
    );
  }
}

const invalidFile = (path: string) => `${path} is not a valid configuration of a member`;

/**
 * Reads a file as the member will, because its owner may have changed it. With flags, the member gets a copy that
 * contains them, so that they hold for this run only, and also when it is started again by hand.
 */
async function readMemberFile(path: string, flags: MemberFlags): Promise<MemberFile> {
  const logPath = path.replace(/yml$/, 'log');
  const text = decodeText(readFileSync(path));
  const own = await readMember(text, invalidFile(path));
  if (flags.size === 0) return { ...own, path, logPath };
  const copy = { path: path.replace(/yml$/, 'with-flags.yml'), text: withFlags(text, flags) };
  const member = await readMember(copy.text, 'the members cannot start with these flags');
  writeFileSync(copy.path, copy.text, { mode: 0o600 });
  return { ...member, path: copy.path, logPath };
}

async function readMember(text: string, refusal: string): Promise<Pick<MemberFile, 'name' | 'clientUrl'>> {
  const { name, advertiseClientUrls } = await configOf(text, refusal);
  return { name, clientUrl: advertiseClientUrls[0]?.text ?? '' };
}

async function configOf(text: string, refusal: string) {
  const words = ['--config-file', 'member.yml'];
  const plan = await readConfig({ words, environment: {}, readFile: () => text, versionText: () => '' });
  if (plan.action !== 'serve')
    throw new ConfigError('invalid', `${refusal}${'reason' in plan ? `: ${plan.reason}` : ''}`);
  return plan.config;
}
