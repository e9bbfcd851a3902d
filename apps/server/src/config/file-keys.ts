import { protectingFlags } from './access-flags.ts';
import { type FlagName, isFlagName } from './flags.ts';
import { type FormerFlag, formerFlags } from './former-flags.ts';
import { compared, similarFlag } from './similar-name.ts';

type Section = Readonly<Record<string, FlagName>>;

/** The keys of the nested sections, and the corresponding flags. */
const sections = {
  'client-transport-security': {
    'cert-file': 'cert-file',
    'key-file': 'key-file',
    'client-cert-file': 'client-cert-file',
    'client-key-file': 'client-key-file',
    'client-cert-auth': 'client-cert-auth',
    'trusted-ca-file': 'trusted-ca-file',
    'auto-tls': 'auto-tls',
    'allowed-cn': 'client-cert-allowed-cn',
    'allowed-hostname': 'client-cert-allowed-hostname',
  },
  'peer-transport-security': {
    'cert-file': 'peer-cert-file',
    'key-file': 'peer-key-file',
    'client-cert-file': 'peer-client-cert-file',
    'client-key-file': 'peer-client-key-file',
    'client-cert-auth': 'peer-client-cert-auth',
    'trusted-ca-file': 'peer-trusted-ca-file',
    'auto-tls': 'peer-auto-tls',
    'allowed-cn': 'peer-cert-allowed-cn',
    'allowed-hostname': 'peer-cert-allowed-hostname',
    'skip-client-san-verification': 'peer-skip-client-san-verification',
  },
  'socket-options': { 'reuse-port': 'socket-reuse-port', 'reuse-address': 'socket-reuse-address' },
  'discovery-config': { token: 'discovery-token' },
  'discovery-config.client': {
    endpoints: 'discovery-endpoints',
    'request-timeout': 'discovery-request-timeout',
    'dial-timeout': 'discovery-dial-timeout',
    'keepalive-time': 'discovery-keepalive-time',
    'keepalive-timeout': 'discovery-keepalive-timeout',
  },
  'discovery-config.client.secure': {
    cert: 'discovery-cert',
    key: 'discovery-key',
    cacert: 'discovery-cacert',
    'insecure-transport': 'discovery-insecure-transport',
    'insecure-skip-tls-verify': 'discovery-insecure-skip-tls-verify',
  },
  'discovery-config.client.auth': { username: 'discovery-user', password: 'discovery-password' },
} as const satisfies Readonly<Record<string, Section>>;

const keysOfSections: ReadonlyMap<string, Section> = new Map(Object.entries(sections));

/** Where the flags stand that are in a section. */
const pathsOfFlags: ReadonlyMap<string, string> = new Map(
  [...keysOfSections].flatMap(([section, keys]) =>
    Object.entries(keys).map(([key, flag]): [string, string] => [flag, `${section}.${key}`]),
  ),
);

/** As in etcd, these flags only work on the command line. */
const notInFile: ReadonlySet<string> = new Set(['raft-read-timeout', 'raft-write-timeout', 'discovery-fallback']);

/** The keys that lead to a flag in a configuration file; undefined if it only works on the command line. */
export function pathInFile(name: FlagName): readonly string[] | undefined {
  return notInFile.has(name) ? undefined : (pathsOfFlags.get(name) ?? name).split('.');
}

/** etcd accepts this key. It loosens a check that client certificates are not subject to. */
const keyWithoutEffect = 'client-transport-security.skip-client-san-verification';

/** What a key in a configuration file stands for. */
export type FileKey =
  | { readonly is: 'section' }
  | { readonly is: 'flag'; readonly flag: FlagName }
  | { readonly is: 'former'; readonly former: FormerFlag }
  | { readonly is: 'ignored' }
  /** `meant` is the key that the user probably means; without it, the port could be open to everybody. */
  | { readonly is: 'misspelt-access-rule' | 'misspelt-directory'; readonly meant: string }
  | { readonly is: 'unknown'; readonly meant: string | undefined };

/** Finds the meaning of a key. As in etcd, upper and lower case are the same. */
export function fileKey(section: string, typed: string): FileKey {
  const key = typed.toLowerCase();
  const path = section === '' ? key : `${section}.${key}`;
  if (keysOfSections.has(path)) return { is: 'section' };
  if (path === keyWithoutEffect) return { is: 'ignored' };
  const keys = keysOfSections.get(section);
  if (keys !== undefined) {
    const flag = Object.hasOwn(keys, key) ? keys[key] : undefined;
    return flag === undefined ? unknownIn(section, keys, key) : { is: 'flag', flag };
  }
  const meant = pathsOfFlags.get(key);
  if (meant !== undefined) return { is: protectingFlags.has(key) ? 'misspelt-access-rule' : 'unknown', meant };
  if (isFlagName(key) && !notInFile.has(key)) return { is: 'flag', flag: key };
  const former = formerFlags.get(key);
  if (former !== undefined) return { is: 'former', former };
  const flag = similarFlag(key);
  if (flag === 'data-dir' || flag === 'wal-dir') return { is: 'misspelt-directory', meant: flag };
  if (flag && protectingFlags.has(flag)) return { is: 'misspelt-access-rule', meant: pathOfFlag(flag) };
  const similar = compared(key, transportSections).find(({ name, edits }) => edits <= name.length / 4);
  return similar ? { is: 'misspelt-access-rule', meant: similar.name } : { is: 'unknown', meant: undefined };
}

/** Where a flag stands in the file, such as `peer-transport-security.cert-file`. */
export function pathOfFlag(flag: FlagName): string {
  return pathsOfFlags.get(flag) ?? flag;
}

const transportSections = ['client-transport-security', 'peer-transport-security'] as const;

function unknownIn(section: string, keys: Section, key: string): FileKey {
  const names = compared(key, Object.keys(keys));
  // A key that is written from memory, such as `trusted-ca-cert`, has the right words but is many edits away.
  const words = key.split(/[^a-z]+/);
  const similar =
    names.find(({ edits }) => edits <= 2) ??
    names.find(({ name }) => name.split('-').filter((word) => words.includes(word)).length >= 2) ??
    names.find(({ share }) => share >= 0.7);
  const isTransport = transportSections.some((name) => name === section);
  return similar
    ? { is: isTransport ? 'misspelt-access-rule' : 'unknown', meant: `${section}.${similar.name}` }
    : { is: 'unknown', meant: undefined };
}
