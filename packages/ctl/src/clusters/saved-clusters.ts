import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { decodeText } from '@quorate/go-text/decode';
import { CtlError, exitCode } from '../ctl-error.ts';
import { systemReason } from '../text/system-reason.ts';

/** The flags with which a cluster is reached, by name. Lists are arrays, and everything else is as typed. */
export type SavedFlags = Readonly<Record<string, string | readonly string[]>>;

/** The content of the user's file with clusters. */
export interface SavedClusters {
  /** The one that commands talk to if they name no other. */
  readonly current?: string | undefined;
  readonly clusters: Readonly<Record<string, SavedFlags>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Where the file is; undefined for a user without a home. */
export function clustersFile({ XDG_CONFIG_HOME, HOME, USERPROFILE }: Environment): string | undefined {
  const home = HOME || USERPROFILE;
  const folder = XDG_CONFIG_HOME || (home && join(home, '.config'));
  return folder ? join(folder, 'quorate', 'clusters.json') : undefined;
}

/**
 * Reads the saved clusters. There are none if the file does not exist.
 *
 * @throws {CtlError} if it cannot be read
 */
export function readSavedClusters(environment: Environment): SavedClusters {
  const path = clustersFile(environment);
  const text = path === undefined ? undefined : textOf(path);
  if (text === undefined) return { clusters: {} };
  try {
    const { current, clusters = {} } = JSON.parse(text) as Partial<SavedClusters>;
    return { current, clusters };
  } catch (error) {
    // Node quotes the text around the mistake, which may be a password.
    const reason = (error as Error).message.replace(/, (\.\.\.)?".*/s, '');
    throw new CtlError(exitCode.error, `${path} is not valid JSON: ${reason}`);
  }
}

function textOf(path: string): string | undefined {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new CtlError(exitCode.error, `open ${path}: ${systemReason(error)}`);
  }
}

/** Replaces the file. Only its owner may read it, because it can contain passwords. */
export function writeSavedClusters(environment: Environment, saved: SavedClusters): void {
  const path = clustersFile(environment);
  if (path === undefined) throw new CtlError(exitCode.error, 'there is no directory for saved clusters: set HOME');
  const temporary = `${path}.${process.pid}`;
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeFileSync(temporary, `${JSON.stringify(saved, null, 2)}\n`, { mode: 0o600 });
    renameSync(temporary, path);
  } catch (error) {
    throw new CtlError(exitCode.error, `write ${path}: ${systemReason(error)}`);
  }
}
