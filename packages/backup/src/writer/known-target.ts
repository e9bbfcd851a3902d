import { DiskError, parentOf } from '@quorate/ports';
import { readFile, writeDurably } from '@quorate/snapshot/files';
import { BackupError } from '../backup-error.ts';
import { type Catalog, readOutlines } from '../catalog/catalog.ts';
import type { WriterContext } from './writer-context.ts';
import type { MemoryOptions } from './writer-memory.ts';

/** Whoever has deleted the backups of a folder on purpose creates this file in it. */
const permission = 'begin-anew';

/** How often the other members ask whether a bucket has backups, until they have seen some. Requests cost money. */
const askBucketEveryMs = 10_000;

/**
 * Remembers that a target has had a cluster's backups. If a folder is empty later, its disk is probably not mounted:
 * backups would fill another disk, and be gone once the right one is there again.
 */
export class KnownTarget {
  readonly #options: MemoryOptions;
  /** What the file contains if it is about this target and cluster. */
  readonly #content: string;
  #isKnown: boolean | undefined;
  readonly #context: WriterContext;
  #askAtMs = 0;

  constructor(options: MemoryOptions, context: WriterContext) {
    this.#options = options;
    this.#context = context;
    this.#content = `${context.source.clusterId} ${context.target.url}\n`;
  }

  /** A member that does not write learns that the target has backups, in case that it takes over without its disk. */
  learn(): void {
    this.#learn().catch((error) => this.#context.logger.debug('it is not known whether there are backups', { error }));
  }

  async #learn(): Promise<void> {
    const { clock, source, target } = this.#context;
    const nowMs = clock.monotonicMs();
    if (await this.isKnown()) return;
    if (nowMs < this.#askAtMs) return;
    // A target that does not respond is asked only once.
    this.#askAtMs = Number.POSITIVE_INFINITY;
    try {
      await this.check(await readOutlines(target, source.clusterId, clock));
    } finally {
      this.#askAtMs = target.mayBeUnmounted ? nowMs : nowMs + askBucketEveryMs;
    }
  }

  /** Whether the target has had the cluster's backups. */
  async isKnown(): Promise<boolean> {
    const { disk, path } = this.#options;
    this.#isKnown ??= await readFile(disk, path).then(
      (content) => Buffer.from(content).toString() === this.#content,
      (error) => {
        if (error instanceof DiskError && error.code === 'not-found') return false;
        throw error;
      },
    );
    return this.#isKnown;
  }

  /**
   * Call it with what the target has. Resolves with whether its backups are gone. Rejects with BackupError `target` if
   * they probably are on a disk that is not mounted.
   */
  async check(catalogs: readonly Catalog[]): Promise<boolean> {
    const isKnown = await this.isKnown();
    if (catalogs.some(({ copies }) => copies.length > 0)) {
      if (!isKnown) await this.remember();
      return false;
    }
    // Its base backups are damaged or deleted, but it is the right disk.
    if (!isKnown || catalogs.some(({ changes, damaged }) => changes.length > 1 || damaged.length > 0)) return false;
    const { target } = this.#context;
    if (!target.mayBeUnmounted) return true;
    if (await target.has(permission)) return false;
    const advice = `mount its disk, or create the file ${permission} in it if they were deleted on purpose`;
    throw new BackupError('target', `${target.url} had backups of this cluster and has none any more: ${advice}`);
  }

  /** The target has a complete base backup. */
  async remember(): Promise<void> {
    const { disk, path } = this.#options;
    await writeDurably(disk, parentOf(path), path, Buffer.from(this.#content));
    this.#isKnown = true;
    // It must not count for the next time.
    if (this.#context.target.mayBeUnmounted) await this.#context.target.remove([permission]);
  }
}
