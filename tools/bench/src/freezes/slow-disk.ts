import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { inRepository } from '../../../e2e/src/programs/repository.ts';
import { LoadError } from '../load/load-result.ts';
import { onEnd } from '../process/clean-up.ts';

/** A real file system whose reads take as long as is asked, unless the kernel has cached them. */
export interface SlowDisk extends Disposable {
  readonly folder: string;
  delayReads(ms: number): void;
}

/** Compiles the file system into a folder, and returns its program. */
export function buildSlowDisk(folder: string): string {
  const source = inRepository('tools/e2e/src/backup-fuse/network-folder.c');
  const program = `${folder}/fuse`;
  const { status } = spawnSync('cc', [source, '-I/usr/include/fuse3', '-lfuse3', '-o', program]);
  if (status !== 0) throw new LoadError('--freezes needs cc and FUSE (apt-get install gcc libfuse3-dev)');
  return program;
}

export async function mountSlowDisk(program: string, folder: string): Promise<SlowDisk> {
  const backing = `${folder}-backing`;
  for (const path of [folder, backing]) mkdirSync(path);
  for (const habit of ['roomy', 'local']) writeFileSync(`${backing}/${habit}`, '');
  const daemon = spawn(program, [backing, folder], { stdio: ['ignore', 'pipe', 'inherit'] });
  const hasMounted = await Promise.race([once(daemon.stdout, 'data').then(() => true), once(daemon, 'exit')]);
  if (hasMounted !== true) throw new LoadError('--freezes cannot mount a FUSE file system; run it as root');
  const unmount = onEnd(() => {
    daemon.kill('SIGKILL');
    if (spawnSync('umount', ['-l', folder]).status !== 0) spawnSync('fusermount3', ['-uz', folder]);
  });
  return { folder, delayReads: (ms) => writeFileSync(`${backing}/delay`, `${ms}`), [Symbol.dispose]: unmount };
}

/** Removes a file from the kernel's cache. */
export function evict(path: string): void {
  execFileSync('dd', [`if=${path}`, 'iflag=nocache', 'count=0', 'status=none']);
}
