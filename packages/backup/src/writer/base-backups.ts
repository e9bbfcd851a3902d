import { BackupError } from '../backup-error.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import { baseFolder, memberTagOf, partName, unconfirmedNoteName, writerOfBase } from '../catalog/names.ts';
import { encodeObject } from '../object/encoding.ts';
import type { Coverage } from './audit.ts';
import type { Shipping } from './shipping.ts';
import { OutvotedError } from './suspects.ts';
import type { WriterContext } from './writer-context.ts';

/** Size of a part before it is compressed, in bytes. It is held in memory. */
const partBytes = 16 * 1024 * 1024;
/** Least size of a block within a part, in bytes. */
const blockBytes = 1024 * 1024;

/**
 * A restore reads a base backup and the changes since. Another one is due when these are this many times the database,
 * and at least this many bytes. Base backups then add a third to what is stored.
 */
const changesPerDatabase = 3;
const changesBytesMin = 16 * 1024 * 1024;

export interface BaseBackupOptions {
  readonly everyMs: number;
  readonly keepMs: number;
  readonly sizeBytesMax: number;
}

/** Takes base backups, and says when one is due. */
export class BaseBackups {
  readonly #context: WriterContext;
  readonly #options: BaseBackupOptions;
  /** The folders of the last two, unless they failed. A listing may show them as unfinished. */
  #folders: readonly string[] = [];
  /** Requests that were served. A target may refuse to remove them. */
  #served: readonly string[] = [];
  #restUntilMs = 0;
  /** The last one's note if it is unconfirmed, and the database that it was copied from. No other can vouch for it. */
  #own: { readonly note: string; readonly replacements: number | undefined } | undefined;
  /** A reason for the next one that the target does not show. */
  wanted: string | undefined;

  constructor(context: WriterContext, options: BaseBackupOptions) {
    this.#context = context;
    this.#options = options;
  }

  isInProgress(name: string): boolean {
    return this.#folders.some((folder) => name.startsWith(folder));
  }

