// `npm run search`: looks for new faults with fresh seeds, by the searches in `searches.ts`.
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { runPart, settingFor } from './run-part.ts';
import { searches } from './searches.ts';

const { values, positionals } = parseArgs({
  options: { minutes: { type: 'string', default: '60' }, help: { type: 'boolean' } },
  allowPositionals: true,
});
const chosen = searches.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
const budgetMs = Math.round(Number(values.minutes) * 60_000);
if (values.help || !(budgetMs > 0 && budgetMs < 2 ** 31) || chosen.length < new Set(positionals).size) {
  console.error('usage: npm run search -- [--minutes 60] [SEARCH...]');
  console.error(`Searches: ${searches.map(({ name }) => name).join(' ')}`);
  process.exit(values.help ? 0 : 2);
}

const usual = settingFor('build/search');
const signal = AbortSignal.any([usual.signal, AbortSignal.timeout(budgetMs)]);
/** How the searches report a failure before they end. */
const failure = /^([Ss]eed \d+ (broke a promise|failed|is different)|FAILED| +×)/m;
const finished = new Set<string>();
const finds: string[] = [];
let hasFault = false;
// A budget may not last for all of them, so each run begins with another.
for (let turn = randomInt(chosen.length); !signal.aborted; turn++) {
  const search = chosen[turn % chosen.length];
  if (search === undefined) break;
  const seed = randomInt(2 ** 30);
  const part = { name: `${search.name}-${seed}`, command: search.command(seed), minutes: 10 };
  const log = join(usual.folder, `${part.name}.log`);
  let output = '';
  // Tests that lose their servers at the end of the budget fail too.
  const print = (text: string | Buffer) => (output += signal.aborted ? '' : text);
  const { outcome, notes, seconds } = await runPart(part, { ...usual, signal, print });
  if (notes.includes('interrupted') && !failure.test(stripVTControlCharacters(output))) {
    console.log(`${part.name}: cut off after ${Math.round(seconds)} s, see ${log}`);
    break;
  }
  if (outcome !== 'INCOMPLETE') finished.add(search.name);
  console.log([`${part.name}: ${outcome} in ${Math.round(seconds)} s`, ...notes].join('\n  '));
  if (outcome !== 'FAILED') continue;
  hasFault ||= !search.onlyHints;
  finds.push(`${search.onlyHints ? 'HINT' : 'FOUND'}: see ${log}, and repeat it with\n  ${part.command}`);
}

const missed = chosen.filter(({ name }) => !finished.has(name)).map(({ name }) => name);
if (missed.length > 0) console.log(`Incomplete, or the time did not last: ${missed.join(' ')}`);
console.log(
  finds.join('\n') || (finished.size > 0 ? 'Nothing was found.' : 'No search was completed. Each takes minutes.'),
);
process.exitCode = hasFault || finished.size === 0 ? 1 : 0;
