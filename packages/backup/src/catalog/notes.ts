import type { BackupTarget } from '../target/backup-target.ts';
import type { Catalog, Check } from './catalog.ts';
import { checkName, damageNoteName, requestPrefix, type Timeline } from './names.ts';

/** The newest successful check of a cluster's backups; undefined if there was none. */
export function lastCheck(catalogs: readonly Catalog[]): Check | undefined {
  return catalogs.flatMap(({ checks }) => checks.slice(-1)).sort((a, b) => b.atMs - a.atMs)[0];
}

/** Stores beside the backups that a revision was restored and compared, in place of earlier checks. */
export async function storeCheck(
  target: BackupTarget,
  { timeline, checks }: Pick<Catalog, 'timeline' | 'checks'>,
  revision: number,
  atMs: number,
): Promise<void> {
  const name = checkName(timeline, revision, atMs);
  await target.put(name, new Uint8Array(0));
  if (checks.length > 0) await target.remove(checks.map((check) => check.name).filter((each) => each !== name));
}

/** Tells everybody who lists the target that objects cannot be read. The writer then takes a base backup. */
export async function reportDamage(target: BackupTarget, timeline: Timeline, names: readonly string[]): Promise<void> {
  for (const name of names) await target.put(damageNoteName(timeline, name), new Uint8Array(0));
}

/** Asks the writer of a timeline for a base backup, and returns the request's name. `id` is a number used once. */
export async function requestBase(target: BackupTarget, timeline: Timeline, id: number): Promise<string> {
  const name = `${requestPrefix(timeline, 'base')}${Math.trunc(id).toString(16)}`;
  await target.put(name, new Uint8Array(0));
  return name;
}

/** The same for a new timeline, which a restore takes without asking although others with this id are there. */
export async function requestDefault(target: BackupTarget, timeline: Timeline, id: number): Promise<string> {
  const name = `${requestPrefix(timeline, 'default')}${Math.trunc(id).toString(16)}`;
  await target.put(name, new Uint8Array(0));
  return name;
}
