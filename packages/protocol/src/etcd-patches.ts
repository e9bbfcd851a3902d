import { formatVersion, parseVersion } from './etcd-version.ts';

/**
 * By minor version of etcd 3, the first patch release that checks a log entry's permissions and alarms in full. Earlier
 * ones apply some writes that later ones and Quorate refuse.
 */
const fullChecksSince: Readonly<Record<number, number>> = { 5: 36, 6: 14, 7: 1 };

/** The release to which an etcd must be upgraded before it runs beside Quorate; undefined if it is new enough. */
export function wantedEtcd(text: string): string | undefined {
  const version = parseVersion(text);
  if (version?.major !== 3) return undefined;
  const minor = Math.max(5, version.minor);
  const patch = fullChecksSince[minor];
  if (patch === undefined || (minor === version.minor && version.patch >= patch)) return undefined;
  return formatVersion({ major: 3, minor, patch });
}
