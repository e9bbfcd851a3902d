import { open, readdir, readlink, stat } from 'node:fs/promises';
import { SocketAddress } from 'node:net';
import { endianness } from 'node:os';

/** A socket of any process that listens on a TCP port. */
export interface PortHolder {
  readonly host: string;
  readonly inode: string;
}

/** The state of a socket that listens, in the kernel's tables. */
const listening = '0A';

/** Who listens on a port, as far as Linux tells. Empty on other systems. */
export async function holdersOf(port: number): Promise<PortHolder[]> {
  const holders: PortHolder[] = [];
  for (const table of ['tcp', 'tcp6']) {
    await using file = await open(`/proc/self/net/${table}`).catch(() => undefined);
    for await (const line of file?.readLines({ autoClose: false }) ?? []) {
      const [, local = '', , state, , , , , , inode = ''] = line.trim().split(/\s+/);
      const [address = '', portText] = local.split(':');
      if (portText === undefined) continue;
      // The connections follow, and there may be very many.
      if (state !== listening) break;
      if (Number.parseInt(portText, 16) === port) holders.push({ host: hostOf(address), inode });
    }
  }
  return holders;
}

/**
 * Whether the socket may belong to the process that has this database open. A process of another user or container
 * cannot be seen, and may.
 */
export async function mayServe({ inode }: PortHolder, databasePath: string): Promise<boolean> {
  const database = await stat(databasePath, { bigint: true }).catch((error: NodeJS.ErrnoException) => error);
  if (database instanceof Error) return database.code !== 'ENOENT';
  let isSeen = false;
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    const paths = (await readdir(`/proc/${pid}/fd`).catch(() => [])).map((name) => `/proc/${pid}/fd/${name}`);
    const targets = await Promise.all(paths.map((path) => readlink(path).catch(() => '')));
    if (!targets.includes(`socket:[${inode}]`)) continue;
    isSeen = true;
    for (const path of paths.filter((_, at) => targets[at]?.startsWith('/'))) {
      const file = await stat(path, { bigint: true }).catch(() => undefined);
      if (file?.ino === database.ino && file.dev === database.dev) return true;
    }
  }
  return !isSeen;
}

/** One spelling for each IP address. */
export function canonicalHost(host: string): string {
  if (!host.includes(':')) return host;
  return new SocketAddress({ address: host.replace(/%.*/, ''), family: 'ipv6' }).address.replace(
    /^::ffff:(?=.*\.)/,
    '',
  );
}

/** The kernel prints an address as words of 32 bits in the machine's byte order. */
function hostOf(words: string): string {
  const bytes = Buffer.from(words, 'hex');
  if (endianness() === 'LE') bytes.swap32();
  return bytes.length === 4 ? bytes.join('.') : canonicalHost(bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:'));
}
