// Compares what programs, scripts and dashboards can rely on with what is recorded in `reports/`, and records what is
// new.
//   --check    changes no file, and fails if anything differs
//   --accept   also records lines that were removed or changed; what a release in `releases/` had must stay
//   --release NAME [--from CHECKOUT]   records what programs can reach in a release, in place of the one before

import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { entryPoints } from './entry-points.ts';
import { harmlessLosses } from './harmless-losses.ts';
import { lostLines } from './lost-lines.ts';
import { exposedClasses, lostMembers } from './lost-members.ts';
import { memberGraph } from './member-graph.ts';
import { programReport } from './program-report.ts';
import { writeReports } from './write-reports.ts';

const { values: flags } = parseArgs({
  options: {
    check: { type: 'boolean' },
    accept: { type: 'boolean' },
    release: { type: 'string' },
    from: { type: 'string' },
  },
});
const modules = entryPoints(resolve(flags.from ?? fileURLToPath(new URL('../../..', import.meta.url))));
const members = memberGraph(modules);

// Each release has kept all that the one before it had, so the newest stands for all of them.
const releasesFolder = fileURLToPath(new URL('../releases', import.meta.url));
const [releaseFile, ...others] = readdirSync(releasesFolder).map((name) => join(releasesFolder, name));
if (releaseFile === undefined || others.length > 0) throw new Error(`${releasesFolder} must have exactly one file`);
const released = readFileSync(releaseFile, 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));

const broken = lostMembers(released, members).filter(
  (path) => !Object.keys(harmlessLosses).some((start) => path.startsWith(start)),
);
if (broken.length > 0) {
  console.error(`Programs can use these in an earlier release, and they are gone or need more than they did:
  ${broken.join('\n  ')}
Keep them, as thin aliases marked @deprecated if something replaces them, and make new fields and arguments optional.
--accept does not cover this; see tools/api/src/harmless-losses.ts.`);
}
const exposed = exposedClasses(released, members);
if (exposed.length > 0) {
  console.error(`Programs can reach these classes, so the next release would have to keep all of their members:
  ${exposed.join('\n  ')}
Make the member private, or give it a type with only what its callers need. @internal hides nothing. Export a class only
if programs are meant to use it. --accept does not cover this.`);
}
if (broken.length + exposed.length > 0) process.exit(1);

if (flags.release !== undefined) {
  const lines = members.map((node) => JSON.stringify(node));
  writeFileSync(join(releasesFolder, `${flags.release}.jsonl`), `${lines.join('\n')}\n`, { flag: 'wx' });
  rmSync(releaseFile);
  process.exit(0);
}

const recordedFolder = fileURLToPath(new URL('../reports', import.meta.url));
const currentFolder = mkdtempSync(join(tmpdir(), 'quorate-api-'));

const read = (folder: string, name: string): string =>
  existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '';
const reportsIn = (folder: string): string[] => readdirSync(folder).filter((name) => /\.(md|txt)$/.test(name));

try {
  writeReports(modules, currentFolder);
  writeFileSync(join(currentFolder, 'programs.txt'), await programReport());
  const names = [...new Set([...reportsIn(recordedFolder), ...reportsIn(currentFolder)])].sort();
  const changed = names.filter((name) => read(recordedFolder, name) !== read(currentFolder, name));
  const lost = changed.flatMap((name) =>
    lostLines(read(recordedFolder, name), read(currentFolder, name)).map(
      ({ owner, text }) => `  ${[name.replace(/\..*/, ''), owner, text].filter(Boolean).join(': ')}`,
    ),
  );
  if (lost.length > 0 && flags.accept !== true) {
    console.error(`Programs and scripts written for an earlier release may rely on these, which are gone or changed:
${lost.join('\n')}
Keep what was there, as a thin alias marked @deprecated if something replaces it. If every program that compiled and ran
before still does, as with an additional optional argument, record the change with \`npm run api -- --accept\`.`);
    process.exitCode = 1;
  } else if (changed.length > 0 && flags.check === true) {
    console.error(`New in ${changed.join(', ')}: record it with \`npm run api\`, so that it is kept from then on.`);
    process.exitCode = 1;
  } else {
    for (const name of changed) {
      const report = read(currentFolder, name);
      if (report === '') rmSync(join(recordedFolder, name));
      else writeFileSync(join(recordedFolder, name), report);
    }
    console.log(`Nothing was taken away from ${names.length} reports.`);
  }
} finally {
  rmSync(currentFolder, { recursive: true, force: true });
}
