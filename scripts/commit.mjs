// Writes the commit into the built server, so that a new commit alone needs no rebuild. The npm packages and the
// executables are made from these files. Like workspace.mjs, this runs on any Node from 20 on.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** `git archive` replaces this with the commit, as .gitattributes asks. npm installs from such archives. */
const archivedCommit = '$Format:%H$';

/** The abbreviated commit of the sources in `root`, with `-dirty` if tracked files differ from it; or `none`. */
export function commitOf(root, given = process.env.QUORATE_COMMIT) {
  if (given) {
    if (!/^[0-9a-f]{7,64}$/.test(given)) throw new Error(`QUORATE_COMMIT must be a commit's hash, got "${given}"`);
    return given.slice(0, 8);
  }
  const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout?.trim() ?? '';
  // Without a .git of its own, git would answer for a repository further up.
  const head = existsSync(join(root, '.git')) ? git('rev-parse', '--verify', '--quiet', 'HEAD') : '';
  if (head === '') return archivedCommit.startsWith('$') ? 'none' : archivedCommit.slice(0, 8);
  const isDirty = git('--no-optional-locks', 'status', '--porcelain', '--untracked-files=no') !== '';
  return `${head.slice(0, 8)}${isDirty ? '-dirty' : ''}`;
}

/** Replaces the mark of apps/server/src/version.ts in the built files below `dist`. */
export function stampCommit(dist, commit) {
  const inFolder = (folder) => readdirSync(join(dist, folder)).map((name) => join(dist, folder, name));
  for (const path of [join(dist, 'version.js'), ...inFolder('program'), ...inFolder('commonjs')]) {
    if (!/\.c?js$/.test(path)) continue;
    const text = readFileSync(path, 'utf8');
    const stamped = text.replace(/quorate-commit=[\w-]+/g, `quorate-commit=${commit}`);
    if (stamped === text) continue;
    // A member may be starting from this file.
    writeFileSync(`${path}.${process.pid}`, stamped);
    renameSync(`${path}.${process.pid}`, path);
  }
}
