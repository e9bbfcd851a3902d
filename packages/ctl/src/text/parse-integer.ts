import { goQuote } from '@quorate/go-text';

/** The limits of Go's integer types. */
const ranges = {
  int64: { function: 'ParseInt', min: -(2n ** 63n), max: 2n ** 63n - 1n },
  uint64: { function: 'ParseUint', min: 0n, max: 2n ** 64n - 1n },
} as const;

type Refuse = (message: string) => Error;

/**
 * Parses a 64-bit integer like Go's `strconv`. With base 0, the prefix `0x`, `0o`, `0b` or `0` selects the base, and
 * `_` may separate digits.
 *
 * @param refuse makes the error to throw from Go's message
 */
export function parseInteger(
  text: string,
  base: 0 | 10 | 16,
  type: keyof typeof ranges,
  refuse: Refuse = Error,
): bigint {
  const range = ranges[type];
  const fail = (reason: string) => refuse(`strconv.${range.function}: parsing ${goQuote(text)}: ${reason}`);
  const signed = type === 'int64' ? /^([+-]?)(.+)$/s.exec(text) : /^()(.+)$/s.exec(text);
  const digits = base === 0 ? withPrefix(signed?.[2] ?? '') : withBase(signed?.[2] ?? '', base);
  if (digits === undefined) throw fail('invalid syntax');
  const value = signed?.[1] === '-' ? -digits : digits;
  if (value < range.min || value > range.max) throw fail('value out of range');
  return value;
}

/** The nearest safe integer. No revision, count or TTL gets that far, so it has the effect of any larger number. */
export function nearestSafe(value: bigint): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number(value), Number.MAX_SAFE_INTEGER));
}

function withBase(digits: string, base: 10 | 16): bigint | undefined {
  if (base === 10) return /^[0-9]+$/.test(digits) ? BigInt(digits) : undefined;
  return /^[0-9a-f]+$/i.test(digits) ? BigInt(`0x${digits}`) : undefined;
}

function withPrefix(text: string): bigint | undefined {
  if (!/^(0[xob]_?)?[0-9a-f]+(_[0-9a-f]+)*$/i.test(text)) return undefined;
  const digits = text.replaceAll('_', '').toLowerCase();
  const octal = /^0([0-7]+)$/.exec(digits);
  if (octal) return BigInt(`0o${octal[1]}`);
  return /^(0x[0-9a-f]+|0o[0-7]+|0b[01]+|0|[1-9][0-9]*)$/.test(digits) ? BigInt(digits) : undefined;
}
