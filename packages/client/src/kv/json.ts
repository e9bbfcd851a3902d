import { isMap, isSet } from 'node:util/types';
import { EtcdError } from '../errors/etcd-error.ts';
import { describeValue, invalidArgument } from '../errors/local-errors.ts';
import { text } from './bytes.ts';

/**
 * `T` if it can be represented in JSON, otherwise a type that no value matches. Interfaces and classes with plain
 * fields are fine. A `bigint`, `Map`, `Set` or function anywhere inside is not. An object with a `toJSON` method, e.g.
 * a `Date`, is stored as what that method returns.
 */
export type JsonStorable<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends { toJSON(): unknown }
    ? T
    : T extends bigint | symbol | ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> | ((...args: never[]) => unknown)
      ? never
      : { readonly [Key in keyof T]: JsonStorable<T[Key]> };

/**
 * Converts a value to JSON.
 *
 * @throws {EtcdError} `invalid-argument` for anything that `JSON.stringify` would silently drop or change, e.g. `NaN`,
 *   a `Map`, or `undefined` other than as a property
 */
export function toJson(value: unknown): string {
  const json = JSON.stringify(value, refuseLoss);
  if (json === undefined) throw notStorable('', value);
  return json;
}

/**
 * Parses bytes as JSON, e.g. the value of a watched key.
 *
 * @param parse validates the data and returns it with its type, e.g. a Zod schema's `parse`; without it, `T` is not
 *   checked
 * @throws {EtcdError} `not-json` if the bytes are not valid JSON; errors thrown by `parse` are passed on
 */
export function json<T = unknown>(bytes: Uint8Array, parse?: (data: unknown) => T): T {
  let data: unknown;
  try {
    // Editors on Windows begin a file with a byte order mark.
    data = JSON.parse(text(bytes).replace(/^\uFEFF/, ''));
  } catch (cause) {
    const message = `the value is not JSON: ${cause instanceof Error ? cause.message : String(cause)}`;
    throw new EtcdError('not-json', { message, grpcCode: 3, mayHaveExecuted: false, cause });
  }
  return parse === undefined ? (data as T) : parse(data);
}

function refuseLoss(this: unknown, name: string, value: unknown): unknown {
  const isLost =
    (typeof value === 'number' && !Number.isFinite(value)) ||
    (value === undefined && Array.isArray(this)) ||
    typeof value === 'bigint' ||
    typeof value === 'function' ||
    typeof value === 'symbol' ||
    isMap(value) ||
    isSet(value);
  if (isLost) throw notStorable(name, value);
  return value;
}

function notStorable(name: string, value: unknown): EtcdError {
  const where = name === '' ? '' : ` in "${name}"`;
  return invalidArgument(`JSON cannot hold ${describeValue(value)}${where}`);
}
