import fs from 'node:fs';

export type Finish<T> = (error: NodeJS.ErrnoException | null, value: T) => void;

/** The calls of `node:fs` that change a file, in the same form. Writes may take only a part of their bytes. */
export interface FileCalls {
  open(path: string, flags: number, mode: number, finish: Finish<number>): void;
  write(descriptor: number, source: Uint8Array, from: number, bytes: number, at: number, finish: Finish<number>): void;
  writev(descriptor: number, sources: Uint8Array[], at: number, finish: Finish<number>): void;
  ftruncate(descriptor: number, size: number, finish: fs.NoParamCallback): void;
  fdatasync(descriptor: number, finish: fs.NoParamCallback): void;
  fsync(descriptor: number, finish: fs.NoParamCallback): void;
  close(descriptor: number, finish: fs.NoParamCallback): void;
  rename(from: string, to: string, finish: fs.NoParamCallback): void;
  stat(path: string, options: { bigint: true }, finish: Finish<Pick<fs.BigIntStats, 'birthtimeNs' | 'ctimeNs'>>): void;
}

/** Makes them in Node's thread pool, which everything in the process shares. */
export const poolCalls: FileCalls = fs;
