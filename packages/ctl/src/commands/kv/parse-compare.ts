import { doubleQuoted, goUnquote, losslessBytes } from '@quorate/go-text';
import { Compare, CompareResult, CompareTarget } from '@quorate/protocol';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { nearestSafe, parseInteger } from '../../text/parse-integer.ts';

const results = new Map([
  ['=', CompareResult.Equal],
  ['!=', CompareResult.NotEqual],
  ['>', CompareResult.Greater],
  ['<', CompareResult.Less],
]);

/** Unlike etcdctl, this allows spaces around the parentheses, and operands of one word without quotes. */
const operand = (bare: string) => `(${doubleQuoted}|\`[^\`]*\`|(?!["'\`])${bare})`;
const [space, first, last] = [String.raw`\p{White_Space}`, operand('[^ \t")]+'), operand('[^ \t]+$')];
const comparison = new RegExp(
  String.raw`^([^(]*?)${space}*\(${space}*${first}${space}*\)${space}*([^ \t]+?)${space}+${last}`,
  'u',
);

/** Parses a comparison such as `mod("key") > "0"`. */
export function parseCompare(line: string): Compare {
  const [, target = '', left, operator = '', right] = comparison.exec(line) ?? [];
  const [key, value] = [left, right].map((text) => (text && /^["`]/.test(text) ? goUnquote(text) : text));
  if (key === undefined || value === undefined) throw invalid(`malformed comparison: ${line}`);
  const side = sideOf(target, value, line);
  const result = results.get(operator);
  if (result === undefined) throw invalid(`invalid txn compare request: ${line} (unknown operator ${operator})`);
  return Compare.create({ result, key: losslessBytes(key), ...side });
}

function sideOf(target: string, text: string, line: string): Pick<Compare, 'target' | 'targetUnion'> {
  const { Version, Create, Mod, Value, Lease } = CompareTarget;
  const number = () =>
    nearestSafe(parseInteger(text, 10, 'int64', () => invalid(`invalid txn compare request: ${line}`)));
  if (/^ver(sion)?$/.test(target)) return { target: Version, targetUnion: { case: 'version', value: number() } };
  if (/^c(reate)?$/.test(target)) return { target: Create, targetUnion: { case: 'createRevision', value: number() } };
  if (/^m(od)?$/.test(target)) return { target: Mod, targetUnion: { case: 'modRevision', value: number() } };
  if (/^val(ue)?$/.test(target)) return { target: Value, targetUnion: { case: 'value', value: losslessBytes(text) } };
  if (target !== 'lease') throw invalid(`malformed comparison: ${line} (unknown target ${target})`);
  const notAnId = (reason: string) => invalid(`invalid txn compare request: ${line} (${reason}, expecting ID in Hex)`);
  return { target: Lease, targetUnion: { case: 'lease', value: parseInteger(text, 16, 'int64', notAnId) } };
}

function invalid(message: string): CtlError {
  return new CtlError(exitCode.invalidInput, message, 'Write comparisons like this: mod("key") > "0"');
}
