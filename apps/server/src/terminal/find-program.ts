import { constants } from 'node:fs';
import { delimiter, dirname, join, relative, resolve } from 'node:path';
import { shellWord } from '@quorate/go-text';
import { startupFiles } from '@quorate/node-ports/blocking';

/** What each of the two programs may be called, the preferred name first, and the package that contains it. */
const programs = {
  quorate: { names: ['quorate'], packageName: '@quorate/server' },
  quoratectl: { names: ['quoratectl', 'etcdctl'], packageName: '@quorate/quoratectl' },
} as const;

/** Where to look for a program. */
export interface ProgramSearch {
  readonly environment: NodeJS.ProcessEnv;
  /** The paths of the running program. */
  readonly running: readonly string[];
  readonly workingDirectory: string;
}

/** In a clone, the program is `apps/server/dist/program/main.js`, and the commands are in `bin/`. */
const foldersAboveMax = 4;

/**
 * Finds the server or the command-line tool on this machine, as it can be typed in the same folder. Looks in PATH, then
 * next to the running program, then in the clone that contains it, and otherwise falls back to npx.
 */
export function findProgram(
  name: keyof typeof programs,
  { environment, running, workingDirectory }: ProgramSearch = here(),
): string {
  const { names, packageName } = programs[name];
  // npm adds such folders to PATH for the programs that it starts, but another terminal does not have them.
  const isEverywhere = (folder: string) => folder !== '' && !folder.endsWith('node_modules/.bin');
  const inPath = (environment.PATH ?? '').split(delimiter).filter(isEverywhere);
  const known = names.find((candidate) => inPath.some((folder) => isProgram(join(folder, candidate))));
  if (known !== undefined) return known;
  const folders = running.map((program) => dirname(resolve(workingDirectory, program)));
  const beside = folders.flatMap((folder) => names.map((candidate) => join(folder, candidate)));
  const inClone = folders.flatMap((folder) =>
    Array.from({ length: foldersAboveMax }, (_, above) => join(folder, '../'.repeat(above + 1), 'bin', name)),
  );
  const own = [...beside, ...inClone].find(isProgram);
  return own === undefined ? `npx ${packageName}` : shellWord(asTyped(own, workingDirectory));
}

function here(): ProgramSearch {
  return {
    environment: process.env,
    running: [process.argv[1] ?? '', process.execPath],
    workingDirectory: process.cwd(),
  };
}

/** Returns the shortest way to type the path of a program. */
function asTyped(path: string, workingDirectory: string): string {
  const near = relative(workingDirectory, path);
  if (!near.includes('/')) return `./${near}`;
  return near.length < path.length ? near : path;
}

function isProgram(path: string): boolean {
  try {
    startupFiles.accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
