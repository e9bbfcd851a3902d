import { NodeDisk } from '@quorate/node-ports';
import { EntryType, InternalRaftRequest } from '@quorate/protocol';
import { clusterVersionOf, compareVersions, parseVersion, type SemanticVersion } from '@quorate/protocol/conventions';
import { hasWal, readWal, validSnapshotRecords } from '@quorate/wal';

/**
 * The version from which on etcd understands every entry that a member replays from its log when it starts: those after
 * the last snapshot. `undefined` if any version does, or there is no log.
 */
export async function requiredVersion(
  directory: string,
  warn: (problem: string) => void,
): Promise<SemanticVersion | undefined> {
  const disk = new NodeDisk();
  if ((await disk.kind(directory)) === undefined || !(await hasWal(disk, directory))) return undefined;
  const from = (await validSnapshotRecords(disk, directory, () => {})).at(-1) ?? { index: 0, term: 0 };
  const { entries } = await readWal({ disk, directory, from, onShort: warn });
  let required: SemanticVersion | undefined;
  for (const { type, data } of entries) {
    if (type !== EntryType.EntryNormal || data.length === 0) continue;
    // The only request that etcd 3.5 does not know. It names a version itself.
    const { downgradeVersionTest } = InternalRaftRequest.decode(data);
    if (downgradeVersionTest === undefined) continue;
    const named = parseVersion(downgradeVersionTest.ver);
    for (const version of [firstVersion, named && clusterVersionOf(named)]) {
      if (version && (!required || compareVersions(version, required) > 0)) required = version;
    }
  }
  return required;
}

/** The version that introduced the request. */
const firstVersion: SemanticVersion = { major: 3, minor: 6, patch: 0 };
