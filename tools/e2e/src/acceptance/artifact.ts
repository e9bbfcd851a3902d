import { dirname, join } from 'node:path';

/** Something that we publish, ready to run. */
export interface Artifact {
  /**
   * The command that becomes one of its programs, in this machine's network. The program must see `folder` under the
   * same path.
   */
  command(program: 'quorate' | 'quoratectl', folder: string): readonly string[];
}

/** The single file and its links in a folder. */
export function singleFile(folder: string): Artifact {
  return { command: (program) => ['env', 'PATH=/usr/bin:/bin', join(folder, program)] };
}

/** The programs that npm has linked into the folder `bin`, on the Node.js at the path `node`. */
export function npmPrograms(bin: string, node: string): Artifact {
  return { command: (program) => ['env', `PATH=${dirname(node)}:/usr/bin:/bin`, join(bin, program)] };
}
