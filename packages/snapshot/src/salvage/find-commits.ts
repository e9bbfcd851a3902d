import { type DamagedFile, endOfKeys, type TreeRoot, bucketNameText as textOfBytes } from '@quorate/bbolt/pages';
import { readCompactMarks } from '@quorate/protocol/conventions';
import { compareText, type KeyRange, KeyRanges } from './key-ranges.ts';

/** What is left of a small bucket. */
export interface BucketRemains {
  readonly entries: ReadonlyMap<string, Uint8Array>;
  /** The keys of which it is not known whether they exist. */
  readonly damaged: KeyRanges;
}

/** One commit of a file: the cluster's state after a log entry, as far as it can be read. */
export interface Commit {
  readonly file: DamagedFile;
  readonly root: TreeRoot;
  /** The index of that entry. */
  readonly index: number;
  /** Records up to this revision may have been compacted. */
  readonly scheduled: number;
  /** Up to this revision, they have been. */
  readonly finished: number;
}

/**
 * The commits of a file that can be read, the newest first. `hasLatest` is false if the file may have had a later one.
 * Without its meta pages, the newest root page in the file stands in for them.
 */
export function findCommits(file: DamagedFile): { readonly commits: Commit[]; readonly hasLatest: boolean } {
  const described = file.commits.map((root) => commitAt(file, root));
  const commits = described.filter((commit) => commit !== undefined);
  const hasLatest = described.length === 2 && described[0] !== undefined;
  if (hasLatest) return { commits, hasLatest };
  const candidates = commits.map((commit) => ({ commit, last: lastRecordOf(commit) }));
  for (const page of file.intactPages((id) => file.commits.some(({ rootId }) => rootId === id), true)) {
    const root = { rootId: page.id, rootChecksum: page.checksumForParent() };
    // The first bucket of every database. Without it, this is only a part of a root.
    const commit =
      textOfBytes(page.count > 0 ? page.key(0) : page.bytes) === 'alarm' ? commitAt(file, root) : undefined;
    if (commit) candidates.push({ commit, last: lastRecordOf(commit) });
  }
  // A restore starts the index anew, but not the revision.
  candidates.sort((left, right) => compareText(right.last, left.last) || right.commit.index - left.commit.index);
  const best = candidates[0]?.commit;
  const isNewer = best !== undefined && commits.every(({ index }) => index < best.index);
  return { commits: isNewer ? [best, ...commits] : commits, hasLatest };
}

export function readBucket({ file, root }: Pick<Commit, 'file' | 'root'>, name: string): BucketRemains {
  const entries = new Map<string, Uint8Array>();
  const damaged: KeyRange[] = [];
  for (const { from, to, leaf } of file.pieces(root, name)) {
    if (leaf === undefined) damaged.push({ from, to });
    for (let index = 0; leaf !== undefined && index < leaf.count; index++) {
      if (!leaf.isBucket(index)) entries.set(textOfBytes(leaf.key(index)), leaf.value(index));
    }
  }
  return { entries, damaged: new KeyRanges(damaged) };
}

function commitAt(file: DamagedFile, root: TreeRoot): Commit | undefined {
  const { entries, damaged } = readBucket({ file, root }, 'meta');
  const index = entries.get('consistent_index');
  if (index?.length !== 8 || damaged.overlaps({ from: '', to: endOfKeys })) return undefined;
  const { scheduled = 0, finished = 0 } = readCompactMarks({ get: (_, key) => entries.get(textOfBytes(key)) });
  const compacted = Math.max(scheduled, finished);
  return { file, root, index: Number(Buffer.from(index).readBigUInt64BE()), scheduled: compacted, finished };
}

/** The revision key of its last record, or of one shortly before. */
function lastRecordOf({ file, root }: Commit): string {
  const [piece] = file.pieces(root, 'key', true);
  return piece?.leaf?.count ? textOfBytes(piece.leaf.key(piece.leaf.count - 1)) : (piece?.from ?? '');
}
