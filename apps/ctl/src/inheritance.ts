import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { losslessText } from '@quorate/go-text';

// What this process got from its parent, and Node does not pass on faithfully. Only Linux has the originals.

/** Node puts this in the place of bytes that are not UTF-8. */
const replacement = '\ufffd';

/** The arguments as `losslessText`; `undefined` if bytes may have been lost, and the system cannot tell. */
export function exactArguments(): readonly string[] | undefined {
  const decoded = process.argv.slice(2);
  return decoded.some((word) => word.includes(replacement)) ? originals('cmdline')?.slice(-decoded.length) : decoded;
}

/** The environment, with its values as `losslessText`. */
export function exactEnvironment(): NodeJS.ProcessEnv {
  const env = { ...process.env };
  if (!Object.values(env).some((value) => value?.includes(replacement))) return env;
  for (const variable of originals('environ') ?? []) {
    const [name = '', value] = variable.split(/=(.*)/s);
    if (env[name]?.includes(replacement)) env[name] = value;
  }
  return env;
}

/**
 * The inherited descriptors above 2, which Node would close for a child. Call this before anything is opened. Node's
 * own are then its event queues, and the pipes with both ends in this process that it has created after the first.
 */
export function inheritedDescriptors(): number[] {
  const open = (unlessMissing(() => readdirSync('/proc/self/fd')) ?? [])
    .map((name) => ({ fd: Number(name), target: unlessMissing(() => readlinkSync(`/proc/self/fd/${name}`)) ?? '' }))
    .filter(({ target }) => target !== '');
  const firstOwn = Math.min(...open.filter(({ target }) => target.startsWith('anon_inode:')).map(({ fd }) => fd));
  const later = open.filter(({ fd }) => fd >= firstOwn);
  // The link has the permissions of the descriptor, so they differ for the two ends of a pipe.
  const modeOf = (fd: number) => lstatSync(`/proc/self/fd/${fd}`).mode;
  const own = later.filter(
    ({ fd, target }) =>
      target.startsWith('anon_inode:') ||
      (target.startsWith('pipe:') && later.some((end) => end.target === target && modeOf(end.fd) !== modeOf(fd))),
  );
  return open.filter((each) => each.fd > 2 && !own.includes(each)).map(({ fd }) => fd);
}

function originals(file: 'cmdline' | 'environ'): string[] | undefined {
  return unlessMissing(() =>
    losslessText(readFileSync(`/proc/self/${file}`))
      .split('\0')
      .slice(0, -1),
  );
}

function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
