import type { Clock, Disk, DiskFile, Histogram } from '@quorate/ports';

/**
 * Bytes read or copied at a time: large enough for efficient disk access, small enough that hashing them does not block
 * the event loop for long.
 */
export const chunkBytes = 1024 * 1024;

/**
 * A long file is synced after this many bytes, so that the disk works meanwhile. Gigabytes of unwritten pages would
 * hold up every log on that disk for seconds.
 */
const syncBytes = 8 * chunkBytes;

/** The whole content of a file. */
export async function readFile(disk: Disk, path: string): Promise<Uint8Array> {
  const file = await disk.open(path, 'read');
  try {
    const bytes = new Uint8Array(await file.size());
    const count = await file.read(bytes, 0);
    return bytes.subarray(0, count);
  } finally {
    await file.close();
  }
}

/** Histograms of how long each step of saving takes, in seconds. */
export interface SaveMeasures {
  readonly clock: Clock;
  /** Making the file durable. */
  readonly syncs: Histogram;
}

/** Writes a file atomically: writes it under a temporary name, syncs it and renames it. */
export async function writeDurably(
  disk: Disk,
  directory: string,
  path: string,
  content: Uint8Array,
  measures?: SaveMeasures,
): Promise<void> {
  await writeAside(disk, path, `${path}.tmp`, directory, (file) => file.write(content, 0), measures);
}

/**
 * Lets `fill` write a file under a temporary name, then syncs and renames it. On failure the temporary file is removed
 * and `path` is unchanged.
 */
export async function writeAside<T>(
  disk: Disk,
  path: string,
  temporaryPath: string,
  directory: string,
  fill: (file: DiskFile) => Promise<T>,
  measures?: SaveMeasures,
): Promise<T> {
  const file = await disk.open(temporaryPath, 'create');
  try {
    await file.truncate(0);
    const result = await syncingMeanwhile(file, fill);
    if (measures) await measures.syncs.time(measures.clock, () => file.sync());
    else await file.sync();
    await file.close();
    await disk.rename(temporaryPath, path);
    await disk.syncDirectory(directory);
    return result;
  } catch (error) {
    await file.close();
    await disk.remove(temporaryPath).catch(() => {});
    throw error;
  }
}

/** Runs `fill` with a file that syncs its earlier writes while the next ones are made. */
async function syncingMeanwhile<T>(file: DiskFile, fill: (file: DiskFile) => Promise<T>): Promise<T> {
  let unsyncedBytes = 0;
  let syncing: Promise<void> = Promise.resolve();
  const write: DiskFile['write'] = async (source, position) => {
    if (unsyncedBytes >= syncBytes) {
      const before = syncing;
      unsyncedBytes = 0;
      syncing = before.then(() => file.sync());
      syncing.catch(() => {});
      await before;
    }
    unsyncedBytes += source.length;
    await file.write(source, position);
  };
  const get = (_: DiskFile, name: keyof DiskFile) => {
    const value = name === 'write' ? write : file[name];
    return typeof value === 'function' ? value.bind(file) : value;
  };
  // The file must not be closed during a sync.
  const result = await fill(new Proxy(file, { get })).finally(() => syncing.catch(() => {}));
  // The system reports a failed sync only once, so a later one does not make up for it.
  await syncing;
  return result;
}
