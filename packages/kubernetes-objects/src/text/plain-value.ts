import { safeInteger } from '../wire/read-fields.ts';
import type { Json } from './json.ts';

/** Words count in lower case, in upper case, and capitalized. */
const words = new Map<string, Json>(
  (
    [
      [true, 'Y Yes On True'],
      [false, 'N No Off False'],
      [null, 'Null ~ '],
      [Number.POSITIVE_INFINITY, '.Inf +.Inf'],
      [Number.NEGATIVE_INFINITY, '-.Inf'],
      [Number.NaN, '.NaN'],
    ] as const
  ).flatMap(([value, list]) =>
    list
      .split(' ')
      .flatMap((word) => [word, word.toLowerCase(), word.toUpperCase()].map((each) => [each, value] as const)),
  ),
);

/**
 * What kubectl takes an unquoted scalar for. That is YAML 1.1, in which `yes` is true and `0400` is 256, but times and
 * `1:30` are text, and `0o17` and `1e3` are numbers. No schema of the YAML library agrees with it.
 */
export function plainValue(text: string): Json {
  const word = words.get(text);
  if (word !== undefined) return word;
  // Underscores can stand anywhere in a number, but only between digits if it begins with its point.
  if (!/^[-+\d.]/.test(text) || /^\.(.*\D)?_|^\..*_(?!\d)/.test(text)) return text;
  const digits = text.replaceAll('_', '');
  const [, sign, integer] = /^([-+]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+|[1-9]\d*)$/i.exec(digits) ?? [];
  if (integer !== undefined) {
    const value = BigInt(integer.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
    if ((sign === '' ? BigInt.asUintN : BigInt.asIntN)(64, value) === value) return safeInteger(value);
  }
  const number = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(digits) ? Number(digits) : Number.NaN;
  if (!Number.isFinite(number)) return text;
  // kubectl sends JSON, in which a whole number below 1e21 is an integer.
  return /^-?\d+$/.test(String(number)) ? safeInteger(BigInt(String(number))) : number;
}
