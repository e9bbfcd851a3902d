import { type Disk, DiskError, makeDurableDirectory, parentOf } from '@quorate/ports';
import { Gate } from '@quorate/scheduler';
import { readFile, writeDurably } from '@quorate/snapshot/files';
import { BackupError } from '../backup-error.ts';
import type { BackupTarget, StoredObject } from './backup-target.ts';

/** The endings of files that are still being written, by this release and the first. */
const unfinished = /\.(tmp|part)$/;

/** A folder is read again this often if files vanish meanwhile, unless it has more names than can be remembered. */
const readingsMax = 3;
const seenNamesMax = 20_000;

/**
 * A folder, perhaps on another machine's disk. Works on one file at a time: operations on a mount that does not respond
 * never return, and each occupies one of the few threads that also write the member's database.
 */
export class FolderTarget implements BackupTarget {
  readonly url: string;
  readonly mayBeUnmounted = true;
  readonly #disk: Disk;
  readonly #folder: string;
  readonly #gate = new Gate({ sizeMax: 1 });

  constructor(disk: Disk, folder: string) {
    this.url = `file://${folder}`;
    this.#disk = disk;
    this.#folder = folder;
  }

  put(name: string, content: Uint8Array): Promise<void> {
    return this.#gate.run(async () => {
      const path = this.#pathOf(name);
      const folder = parentOf(path);
      await makeDurableDirectory(this.#disk, folder);
      await writeDurably(this.#disk, folder, path, content);
    });
  }

  async get(name: string): Promise<Uint8Array> {
    const read = () => this.#gate.run(() => readFile(this.#disk, this.#pathOf(name)));
    const again = () => read().catch(ignoreMissing);
    const content = await read().catch((error) => (isStale(error) ? again() : ignoreMissing(error)));
    return content ?? Promise.reject(new BackupError('missing', `${this.url} has no ${name}`));
  }

  has(name: string): Promise<boolean> {
    return this.#gate.run(async () => (await this.#disk.kind(this.#pathOf(name))) === 'file');
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    const pages = [];
    for await (const page of this.listInPages(prefix)) pages.push(page);
    return pages.flat();
  }

  listInPages(prefix: string, after = ''): AsyncGenerator<readonly StoredObject[]> {
    return this.#pagesBelow(prefix.slice(0, prefix.lastIndexOf('/') + 1), prefix, after);
  }

  async remove(names: readonly string[]): Promise<void> {
    const paths = names.map((name) => this.#pathOf(name));
    for (const path of paths) await this.#gate.run(() => this.#disk.remove(path).catch(ignoreMissing));
    for (const folder of new Set(paths.map(parentOf))) {
      await this.#gate.run(async () => {
        for await (const names of this.#namesIn(folder)) if (names.length > 0) return;
        if (folder !== this.#folder) await (this.#disk.removeIfEmpty?.(folder) ?? this.#disk.removeTree(folder));
      });
    }
  }

  #pathOf(name: string): string {
    return `${this.#folder}/${name}`;
  }

  /** The files below a folder, whose name ends with `/` unless it is empty. Segments are stored in between. */
  async *#pagesBelow(folder: string, prefix: string, after: string): AsyncGenerator<readonly StoredObject[]> {
    const [first = ''] = after.startsWith(folder) ? after.slice(folder.length).split('/') : [];
    const start = prefix.slice(folder.length);
    const isWanted = (name: string) => name >= first && name.startsWith(start) && !unfinished.test(name);
    const seen = new Set<string>();
    // A segment that vanishes has been merged into one that the reading may have missed.
    for (let count = 0, isWhole = false; !isWhole && count < readingsMax && seen.size < seenNamesMax; count++) {
      const pages = this.#namesIn(this.#pathOf(folder));
      await using _ = { [Symbol.asyncDispose]: async () => void (await pages.return()) };
      const next = async () => (await this.#gate.run(() => pages.next())).value;
      isWhole = true;
      for (let names = await next(); names !== undefined; names = await next()) {
        const found: StoredObject[] = [];
        for (const name of names.filter((each) => isWanted(each) && !seen.has(each))) {
          const sizing = this.#gate.run(() => this.#sizeOf(this.#pathOf(`${folder}${name}`)));
          const size = await sizing.catch((error) => (isStale(error) ? undefined : ignoreMissing(error)));
          if (size !== undefined && (count > 0 || seen.size < seenNamesMax)) seen.add(name);
          if (size === undefined) isWhole = false;
          else if (size === 'directory') yield* this.#pagesBelow(`${folder}${name}/`, prefix, after);
          else found.push({ name: `${folder}${name}`, sizeBytes: size });
        }
        yield found;
      }
    }
  }

  async *#namesIn(path: string): AsyncGenerator<readonly string[], void> {
    try {
      yield* this.#disk.listInPages?.(path) ?? [await this.#disk.list(path)];
    } catch (error) {
      ignoreMissing(error);
    }
  }

  /** Rejects or resolves with undefined if there is no such file. The writer may have merged it meanwhile. */
  async #sizeOf(path: string): Promise<number | 'directory' | undefined> {
    const kind = await this.#disk.kind(path);
    if (kind !== 'file') return kind;
    const file = await this.#disk.open(path, 'read');
    return file.size().finally(() => file.close());
  }
}

/** NFS says this about a file that another machine has removed or replaced. */
function isStale(error: unknown): boolean {
  return error instanceof DiskError && (error.cause as NodeJS.ErrnoException | undefined)?.code === 'ESTALE';
}

function ignoreMissing(error: unknown): undefined {
  if (!(error instanceof DiskError && error.code === 'not-found')) throw error;
}
