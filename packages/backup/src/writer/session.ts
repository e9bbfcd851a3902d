import type { Clock } from '@quorate/ports';
import { mainOf } from '@quorate/protocol';
import type { Catalog } from '../catalog/catalog.ts';
import { type ChangesRange, changesName, type History, newHistory } from '../catalog/names.ts';
import { EntryBlocks, entryKind, readEntries } from '../piece/entry.ts';
import { decodePiece, encodePiece, type PieceFormat } from '../piece/piece.ts';
import type { BackupSource, SourceView } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import type { Marks } from './marks.ts';

/** Small pieces are joined to one that covers this time, in milliseconds, or this many bytes of changes. */
const joinMsMax = 10 * 60_000;
const joinBytesMax = 8 * 1024 * 1024;

const nothing = new Uint8Array(0);

export interface SessionOptions {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly format: PieceFormat;
  readonly marks: Marks;
  readonly clock: Pick<Clock, 'wallMs'>;
  /** 8 random digits. */
  readonly writer: string;
}

interface Piece {
  readonly name: string;
  readonly range: ChangesRange;
  readonly blocks: readonly Uint8Array[];
  /** Whether it contained everything that there was. */
  readonly isLast: boolean;
}

/** What a call of `save` has achieved. */
export type SaveResult =
  /** everything up to the moment of the call is stored */
  | 'current'
  /** there is more than fits into one piece */
  | 'behind'
  /** records that were not stored have been compacted, so this history cannot be continued */
  | 'lost'
  /** the target no longer has the last piece: it was emptied, or another disk is mounted there */
  | 'replaced';

/** Writes the changes of one history, from the moment that a member begins to until another one does. */
export class Session {
  readonly history: History;
  /** Everything up to this revision is stored. */
  after: number;
  /** Up to when everything is stored. */
  savedMs: number;
  readonly #options: SessionOptions;
  /** Small pieces that will be joined. They begin with the whole state. */
  #pieces: Piece[] = [];
  /** The name of the last piece that the target has accepted. */
  #lastName: string | undefined;
  /** A piece that the target has not accepted yet. */
  #pending: Piece | undefined;

  private constructor(options: SessionOptions, history: History, after: number, savedMs: number) {
    this.#options = options;
    this.history = history;
    this.after = after;
    this.savedMs = savedMs;
  }

  /**
   * Continues the newest history if the database provably continues it, or else begins another one. A restored cluster
   * may have other data at the same revisions.
   */
  static async begin(options: SessionOptions, catalogs: readonly Catalog[]): Promise<Session> {
    const { source, writer, clock } = options;
    const view = await source.open();
    const nowMs = clock.wallMs();
    try {
      const [newest] = catalogs;
      const last = newest?.changes.toSorted((a, b) => a.to - b.to || a.toMs - b.toMs).at(-1);
      // Every history begins with revision 1, which has no records.
      if (newest && last && (last.to === 1 || (await continues(view, last.name, options)))) {
        const session = new Session(options, newest.history, last.to, last.toMs);
        session.#lastName = last.name;
        return session;
      }
      return new Session(options, newHistory(source.clusterId, writer, nowMs), view.revision, nowMs);
    } finally {
      view.close();
    }
  }

  /** When the first change was made that waits for the target in a piece; undefined if there is none. */
  get pendingSinceMs(): number | undefined {
    return this.#pending?.range.fromMs;
  }

  /** Stores the changes since the last call, at most one piece of them. */
  async save(): Promise<SaveResult> {
    this.#pending ??= await this.#read();
    if (this.#pending === undefined) return 'lost';
    const { range, blocks, name, isLast } = this.#pending;
    const { target, format } = this.#options;
    if (this.#lastName !== undefined && !(await target.has(this.#lastName))) return 'replaced';
    await target.put(name, await encodePiece(blocks, format));
    this.#lastName = name;
    this.#pieces.push(this.#pending);
    this.#pending = undefined;
    this.after = range.to;
    this.savedMs = range.toMs;
    await this.#joinIfDue();
    return isLast ? 'current' : 'behind';
  }

  async #read(): Promise<Piece | undefined> {
    const { source, marks, writer, clock } = this.#options;
    const view = await source.open(this.after);
    // No change in the view is later than this.
    const nowMs = clock.wallMs();
    try {
      // Opening it may have shown that the source has gone on unseen.
      if (source.seen !== undefined) marks.note(source, nowMs);
      const entries = new EntryBlocks();
      await view.addState(entries, this.#pieces.length === 0);
      marks.addTo(entries, view.revision, { ms: this.savedMs, revision: this.after });
      const fromMs = marks.firstAfterMs(this.after) ?? nowMs;
      const to = await view.addRecords(entries, this.after);
      if (to === undefined) return undefined;
      if (to === this.after) await view.addNewest(entries);
      entries.add(entryKind.end, nothing, nothing);
      const isLast = to === view.revision;
      // If there is more, this piece reaches only as far as the first mark after it.
      const toMs = marks.firstAfterMs(to) ?? nowMs;
      marks.forget(to);
      const range = { after: this.after, to, fromMs: Math.min(fromMs, toMs), toMs };
      return { range, blocks: entries.finish(), isLast, name: changesName(this.history, writer, range) };
    } finally {
      view.close();
    }
  }

  /** Replaces small pieces by one, so that a month does not need hundreds of thousands of objects. */
  async #joinIfDue(): Promise<void> {
    const pieces = this.#pieces;
    const [first, last] = [pieces[0], pieces.at(-1)];
    if (first === undefined || last === undefined) return;
    const blocks = pieces.flatMap((piece) => piece.blocks);
    const byteLength = blocks.reduce((sum, block) => sum + block.length, 0);
    if (last.range.toMs - first.range.fromMs < joinMsMax && byteLength < joinBytesMax) return;
    this.#pieces = [];
    if (pieces.length === 1) return;
    const { target, format, writer } = this.#options;
    const range = { ...first.range, to: last.range.to, toMs: last.range.toMs };
    const name = changesName(this.history, writer, range);
    await target.put(name, await encodePiece(blocks, format));
    this.#lastName = name;
    await target.remove(pieces.map((piece) => piece.name));
  }
}

/** Whether a database continues a piece: whether it has the last record in it, with the same content. */
async function continues(view: SourceView, name: string, { target, format }: SessionOptions): Promise<boolean> {
  let last: { key: Uint8Array; value: Uint8Array } | undefined;
  for await (const block of decodePiece(await target.get(name), format, name)) {
    for (const { kind, key, value } of readEntries(block)) {
      if (kind === entryKind.record) last = { key, value };
    }
  }
  return last !== undefined && mainOf(last.key) <= view.revision && view.contains(last.key, last.value);
}
