import { endOfKeys } from '@quorate/bbolt/pages';
import { type Commit, readBucket } from './find-commits.ts';
import { type KeyRange, KeyRanges } from './key-ranges.ts';
import { bytesOf } from './read-history.ts';
import type { SalvageFinding } from './salvage-report.ts';

/** A bucket whose values change in place, so that only the newest commits know them. */
export interface MergedBucket {
  readonly entries: ReadonlyMap<string, Uint8Array>;
  /** The keys that those commits do not know. Their entries are from older ones. */
  readonly unknown: KeyRanges;
}

/** What the buckets of every database hold, and how to report their entries. */
const contents: Readonly<Record<string, { readonly what: string; readonly kind?: SalvageFinding['kind'] }>> = {
  alarm: { what: 'alarms' },
  auth: { what: 'whether authentication is on' },
  authRoles: { what: 'roles', kind: 'role' },
  authUsers: { what: 'users', kind: 'user' },
  cluster: { what: 'the cluster version' },
  lease: { what: 'leases', kind: 'lease' },
  members: { what: 'members' },
  members_removed: { what: 'removed members' },
  meta: { what: 'the log position' },
};

/** A restore replaces these, or the restored cluster does. */
const replaced = ['cluster', 'members', 'members_removed', 'meta'];

/** All buckets but `key`, each entry from the newest commit that knows it. `commits` has the newest first. */
export function mergeBuckets(commits: readonly Commit[]): Map<string, MergedBucket> {
  const names = new Set([...Object.keys(contents), ...commits.flatMap(({ file, root }) => file.bucketNames(root))]);
  names.delete('key');
  return new Map([...names].map((name) => [name, mergeBucket(commits, name)]));
}

function mergeBucket(commits: readonly Commit[], name: string): MergedBucket {
  const entries = new Map<string, Uint8Array>();
  let known = new KeyRanges();
  let current = known;
  for (const commit of commits) {
    const bucket = readBucket(commit, name);
    for (const [key, value] of bucket.entries) if (!known.has(key)) entries.set(key, value);
    known = new KeyRanges([...known.ranges, ...bucket.damaged.others(endOfKeys).ranges]);
    if (commit.index === commits[0]?.index) current = known;
  }
  return { entries, unknown: current.others(endOfKeys) };
}

/** What is not known about the buckets. */
export function describeBuckets(buckets: ReadonlyMap<string, MergedBucket>) {
  const findings: SalvageFinding[] = [];
  const doubts: string[] = [];
  const notes: string[] = [];
  for (const [name, { entries, unknown }] of buckets) {
    const { what, kind } = contents[name] ?? { what: `the bucket ${JSON.stringify(name)}` };
    const shown = (key: string) =>
      kind === 'lease' ? bytesOf(key).toString('hex') : JSON.stringify(bytesOf(key).toString());
    const describe = ({ from, to }: KeyRange) =>
      `The newest state of ${what}${from === '' ? '' : ` from ${shown(from)}`}${to === endOfKeys ? '' : ` up to ${shown(to)}`} cannot be read.`;
    for (const range of unknown.ranges) {
      if (replaced.includes(name)) notes.push(`${describe(range)} A restored cluster has its own.`);
      else if (name !== 'auth') doubts.push(`${describe(range)} Some may be missing or outdated.`);
      else doubts.push(`${describe(range)} Check it before clients can reach the restored cluster.`);
    }
    for (const key of entries.keys()) {
      if (kind && unknown.has(key))
        findings.push({ kind, name: bytesOf(kind === 'lease' ? shown(key) : key), state: 'uncertain' });
    }
  }
  return { findings, doubts, notes };
}
