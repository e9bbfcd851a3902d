import { badArguments } from '../ctl-error.ts';
import { nearestSafe } from '../text/parse-integer.ts';
import type { FlagSpec, FlagValue } from './flag-spec.ts';

/**
 * The values of a command's flags, either given or the defaults. Asking for a flag that the command does not have is a
 * bug.
 */
export class Flags {
  readonly #specs: ReadonlyMap<string, FlagSpec>;
  readonly #given = new Map<string, FlagValue>();

  constructor(specs: readonly FlagSpec[]) {
    this.#specs = new Map(specs.map((spec) => [spec.name, spec]));
  }

  has(name: string): boolean {
    return this.#specs.has(name);
  }

  /** Sets a value. If a list flag is given more than once, its values are combined. */
  set(name: string, value: FlagValue): void {
    if (!String(value).isWellFormed()) throw badArguments(`the value of --${name} is not valid UTF-8`);
    const before = this.#given.get(name);
    this.#given.set(name, Array.isArray(before) && Array.isArray(value) ? [...before, ...value] : value);
  }

  /** Whether the flag was set, on the command line or through the environment. */
  isGiven(name: string): boolean {
    return this.#given.has(name);
  }

  /** The value of a flag of any type. */
  value(name: string): FlagValue {
    return this.#value(name, (value): value is FlagValue => value !== undefined);
  }

  string(name: string): string {
    return this.#value(name, (value): value is string => typeof value === 'string');
  }

  bool(name: string): boolean {
    return this.#value(name, (value): value is boolean => typeof value === 'boolean');
  }

  bigint(name: string): bigint {
    return this.#value(name, (value): value is bigint => typeof value === 'bigint');
  }

  /** The value of an integer flag as a number. Beyond the safe integers, it is the nearest of them. */
  number(name: string): number {
    return nearestSafe(this.bigint(name));
  }

  /** The value of a duration flag, in milliseconds. */
  milliseconds(name: string): number {
    return this.#value(name, (value): value is number => typeof value === 'number');
  }

  strings(name: string): readonly string[] {
    return this.#value(name, (value): value is readonly string[] => Array.isArray(value));
  }

  #value<T extends FlagValue>(name: string, is: (value: FlagValue | undefined) => value is T): T {
    const value = this.#given.get(name) ?? this.#specs.get(name)?.value;
    if (!is(value)) throw new Error(`the command has no such flag: ${name}`);
    return value;
  }
}
