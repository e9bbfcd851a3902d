import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root, start } from './workspace.mjs';

// Tests start thousands of processes, each of which would spend a third of its start on compiling the same code.
process.env.NODE_COMPILE_CACHE ??= join(root, 'build/compiled');

/** Some tests say in their name that they could not run, and pass. */
const isSkipped = ({ status, fullName }) =>
  status === 'skipped' || /\((not (run|tried|compared)|SKIPPED): |not run here: /.test(fullName);

/**
 * Runs vitest in the root folder. Leaves its report in `test-results-NAME.json`, and the seconds of each file in
 * `build/durations/NAME.tsv`. Counts the tests that passed and failed, and names the files with skipped tests.
 */
export async function runVitest(name, args) {
  const path = join(root, `test-results-${name}.json`);
  rmSync(path, { force: true });
  const status = await start('vitest', [
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${path}`,
    ...args,
  ]);
  if (!existsSync(path)) return { status: status || 1, passed: 0, failed: 1 };
  const { numPassedTests, numFailedTests, numFailedTestSuites, testResults } = JSON.parse(readFileSync(path, 'utf8'));
  const files = testResults.map(({ name, assertionResults, startTime, endTime }) => ({
    file: relative(root, name),
    seconds: (endTime - startTime) / 1000,
    tests: assertionResults,
  }));
  // Vitest also counts the tests that -t does not select as skipped.
  const selection = new RegExp(args.includes('-t') ? args[args.indexOf('-t') + 1] : '');
  for (const { file, tests } of files) {
    const selected = tests.filter(({ fullName }) => selection.test(fullName));
    const count = (selected.length > 0 ? selected : tests).filter(isSkipped).length;
    if (count > 0) console.log(`LEFT OUT: ${file}: ${count} skipped`);
  }
  for (const filter of args.filter((word) => /^[^-].*\.long$/.test(word))) {
    if (!files.some(({ file }) => file.includes(filter))) console.log(`LEFT OUT: ${filter}: no such file has run`);
  }
  const lines = files
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ file, seconds }) => `${seconds.toFixed(1)}\t${file}\n`);
  mkdirSync(join(root, 'build/durations'), { recursive: true });
  writeFileSync(join(root, `build/durations/${name}.tsv`), lines.join(''));
  return {
    status,
    passed: numPassedTests,
    // A file that cannot be loaded has no tests that could fail.
    failed: numFailedTests || Math.min(numFailedTestSuites, 1),
  };
}
