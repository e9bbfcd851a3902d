import { promisify } from 'node:util';
import { constants, zstdCompress, zstdDecompress } from 'node:zlib';

/** Compresses and restores blocks. A simulation passes one that works synchronously. */
export interface Compression {
  compress(block: Uint8Array): Promise<Uint8Array>;
  decompress(block: Uint8Array): Promise<Uint8Array>;
}

/** The fastest level: most backups are limited by the network or by what the member can spare. */
const level = 1;

/** Repetitions are sought within 128 KiB, which fit into a processor's cache. That takes 40 % less time. */
const windowLog = 17;

/** Room for a usual block after compression. What is left of it is garbage, which a busy member has to collect. */
const compressedBytes = 128 * 1024;

/** Room for most blocks at once. With less, each needs many small results, and a restore takes twice as long. */
const restoredBytes = 1024 * 1024 + 64 * 1024;

/** Zstandard in Node's thread pool, so that the event loop goes on. */
export const zstd: Compression = {
  async compress(block) {
    const { ZSTD_c_compressionLevel, ZSTD_c_windowLog } = constants;
    const params = { [ZSTD_c_compressionLevel]: level, [ZSTD_c_windowLog]: windowLog };
    return promisify(zstdCompress)(block, { params, chunkSize: compressedBytes, pledgedSrcSize: block.length });
  },
  async decompress(block) {
    const restored = await promisify(zstdDecompress)(block, { chunkSize: restoredBytes });
    // A small one would keep the whole chunk alive.
    return restored.length < restoredBytes / 2 ? Buffer.from(restored) : restored;
  },
};
