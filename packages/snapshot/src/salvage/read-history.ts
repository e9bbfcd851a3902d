import {
  type DamagedFile,
  type Entry,
  endOfKeys,
  type Page,
  type PageReference,
  type Piece,
  bucketNameText as textOfBytes,
} from '@quorate/bbolt/pages';
import { crc32c } from '@quorate/crc32c';
import { KeyValue } from '@quorate/protocol';
import { isRevisionKey, isTombstoneKey, mainOf, revisionKey, revisionKeyBytes } from '@quorate/protocol/conventions';
import type { Commit } from './find-commits.ts';
import { greater, type KeyRange, KeyRanges } from './key-ranges.ts';

/** What a commit has left of the bucket `key`. A position is a revision key without a tombstone's mark. */
export interface History extends Commit {
  /** Where its leaves are intact, so that it has every record that it had. */
  readonly intact: KeyRanges;
  /** The position after its newest revision; undefined if its last leaf cannot tell. */
  readonly end: string | undefined;
}

/** Where records were found. */
export interface Origin {
  readonly file: DamagedFile;
  /** `stray`: an intact leaf that no commit reaches. It may be in use below a damaged branch, or be outdated. */
  readonly kind: 'intact' | 'damaged' | 'stray';
  /** The leaf, or how to read it again. */
  readonly page: Page | PageReference;
  readonly count: number;
  /** The commits that have this leaf. */
  readonly commits: Commit[];
}

/** A put or a deletion, without its value. */
export interface FoundRecord {
  readonly position: string;
  readonly revision: number;
  readonly isTombstone: boolean;
  readonly key: string;
  readonly createRevision: number;
  readonly lease: bigint;
  readonly checksum: number;
  readonly origin: Origin;
  readonly index: number;
  /** In a damaged leaf: up to which position no other record follows. */
  readonly until: string;
}

interface Leaf {
  readonly origin: Origin;
  /** The position after its last revision, if that can be read. */
  readonly end: string | undefined;
}

export const positionOf = (revision: number): string => textOfBytes(revisionKey(revision, 0));
export const bytesOf = (text: string): Buffer => Buffer.from(text, 'latin1');
const positionIn = (key: string): string => key.slice(0, revisionKeyBytes);

/** Reads the records of a file's newest commit, and if some are damaged, of the one before. */
export function readHistories(commits: readonly Commit[], into: FoundRecord[]): History[] {
  const histories: History[] = [];
  const known = new Map<string, Leaf>();
  for (const commit of commits) {
    const damaged: KeyRange[] = [];
    let end: string | undefined = positionOf(2);
    for (const piece of commit.file.pieces(commit.root, 'key')) {
      const name = `${piece.page.id || `inline at ${commit.index}`} ${piece.page.checksum} ${piece.to}`;
      const leaf = known.get(name) ?? readLeaf(commit.file, piece, into);
      known.set(name, leaf);
      leaf.origin.commits.push(commit);
      if (leaf.origin.kind === 'damaged') damaged.push({ from: positionIn(piece.from), to: positionIn(piece.to) });
      end = leaf.end;
    }
    end &&= greater(end, positionOf(commit.scheduled + 1));
    // It says nothing about later revisions.
    histories.push({ ...commit, intact: new KeyRanges(damaged).others(end ?? endOfKeys), end });
    if (damaged.length === 0) break;
  }
  return histories;
}

/** Adds the records of all other intact leaves that have some in `wanted`. */
export function readStrays(file: DamagedFile, wanted: KeyRanges, into: FoundRecord[]): void {
  const inUse = new Set<number>();
  for (const { origin } of into) if (origin.file === file && origin.kind === 'intact') inUse.add(origin.page.id);
  for (const leaf of file.intactPages((id) => inUse.has(id))) {
    const entries = leaf.isLeaf ? entriesOf(leaf) : [];
    const page = { id: leaf.id, checksum: leaf.checksumForParent() };
    const origin: Origin = { file, kind: 'stray', page, count: entries.length, commits: [] };
    const records = entries.map((entry, index) => recordOf(entry, origin, index));
    if (!records.every((record) => record !== undefined)) continue;
    const [from = '', to = ''] = [records[0]?.position, records.at(-1)?.position];
    if (wanted.overlaps({ from, to: `${to}\0` })) for (const record of records) into.push(record);
  }
}

