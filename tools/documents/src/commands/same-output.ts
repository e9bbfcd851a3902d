/**
 * Replaces what differs between runs: ids, durations, sizes, dates, client ports and column widths. In a document, `…`
 * matches anything.
 */
const varying: readonly (readonly [RegExp, string])[] = [
  [
    /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)?/,
    '\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+(?:Z|[+-][\\d:]+)?',
  ],
  [/^\b(?=[a-f]*\d)[0-9a-f]{12,16}\b/, '[0-9a-f]+'],
  [/^\b\d+(\.\d+)?(ns|µs|ms|s)\b/, '[\\d.]+(?:ns|µs|ms|m?s)'],
  [/^\b\d+(\.\d+)? [kMG]B\b/, '[\\d.]+ [kMG]?B'],
  [/^:[3-6]\d{4}\b/, ':\\d+'],
  [/^…/, '.*'],
  [/^-{2,}/, '-+'],
  [/^\s+/, '\\s*'],
];

/**
 * Whether a program's output matches the document. Documents may leave out hints, which are meant for people who run
 * into an error.
 */
export function isSameOutput(shown: string, printed: string): boolean {
  const output = shown.includes('Hint: ') ? printed : printed.replaceAll(/^Hint: .*\n/gm, '');
  const lines = shown
    .trimEnd()
    .split('\n')
    .map((line) => (line.trim() === '…' ? '(?:.*\n)*?' : `${linePattern(line.trim())}\\s*?\n`));
  return new RegExp(`^${lines.join('')}$`).test(`${output.replaceAll(/^[ \t]+/gm, '').trimEnd()}\n`);
}

function linePattern(line: string): string {
  let pattern = '';
  for (let at = 0; at < line.length;) {
    const rest = line.slice(at);
    const atWord = at === 0 || !/\w/.test(line[at - 1] ?? '');
    const [found, replacement] = varying
      .map(([expression, text]) => [expression.exec(rest)?.[0] ?? '', text] as const)
      .find(([match]) => match !== '' && (atWord || !/^\w/.test(match))) ?? ['', ''];
    pattern += found === '' ? (line[at] ?? '').replace(/[\\^$.*+?()[\]{}|/]/, '\\$&') : replacement;
    at += Math.max(found.length, 1);
  }
  return pattern;
}
