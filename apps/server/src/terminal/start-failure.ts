import { userInfo } from 'node:os';
import { dirname, resolve } from 'node:path';
import { shellCommand } from '@quorate/go-text';
import { startupFiles } from '@quorate/node-ports/blocking';
import { DiskError } from '@quorate/ports';
import type { EtcdUrl } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { type AddressFlags, isListenError, type ListenError, listenFailure } from './listen-failure.ts';
import type { PlainMessage } from './plain-message.ts';

/** The flags needed to run a second member next to one that uses all the defaults. */
const secondMember =
  '--name second --listen-client-urls http://localhost:12379 --advertise-client-urls http://localhost:12379 ' +
  '--listen-peer-urls http://localhost:12380 --initial-advertise-peer-urls http://localhost:12380';

/** The start of the log message about data from a newer release; the rest can stand on its own. */
const newerDataPrefix = 'invalid downgrade; server version is lower than determined cluster version: ';

/**
 * Explains in a sentence why a member could not start, and what to do about it. `server` is the command that starts a
 * member.
 */
export function startFailure(error: unknown, config: ServerConfig, server = 'quorate'): PlainMessage {
  const { code, message } = error as NodeJS.ErrnoException;
  if (isListenError(error)) return memberListenFailure(error, config, server);
  if (error instanceof DiskError) {
    if (isPermission(error.cause)) return noPermission(config);
    if (isFileInTheWay(error, config)) return fileInTheWay(error.path, config);
  }
  if (code === 'locked') {
    return {
      text: `Another quorate or etcd is already using the data in ${resolve(config.dataDir)}.`,
      advice: 'Stop it first, or choose another folder with --data-dir.',
    };
  }
  if (message?.startsWith(newerDataPrefix)) {
    return {
      text: `The data in ${resolve(config.dataDir)} was written by a newer release: ${message.slice(newerDataPrefix.length)}.`,
    };
  }
  return { text: `The member could not start: ${message ?? error}` };
}

function memberListenFailure(error: ListenError, config: ServerConfig, server: string): PlainMessage {
  const failure = listenFailure(error, addressFlags(error.port, config));
  const isDefault = (error.port === 2379 || error.port === 2380) && config.name === 'default';
  if (error.code !== 'EADDRINUSE' || !isDefault) return failure;
  return { text: failure.text, advice: `Stop it, or run this member alongside it:\n${server} ${secondMember}` };
}

function addressFlags(port: number | undefined, config: ServerConfig): AddressFlags {
  const has = (urls: readonly EtcdUrl[]) => urls.some((url) => url.port === port);
  if (has(config.listenPeerUrls)) return { listen: 'listen-peer-urls', advertise: 'initial-advertise-peer-urls' };
  if (has(config.listenMetricsUrls)) return { listen: 'listen-metrics-urls' };
  if (has(config.listenClientHttpUrls)) return { listen: 'listen-client-http-urls' };
  return { listen: 'listen-client-urls', advertise: 'advertise-client-urls' };
}

/** `ENOTDIR` if there is a file above the folder, `EEXIST` if there is one in its place. */
function isFileInTheWay({ cause, path }: DiskError, config: ServerConfig): boolean {
  const { code } = (cause ?? {}) as NodeJS.ErrnoException;
  return code === 'ENOTDIR' || (code === 'EEXIST' && resolve(path) === resolve(config.walDir));
}

function fileInTheWay(path: string, config: ServerConfig): PlainMessage {
  const { dedicatedWalDir, dataDir } = config;
  const isWal = dedicatedWalDir !== '' && resolve(path).startsWith(resolve(dedicatedWalDir));
  let file = resolve(path);
  while (!startupFiles.existsSync(file)) file = dirname(file);
  return {
    text: `The ${isWal ? 'log' : 'data'} cannot be stored in ${resolve(isWal ? dedicatedWalDir : dataDir)}: ${file} is a file, not a folder.`,
    advice: `Choose another folder with --${isWal ? 'wal-dir' : 'data-dir'}.`,
  };
}

function isPermission(cause: unknown): boolean {
  const { code } = (cause ?? {}) as NodeJS.ErrnoException;
  return code === 'EACCES' || code === 'EPERM';
}

function noPermission(config: ServerConfig): PlainMessage {
  const folder = resolve(config.dataDir);
  const user = userInfo().username;
  const give = startupFiles.existsSync(folder)
    ? `sudo chown -R ${shellCommand(user, folder)}`
    : `sudo install -d -o ${shellCommand(user, folder)}`;
  return {
    text: `${user} may not write to ${folder}.`,
    advice: `Choose another folder with --data-dir, or give this one to ${user}:\n${give}`,
  };
}
