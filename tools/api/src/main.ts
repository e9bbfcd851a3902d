// Records the exports of the packages, and the flags and metrics of the programs, in `reports/`.
//   --check    changes no file, and fails if anything differs

import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { entryPoints } from './entry-points.ts';
import { programReport } from './program-report.ts';
import { writeReports } from './write-reports.ts';

const { values: flags } = parseArgs({ options: { check: { type: 'boolean' } } });
const recordedFolder = fileURLToPath(new URL('../reports', import.meta.url));
const currentFolder = mkdtempSync(join(tmpdir(), 'quorate-api-'));

const read = (folder: string, name: string): string =>
  existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '';
const reportsIn = (folder: string): string[] => readdirSync(folder).filter((name) => /\.(md|txt)$/.test(name));

try {
  writeReports(entryPoints(fileURLToPath(new URL('../../..', import.meta.url))), currentFolder);
  writeFileSync(join(currentFolder, 'programs.txt'), await programReport());
  const names = [...new Set([...reportsIn(recordedFolder), ...reportsIn(currentFolder)])].sort();
  const changed = names.filter((name) => read(recordedFolder, name) !== read(currentFolder, name));
  if (changed.length > 0 && flags.check === true) {
    console.error(`${changed.join(', ')} would change: run \`npm run api\`, and review the difference.`);
    process.exitCode = 1;
  } else {
    for (const name of changed) {
      const report = read(currentFolder, name);
      if (report === '') rmSync(join(recordedFolder, name));
      else writeFileSync(join(recordedFolder, name), report);
    }
    console.log(`${changed.length} of ${names.length} reports have changed.`);
  }
} finally {
  rmSync(currentFolder, { recursive: true, force: true });
}
