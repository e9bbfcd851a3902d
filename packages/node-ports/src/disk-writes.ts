import fs from 'node:fs';
import type { DiskFile, OpenMode, UrgentDisk } from '@quorate/ports';
import { toDiskError } from './disk-error.ts';
import type { FileCalls, Finish } from './file-calls.ts';
import { NodeFile } from './node-file.ts';

/** Only the owner may read and write a member's files, because keys and values may be secret. */
const fileMode = 0o600;

const { O_CREAT, O_EXCL, O_RDONLY, O_RDWR } = fs.constants;
const openFlags: Readonly<Record<OpenMode, number>> = {
  read: O_RDONLY,
  'read-write': O_RDWR,
  create: O_RDWR | O_CREAT,
  'create-new': O_RDWR | O_CREAT | O_EXCL,
};

/** The part of a disk that a log needs in order to append, in the thread pool or in a thread of its own. */
export class DiskWrites implements UrgentDisk {
  readonly #calls: FileCalls | Promise<FileCalls>;

  constructor(calls: FileCalls | Promise<FileCalls>) {
    this.#calls = calls;
  }

  async open(path: string, mode: OpenMode): Promise<DiskFile> {
    return new NodeFile(path, await this.#open(path, mode), await this.#calls);
  }

  rename(from: string, to: string): Promise<void> {
    return this.#call(`rename to ${to}`, from, (calls, finish) => calls.rename(from, to, finish));
  }

  async syncDirectory(path: string): Promise<void> {
    const descriptor = await this.#open(path, 'read');
    try {
      await this.#call('sync', path, (calls, finish) => calls.fsync(descriptor, finish));
    } finally {
      await this.#call('close', path, (calls, finish) => calls.close(descriptor, finish));
    }
  }

  async birthOf(path: string): Promise<bigint | undefined> {
    type Times = Parameters<Parameters<FileCalls['stat']>[2]>[1];
    const look = (at: string) =>
      this.#call<Times>('look at', at, (calls, finish) => calls.stat(at, { bigint: true }, finish));
    const { birthtimeNs, ctimeNs } = await look(path);
    // Where the system call for it is missing or forbidden, Node gives every file the time of its last change instead.
    const isReal = birthtimeNs !== ctimeNs || (await look('/').then((root) => root.birthtimeNs !== root.ctimeNs));
    return isReal && birthtimeNs > 0n ? birthtimeNs : undefined;
  }

  #open(path: string, mode: OpenMode): Promise<number> {
    return this.#call<number>('open', path, (calls, finish) => calls.open(path, openFlags[mode], fileMode, finish));
  }

  async #call<T = void>(what: string, path: string, start: (calls: FileCalls, finish: Finish<T>) => void): Promise<T> {
    const calls = await this.#calls;
    return new Promise((resolve, reject) => {
      start(calls, (error, value) => (error ? reject(toDiskError(error, what, path)) : resolve(value)));
    });
  }
}
