import type { Disk, DiskFile } from '@quorate/ports';

/**
 * Keeps a file of a segment's size ready under a temporary name, so that starting a new segment never has to wait. The
 * names alternate, as in etcd, because the previous file may not have been renamed yet.
 */
export class SegmentPipeline {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #segmentBytes: number;
  #count = 0;
  #ready: Promise<DiskFile>;

  constructor(disk: Disk, directory: string, segmentBytes: number) {
    this.#disk = disk;
    this.#directory = directory;
    this.#segmentBytes = segmentBytes;
    this.#ready = this.#prepare();
  }

  /**
   * Returns the prepared file, which is all zeros, and starts preparing the next one. If preparing failed, tries once
   * more and rejects if that fails too.
   */
  async take(): Promise<DiskFile> {
    // The cause of an earlier failure, such as too many open files, may be gone by now.
    const file = await this.#ready.catch(() => this.#prepare());
    this.#ready = this.#prepare();
    return file;
  }

  /** Removes the unused file. */
  async close(): Promise<void> {
    try {
      const file = await this.#ready;
      await file.close();
      await this.#disk.remove(file.path);
    } catch {
      // The next process to open the log overwrites any files with temporary names.
    }
  }

  #prepare(): Promise<DiskFile> {
    const prepared = this.#create(`${this.#directory}/${this.#count++ % 2}.tmp`);
    // Not awaited yet. An error is reported when the file is taken.
    prepared.catch(() => {});
    return prepared;
  }

  async #create(path: string): Promise<DiskFile> {
    const file = await (this.#disk.urgent ?? this.#disk).open(path, 'create');
    try {
      await file.truncate(0);
      await file.truncate(this.#segmentBytes);
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }
}
