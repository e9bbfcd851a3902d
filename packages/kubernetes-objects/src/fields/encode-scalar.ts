import { isList, type Json, jsonText } from '../text/json.ts';
import { bytesField, doubleField, joinBytes, utf8, varintField } from '../wire/write-field.ts';
import type { Field } from './field.ts';
import { type Path, ValueError } from './value-error.ts';

/**
 * That of floating-point numbers. The API server calculates quantities digit by digit, so that a long exponent keeps it
 * busy for hours, if it can decode it at all.
 */
const exponentMax = 308;

/** Encodes a value that has no fields of its own, with its tag. Throws a `ValueError` if it has another type. */
export function encodeScalar({ kind, number }: Field, value: Json, path: Path): Uint8Array {
  const fail = (problem: string): never => {
    throw new ValueError(path, problem);
  };
  const text = (): string => {
    if (typeof value === 'string') return value;
    const isPlain = isNumber(value) || typeof value === 'boolean';
    return fail(isPlain ? `must be text: write "${value}"` : 'must be text');
  };
  switch (kind) {
    case 's':
      return bytesField(number, utf8(text()));
    case 'b':
      return typeof value === 'boolean' ? varintField(number, value ? 1 : 0) : fail('must be true or false');
    case 'i':
    case 'l':
      return varintField(
        number,
        isInteger(value, kind) ? value : fail(`must be a whole number${rangeFor(value, kind)}`),
      );
    case 'd':
      return isNumber(value) ? doubleField(number, Number(value)) : fail('must be a number');
    case 'y':
      return bytesField(number, fromBase64(text()) ?? fail('must be base64'));
    case 'T':
    case 'M':
      if (value === null) return bytesField(number, new Uint8Array(0));
      return bytesField(number, timestamp(text(), kind) ?? fail('must be a time such as 2027-01-05T14:02:00Z'));
    case 'Q': {
      const quantity = isNumber(value) ? String(value) : text();
      if (!/^[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/.test(quantity)) {
        return fail('must be a quantity such as 500m or 2Gi');
      }
      if (Math.abs(Number(/[eE](.+\d|\d)$/.exec(quantity)?.[1] ?? 0)) > exponentMax) {
        return fail(`must be a quantity with an exponent from -${exponentMax} to ${exponentMax}`);
      }
      return bytesField(number, bytesField(1, utf8(quantity)));
    }
    case 'I': {
      const isWhole = isInteger(value, 'i');
      if (!isWhole && typeof value !== 'string') return fail(`must be a whole number${rangeFor(value, 'i')} or text`);
      const [integer, string] = isWhole ? [value, ''] : [0, String(value)];
      return bytesField(
        number,
        joinBytes([varintField(1, isWhole ? 0 : 1), varintField(2, integer), bytesField(3, utf8(string))]),
      );
    }
    case 'L': {
      if (!isList(value)) return fail('must be a list');
      const item = { kind: 's', number: 1 } as Field;
      return bytesField(number, joinBytes(value.map((each, index) => encodeScalar(item, each, [...path, index]))));
    }
    default:
      return bytesField(number, bytesField(1, utf8(jsonText(value))));
  }
}

function isInteger(value: Json, kind: 'i' | 'l'): value is number | bigint {
  if (kind === 'l' && typeof value === 'bigint') return BigInt.asIntN(64, value) === value;
  return Number.isSafeInteger(value) && (kind === 'l' || (Number(value) | 0) === value);
}

function isNumber(value: Json): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** The limits of an integer, for a value that is whole but beyond them. */
function rangeFor(value: Json, kind: 'i' | 'l'): string {
  const limit = 2n ** (kind === 'i' ? 31n : 63n);
  return typeof value === 'bigint' || Number.isInteger(value) ? ` from ${-limit} to ${limit - 1n}` : '';
}

function fromBase64(text: string): Uint8Array | undefined {
  // `atob` also skips spaces and accepts missing padding, and so would take most passwords for base64.
  const joined = text.replace(/[\r\n]/g, '');
  if (joined.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(joined)) return undefined;
  return Uint8Array.from(atob(joined), (character) => character.charCodeAt(0));
}

function timestamp(text: string, kind: 'T' | 'M'): Uint8Array | undefined {
  const [, local, fraction = '', zone] =
    /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const time = new Date(`${local}${zone}`);
  // Clients cannot read a year with more than four digits or a sign, and the zone can move a time there.
  if (local === undefined || !/^\d/.test(time.toJSON() ?? '')) return undefined;
  // `Date` takes February 30 for a day in March, and 24:00 for the next day.
  if (new Date(`${local}Z`).toJSON() !== `${local}.000Z`) return undefined;
  const microseconds = Number(fraction.padEnd(6, '0').slice(0, 6));
  return joinBytes([varintField(1, time.getTime() / 1000), varintField(2, kind === 'M' ? microseconds * 1000 : 0)]);
}
