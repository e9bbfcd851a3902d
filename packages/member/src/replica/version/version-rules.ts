import {
  clusterVersionMin,
  clusterVersionOf,
  compareVersions,
  formatVersion,
  parseVersion,
  type SemanticVersion,
} from '@quorate/protocol/conventions';

function oldest(versions: readonly (string | undefined)[]): SemanticVersion | undefined {
  let result: SemanticVersion | undefined;
  for (const text of versions) {
    const version = text === undefined ? undefined : parseVersion(text);
    if (!version) return undefined;
    if (!result || compareVersions(version, result) < 0) result = version;
  }
  return result;
}

/**
 * Returns the version that the leader should propose, if any: the oldest member's version without its patch number. If
 * a member of a new cluster has not answered, the cluster starts at the lowest version, so that it can serve requests
 * at all. After that the version only increases, and only when every member has answered.
 */
export function decideClusterVersion(
  current: string | undefined,
  memberVersions: readonly (string | undefined)[],
): string | undefined {
  const least = oldest(memberVersions);
  const allowed = least && clusterVersionOf(least);
  if (current === undefined) return allowed ? formatVersion(allowed) : clusterVersionMin;
  const decided = parseVersion(current);
  if (!decided || !allowed || compareVersions(decided, allowed) >= 0) return undefined;
  return formatVersion(allowed);
}

/**
 * Returns the version to propose first in a downgrade, so that servers of the older version can replace the members one
 * by one; undefined once the cluster has that version.
 */
export function loweredVersion(current: string | undefined, target: string): string | undefined {
  const [from, to] = [parseVersion(current ?? ''), parseVersion(target)];
  return from && to && compareVersions(from, to) > 0 ? target : undefined;
}

/** Whether a downgrade is complete: the cluster is at its target version, and every member runs it. */
export function isDowngraded(
  current: string | undefined,
  target: string,
  memberVersions: readonly (string | undefined)[],
): boolean {
  const to = parseVersion(target);
  if (!to || current === undefined || loweredVersion(current, target) !== undefined) return false;
  return memberVersions.every((text) => {
    const version = parseVersion(text ?? '');
    return version !== undefined && compareVersions(clusterVersionOf(version), to) === 0;
  });
}
