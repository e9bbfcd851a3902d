// `npm run qualify`: everything that CI leaves out, as listed in `parts.ts`.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { delimiter, join } from 'node:path';
import { parts } from './parts.ts';
import { Qualification } from './qualification.ts';

const usage = `usage: npm run qualify                runs the parts that have no result for this commit
       npm run qualify -- PART...     runs these parts, also again
       npm run qualify -- --table     only prints the results
       npm run qualify -- --list      prints the names of the parts as JSON
Exit status: 0 if the parts have passed, 1 if one has failed, 2 if one has not run.
Parts: ${parts.map(({ name }) => name).join(' ')}`;

const partMsMax = 45 * 60_000;

const root = join(import.meta.dirname, '../..');
const git = (...words: string[]) => execFileSync('git', words, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28 });

/** The commit, with a hash of the changes if the working tree has any. */
function currentSources(): string {
  const commit = git('rev-parse', 'HEAD').slice(0, 8);
  const untracked = git('ls-files', '-z', '--others', '--exclude-standard').split('\0').slice(0, -1);
  const changes = git('diff', '--binary', 'HEAD') + git('hash-object', '--', ...untracked);
  return changes === '' ? commit : `${commit}-dirty-${createHash('sha256').update(changes).digest('hex').slice(0, 8)}`;
}

async function main(words: readonly string[]): Promise<number> {
  const option = words.length === 1 ? words[0] : undefined;
  if (option === '--help' || option === '--list') {
    console.log(option === '--help' ? usage : JSON.stringify(parts.map(({ name }) => name)));
    return 0;
  }
  const unknown = option === '--table' ? [] : words.filter((word) => !parts.some(({ name }) => name === word));
  if (unknown.length > 0) {
    console.error(`there is no part ${unknown.join(', ')}\n${usage}`);
    return 2;
  }

  const qualification = new Qualification(join(root, 'build/qualify'), currentSources);
  const named = parts.filter(({ name }) => words.includes(name));
  if (option !== '--table') {
    const interrupt = new AbortController();
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interrupt.abort());
    const env = {
      // Each commit gets other random cases than CI, and always the same ones.
      QUORATE_SEED: String(Number.parseInt(currentSources().slice(0, 7), 16)),
      ...process.env,
      QUORATE_CASES: 'many',
      PATH: [join(root, 'node_modules/.bin'), process.env.PATH].join(delimiter),
    };
    const setting = { cwd: root, env, partMsMax, signal: interrupt.signal };
    await qualification.run(named.length > 0 ? named : qualification.remaining(parts), setting, console.log);
  }
  console.log(`\n${qualification.table(parts)}`);
  return qualification.exitStatus(named.length > 0 ? named : parts);
}

process.exitCode = await main(process.argv.slice(2));
