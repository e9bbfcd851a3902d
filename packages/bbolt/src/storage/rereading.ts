import { DiskError, type DiskFile } from '@quorate/ports';

/** How often a read is tried. A path to the disk may fail once; a bad sector fails each time, and slowly. */
const attemptsMax = 2;

/** The same file, but a read that fails with an I/O error is repeated before anybody takes the file for damaged. */
export function rereading(file: DiskFile): DiskFile & { path: string } {
  const throwIfFinal = (error: unknown, attempt: number) => {
    if (attempt === attemptsMax || !(error instanceof DiskError) || error.code !== 'io') throw error;
  };
  return {
    path: file.path,
    get isSlow() {
      return file.isSlow;
    },
    async read(target, position) {
      for (let attempt = 1; ; attempt++) {
        try {
          return await file.read(target, position);
        } catch (error) {
          throwIfFinal(error, attempt);
        }
      }
    },
    readNow(target, position) {
      for (let attempt = 1; ; attempt++) {
        try {
          return file.readNow(target, position);
        } catch (error) {
          throwIfFinal(error, attempt);
        }
      }
    },
    size: () => file.size(),
    isUnlinked: async () => (await file.isUnlinked?.()) === true,
    isOnlyOpenHere: async () => (await file.isOnlyOpenHere?.()) === true,
    write: (source, position) => file.write(source, position),
    writeAll: (sources, position) => file.writeAll(sources, position),
    writeDurably: (sources, position) => file.writeDurably(sources, position),
    truncate: (size) => file.truncate(size),
    sync: () => file.sync(),
    lock: () => file.lock(),
    close: () => file.close(),
  };
}