  /** Why one is due, for the log; undefined if none is. */
  reasonFor(shipping: Shipping, coverage: Coverage): string | undefined {
    const { base, isListed, isComplete, hasNewDamage, requests, writers } = coverage;
    if (!isListed) return undefined;
    if (base === undefined || !isComplete) return 'no base backup leads to the newest changes';
    if (base.authRevision !== shipping.tail.authRevision) return 'users or roles have changed';
    if (requests.some((name) => !this.#served.includes(name))) return 'it was requested';
    if (this.wanted !== undefined) return this.wanted;
    if (this.#context.clock.monotonicMs() < this.#restUntilMs) return undefined;
    if (hasNewDamage) return 'the target has a damaged object';
    if (coverage.isBaseUnproven) return 'the last one may be of another cluster';
    if (coverage.isInDoubt) return 'another writer has stored other changes';
    // It may have been removed for its wrong data.
    const tags = [this.#context.tag, ...(this.#context.source.memberIds?.()?.map(memberTagOf) ?? [''])];
    if (writers.some((writer) => !tags.some((tag) => writer.startsWith(tag)))) return 'a writer is no longer a member';
    if (shipping.runMs - base.runMs >= this.#options.everyMs) return 'the last one is old';
    return this.#isOutgrown(base, shipping, coverage) ? 'much has changed since the last one' : undefined;
  }

  #isOutgrown(base: BaseBackup, { shippedBytes }: Shipping, coverage: Coverage): boolean {
    const { sizeBytes = base.rawBytes } = this.#context.source;
    const changesBytes = coverage.changesBytes + shippedBytes - coverage.shippedBytes;
    // Changes can only expire once a base backup follows them.
    if (coverage.sizeBytes > this.#options.sizeBytesMax && changesBytes > sizeBytes) return true;
    const bytesMax = Math.max(changesBytesMin, changesPerDatabase * sizeBytes);
    return changesBytes > bytesMax || base.rawBytes > sizeBytes + bytesMax;
  }

  /**
   * Stores a base backup in parts, and returns the name of the last one, with which it counts. That one waits for the
   * other members. Rejects with OutvotedError if a majority has other keys. If none is found, it leaves a note first.
   */
  async take(shipping: Shipping, { requests }: Coverage, reason: string): Promise<string> {
    const { source, target, format, marks, clock, logger, writer } = this.#context;
    const startedMs = clock.monotonicMs();
    const { replacements } = source;
    const { end, authRevision } = shipping.tail;
    const { revision, step = revision === end.revision ? end.step : 0, chunks } = await source.copy();
    const { wanted } = this;
    marks.note(source);
    const times = { runMs: shipping.runMs, atMs: clock.wallMs(), keepMs: this.#options.keepMs };
    const facts = { position: { revision, step }, ...times, authRevision };
    const note = unconfirmedNoteName(shipping.timeline, facts.runMs, writer);
    this.#own = { note, replacements };
    const confirming = this.#ask(revision).catch(() => 'unknown');
    const folder = baseFolder(shipping.timeline, facts, writer);
    const names: string[] = [];
    let sizeBytes = 0;
    this.#context.begunBases.add(folder);
    this.#folders = [...this.#folders.slice(-1), folder];
    try {
      for await (const { blocks, isLast } of inParts(chunks)) {
        const part = await encodeObject(blocks, format);
        const rawBytes = blocks.reduce((sum, { length }) => sum + length, 0);
        const name = partName(folder, { number: names.length, rawBytes, sizeBytes: part.length, isLast });
        if (isLast && (await confirming) === false) throw new OutvotedError(revision);
        if (isLast && (await confirming) === 'unknown') await target.put(note, new Uint8Array(0));
        if (shipping.isForked) throw new BackupError('different', 'another cluster has written to the timeline');
        names.push(name);
        await target.put(name, part);
        sizeBytes += part.length;
      }
    } catch (error) {
      this.#folders = this.#folders.slice(0, -1);
      // In a full target, they would keep the changes out. The last part goes first, in case that it has arrived.
      if (names.length > 0) await target.remove(names.reverse()).catch(() => {});
      // The members must not hash for the next attempt as well.
      throw (await confirming) === false ? new OutvotedError(revision) : error;
    }
    const tookMs = Math.round(clock.monotonicMs() - startedMs);
    this.#restUntilMs = clock.monotonicMs() + tookMs;
    this.#served = requests;
    if (this.wanted === wanted) this.wanted = undefined;
    if (requests.length > 0) await target.remove(requests).catch(() => {});
    const fields = { 'backup-to': target.url, 'size-bytes': sizeBytes, 'took-ms': tookMs, reason };
    logger.info('backed up the whole database', fields);
    return names.at(-1) ?? '';
  }

  /**
   * Asks the members again about the newest base backup, and resolves with whether its note was removed. Once they have
   * compacted its revision, it is confirmed from the newest one on. That of another database is replaced when a
   * majority is there.
   */
  async confirm({ timeline }: Shipping, { base }: Coverage): Promise<boolean> {
    const { source, target } = this.#context;
    if (base === undefined || this.wanted !== undefined) return false;
    const note = unconfirmedNoteName(timeline, base.runMs, writerOfBase(base));
    const revision = base.revision > source.compactRevision ? base.revision : source.revision;
    if ((await this.#ask(revision)) === false) throw new OutvotedError(revision);
    if (note !== this.#own?.note || source.replacements !== this.#own.replacements) {
      this.wanted = 'the last one is unconfirmed';
      return false;
    }
    if (revision > base.revision) await target.put(`${note}${revision}`, new Uint8Array(0));
    await target.remove([note]);
    return true;
  }

  /** Once a member has had other keys, agreement on a later revision says nothing about the base backup. */
  async #ask(revision: number): Promise<boolean | undefined> {
    return this.#context.source.confirm?.(revision).catch((error) => {
      if (error.isDisputed) this.#own = undefined;
      throw error;
    });
  }
}

/** Gathers small chunks into blocks, and those into parts. */
async function* inParts(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<{ blocks: Uint8Array[]; isLast: boolean }> {
  let [blocks, waiting, length]: [Uint8Array[], Uint8Array[], number] = [[], [], 0];
  for await (const chunk of chunks) {
    waiting.push(chunk);
    length += chunk.length;
    if (length < blockBytes) continue;
    blocks.push(waiting.length === 1 ? chunk : Buffer.concat(waiting));
    [waiting, length] = [[], 0];
    if (blocks.length * blockBytes < partBytes) continue;
    yield { blocks, isLast: false };
    blocks = [];
  }
  yield { blocks: [...blocks, Buffer.concat(waiting)], isLast: true };
}
