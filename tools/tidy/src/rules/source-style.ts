import { type Finding, findLines, type Repository } from '../repository/repository.ts';
import { isSource } from '../repository/source-kind.ts';

/** A longer file contains more than one concept. */
const sourceLinesMax = 450;

/** Matches comment lines wider than 120 columns. The formatter wraps code, but not comments. */
const wideComment = /^(?=.{121})\s*(?:\/\/|\/?\*)/;

/** Assembled from parts, so that this file does not match its own rule. */
const silenced = new RegExp(
  `\\b(?:it|test|describe)\\.(?:${['skip', 'only', 'to' + 'do', 'fails'].join('|')})(?:If)?\\b`,
);
/** A skipped test makes the verdict red, so only what the machine lacks may skip one. */
const skippedByChoice = /\.runIf\([^)]*(?:[mM]any|process\.env)/;
const emptyAssertion = new RegExp(`expect\\(true\\)\\.${'toBe'}\\(true\\)`);
const unfinished = new RegExp(
  `\\b(?:${['TO', 'FIX', 'X'].map((start, index) => start + ['DO', 'ME', 'XX'][index]).join('|')})\\b|throw .*not (?:yet )?${'implemented'}`,
);

/** Matches an object literal that is spread into another one. Packing properties like this only saves lines. */
const packedProperties = /\.\.\.\{/;

/**
 * Finds tests that are skipped or cannot fail, unfinished work, files and comments that are too long, packed
 * properties, headings that sorting would move, and `export *`.
 */
export function sourceStyle(repository: Repository): Finding[] {
  return repository.paths.filter(isSource).flatMap((path) => {
    const text = repository.text(path);
    const findings = [
      ...findLines(path, text, silenced, (match) => `${match}: every test runs`),
      ...findLines(path, text, skippedByChoice, () => 'a skipped test fails CI: put it inside an `if` instead'),
      ...findLines(path, text, emptyAssertion, () => 'asserts nothing'),
      ...findLines(path, text, unfinished, (match) => `"${match}": finish it, or leave it away`),
      ...findLines(path, text, packedProperties, () => 'properties of a literal are written directly, one a line'),
      ...findLines(path, text, /^export \* from/, () => 'exports are listed by name'),
      ...findLines(
        path,
        text,
        /from '\.\.?\/[^']*(?<!\.(?:tsx?|json|mjs|js|mts))'/,
        () => 'relative imports end in .ts',
      ),
    ];
    if (path.endsWith('index.ts')) findings.push(...attachedHeadings(path, text));
    findings.push(...findLines(path, text, wideComment, () => 'comments wrap at 120 columns'));
    const lines = text.split('\n').length - 1;
    if (lines > sourceLinesMax && !path.endsWith('.test.ts')) {
      findings.push({ path, line: 0, problem: `has ${lines} lines; at most ${sourceLinesMax} hold one concept` });
    }
    return findings;
  });
}

/** The formatter sorts exports, and moves a heading with the export right below it, away from the rest of its group. */
function attachedHeadings(path: string, text: string): Finding[] {
  const lines = text.split('\n');
  return lines.flatMap((line, index) =>
    /^\/\/ (?!biome)/.test(line) && lines[index + 1]?.startsWith('export') === true
      ? [{ path, line: index + 1, problem: 'a heading is followed by an empty line, or sorting moves it' }]
      : [],
  );
}