function entriesOf(leaf: Page): Entry[] {
  return Array.from({ length: leaf.count }, (_, index) => ({ key: leaf.key(index), value: leaf.value(index) }));
}

function readLeaf(file: DamagedFile, piece: Piece, into: FoundRecord[]): Leaf {
  const { leaf, page } = piece;
  const entries = leaf ? entriesOf(leaf) : file.remains(piece);
  const origin: Origin = {
    file,
    kind: 'intact',
    page: leaf?.id === 0 ? leaf : page,
    count: entries.length,
    commits: [],
  };
  const records = entries.map((entry, index) => leaf && entry && recordOf(entry, origin, index));
  // A page without a checksum may pass for intact although a record is not.
  if (leaf === undefined || !records.every((record) => record !== undefined)) {
    return readRemains(entries, { ...origin, kind: 'damaged' }, piece, into);
  }
  for (const record of records) into.push(record);
  return { origin, end: positionOf((records.at(-1)?.revision ?? 1) + 1) };
}

function readRemains(entries: readonly (Entry | undefined)[], origin: Origin, piece: Piece, into: FoundRecord[]): Leaf {
  const records = entries.map((entry, index) => entry && recordOf(entry, origin, index));
  const positions = [...records.flatMap((record) => record?.position ?? []), positionIn(piece.to)];
  const isInOrder = positions.every((at, index) =>
    index === 0 ? at >= positionIn(piece.from) : at > (positions[index - 1] as string),
  );
  const last = records.at(-1);
  // A put repeats its revision. For a deletion at the very end, only the record before it can vouch.
  const hasJumped = piece.to === endOfKeys && last?.isTombstone && last.revision > (records.at(-2)?.revision ?? 0) + 1;
  if (!isInOrder || hasJumped) return { origin, end: undefined };
  const end = last && positionOf(last.revision + 1);
  const afterLast = piece.to === endOfKeys ? end : positionIn(piece.to);
  for (const [index, record] of records.entries()) {
    const next = record === last ? afterLast : records[index + 1]?.position;
    if (record) into.push({ ...record, until: next ?? `${record.position}\0` });
  }
  return { origin, end };
}

/** Undefined if the entry is not a record. Of one in a damaged leaf, only the fields before the value count. */
function recordOf({ key, value }: Entry, origin: Origin, index: number): FoundRecord | undefined {
  if (!isRevisionKey(key)) return undefined;
  const [revision, isTombstone] = [mainOf(key), isTombstoneKey(key)];
  let pair: KeyValue;
  try {
    pair = KeyValue.decode(origin.kind === 'damaged' && !isTombstone ? headOf(value) : value);
  } catch {
    return undefined;
  }
  // A restore that raises the revision leaves an empty record behind.
  if (value.length > 0 && (pair.key.length === 0 || pair.modRevision !== (isTombstone ? 0 : revision)))
    return undefined;
  return {
    position: textOfBytes(key.subarray(0, revisionKeyBytes)),
    revision,
    isTombstone: isTombstone || value.length === 0,
    key: textOfBytes(pair.key),
    createRevision: pair.createRevision,
    lease: pair.lease,
    checksum: crc32c(value),
    origin,
    index,
    until: '',
  };
}

/** The first three fields of an encoded KeyValue: its key and its two revisions. */
function headOf(value: Uint8Array): Uint8Array {
  let at = 0;
  const nextField = () => {
    let number = 0;
    // Its tag takes one byte.
    at++;
    for (let scale = 1, byte = 0x80; byte >= 0x80; scale *= 0x80) {
      byte = value[at++] ?? 0;
      number += (byte & 0x7f) * scale;
    }
    return number;
  };
  const keyBytes = nextField();
  at += keyBytes;
  nextField();
  nextField();
  return value.subarray(0, at);
}
