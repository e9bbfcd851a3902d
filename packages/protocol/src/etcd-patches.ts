import { formatVersion, parseVersion } from './etcd-version.ts';
import { fullChecksIn } from './unsafe-writes.ts';

/** The release to which an etcd must be upgraded before it runs beside Quorate; undefined if it is new enough. */
export function wantedEtcd(text: string): string | undefined {
  const version = parseVersion(text);
  if (version?.major !== 3) return undefined;
  const minor = Math.max(5, version.minor);
  const patch = fullChecksIn(minor);
  if (patch === 0 || (minor === version.minor && version.patch >= patch)) return undefined;
  return formatVersion({ major: 3, minor, patch });
}
