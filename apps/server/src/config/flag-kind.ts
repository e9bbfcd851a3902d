import { parseBoolean, parseGoDuration, parseSize, splitList } from '@quorate/go-text';
import { parseHexId } from '@quorate/protocol/conventions';
import { EtcdUrlError, parseEtcdUrls } from './etcd-url.ts';

/** The value is not valid for its flag. The message is the part after `invalid value "…" for flag -name: `. */
export class FlagValueError extends Error {
  override readonly name = 'FlagValueError';
}

/** Defines how a flag's text is converted to its value. */
export interface FlagKind<Value> {
  /** Booleans may appear on the command line without a value. */
  readonly isBoolean: boolean;
  /** The type's name in messages about the configuration file. */
  readonly fileType: 'string' | 'bool' | 'number' | 'ratio' | 'size' | 'duration' | 'list' | 'urls';
  /** Throws a `FlagValueError`. */
  parse(text: string): Value;
}

/** A flag: its kind, its default as text, and a sentence for the help. */
export interface FlagDefinition<Value> {
  readonly kind: FlagKind<Value>;
  readonly default: string;
  readonly help: string;
}

const booleanKind: FlagKind<boolean> = {
  isBoolean: true,
  fileType: 'bool',
  parse(text) {
    const value = parseBoolean(text);
    if (value === undefined) throw new FlagValueError('parse error; it must be true or false');
    return value;
  },
};

const optionalBooleanKind: FlagKind<boolean | undefined> = {
  ...booleanKind,
  parse: (text) => (text === '' ? undefined : booleanKind.parse(text)),
};

/** Go's integer literals: decimal, 0x, 0o, 0b, or a leading 0 for octal; underscores between digits. */
function parseGoInteger(text: string): number | undefined {
  const match = /^([+-]?)(0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|\d[\d_]*)$/.exec(text);
  if (match === null) return undefined;
  const digits = (match[2] ?? '').replaceAll('_', '');
  if (/^0\d/.test(digits) && /[89]/.test(digits)) return undefined;
  const value = Number(/^0\d/.test(digits) ? `0o${digits.slice(1)}` : digits);
  return match[1] === '-' ? -value : value;
}

const integerRule = (min: number) => `it must be a whole number${min === 0 ? ' of 0 or more' : ''}, without a unit`;

function integerKind(min: number, max: number, outOfRange: (text: string) => string): FlagKind<number> {
  return {
    isBoolean: false,
    fileType: 'number',
    parse(text) {
      const value = parseGoInteger(text);
      if (value === undefined || (min === 0 && /^[+-]/.test(text)))
        throw new FlagValueError(`parse error; ${integerRule(min)}`);
      if (value < min || value > max) throw new FlagValueError(outOfRange(text));
      // Limits are set to the largest number of 64 bits to switch them off, which the largest exact one does too.
      return Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));
    },
  };
}

const outOfRange = () => 'value out of range';
const signedKind = integerKind(-(2 ** 63), 2 ** 63, outOfRange);
const unsignedKind = integerKind(0, 2 ** 64, outOfRange);

/** etcd's numbers of bytes, which may also have a unit. */
const bytesKind = (integers: FlagKind<number>): FlagKind<number> => ({
  ...integers,
  parse(text) {
    if (parseGoInteger(text) !== undefined) return integers.parse(text);
    const bytes = /[a-z]/i.test(text) ? parseSize(text) : undefined;
    if (bytes === undefined) throw new FlagValueError('parse error; it must be a number of bytes, or a size like 8GiB');
    return integers.parse(BigInt(bytes).toString());
  },
});

const ratioKind: FlagKind<number> = {
  isBoolean: false,
  fileType: 'ratio',
  parse(text) {
    const value = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
    if (!(value < 1)) throw new FlagValueError('it must be at least 0 and less than 1, like 0.5');
    return value;
  },
};
const uint32Kind = integerKind(0, 0xffff_ffff, (text) => `strconv.ParseUint: parsing "${text}": value out of range`);

const durationKind: FlagKind<number> = {
  isBoolean: false,
  fileType: 'duration',
  parse(text) {
    const ms = parseGoDuration(text);
    if (ms === undefined) throw new FlagValueError('parse error; it must be a duration like 500ms or 1h30m');
    return ms;
  },
};

/** Like the limits of containers and services, sizes are multiples of 1024. */
const sizeKind = (bytesMin: number): FlagKind<number | undefined> => ({
  isBoolean: false,
  fileType: 'size',
  parse(text) {
    if (text === '') return undefined;
    const bytes = parseSize(text);
    if (bytes === undefined) throw new FlagValueError('parse error; it must be a size like 512MiB or 4GiB');
    if (bytes < bytesMin) {
      const hint = /[kmgt]/i.test(text) ? '' : '; a number without a unit means bytes';
      throw new FlagValueError(`it must be at least ${bytesMin / 1024 ** 2}MiB${hint}`);
    }
    return bytes;
  },
});

const stringKind: FlagKind<string> = { isBoolean: false, fileType: 'string', parse: (text) => text };

const listKind: FlagKind<readonly string[]> = { isBoolean: false, fileType: 'list', parse: splitList };

const urlsKind: FlagKind<ReturnType<typeof parseEtcdUrls>> = {
  isBoolean: false,
  fileType: 'urls',
  parse(text) {
    if (text === '') return [];
    try {
      return parseEtcdUrls(text);
    } catch (error) {
      if (error instanceof EtcdUrlError) throw new FlagValueError(error.message);
      throw error;
    }
  },
};

/** Functions that define flags, one for each kind; `value` is the default. */
export const flag = {
  boolean: (value: boolean, help: string) => ({ kind: booleanKind, default: String(value), help }),
  /** Undefined unless it is set. */
  optionalBoolean: (help: string) => ({ kind: optionalBooleanKind, default: '', help }),
  /** An integer that may be negative. */
  signed: (value: number, help: string) => ({ kind: signedKind, default: String(value), help }),
  /** An integer of 0 or more. */
  unsigned: (value: number, help: string) => ({ kind: unsignedKind, default: String(value), help }),
  /** A number of bytes, possibly with a unit. */
  bytes: (value: number, help: string) => ({ kind: bytesKind(unsignedKind), default: String(value), help }),
  /** Like `bytes`, but it may be negative. */
  signedBytes: (value: number, help: string) => ({ kind: bytesKind(signedKind), default: String(value), help }),
  /** An integer from `min` to `max`. */
  bounded: (value: number, min: number, max: number, help: string) => ({
    kind: integerKind(min, max, () => `it must be from ${min} to ${max}`),
    default: String(value),
    help,
  }),
  uint32: (value: number, help: string) => ({ kind: uint32Kind, default: String(value), help }),
  /** A Go duration; the value is milliseconds. */
  duration: (value: string, help: string) => ({ kind: durationKind, default: value, help }),
  /** A fraction from 0 to less than 1. */
  ratio: (value: number, help: string) => ({ kind: ratioKind, default: String(value), help }),
  /** A number of bytes, possibly with a unit; undefined if it is not given. */
  size: (bytesMin: number, help: string) => ({ kind: sizeKind(bytesMin), default: '', help }),
  string: (value: string, help: string) => ({ kind: stringKind, default: value, help }),
  /** A text validated by `check`, which throws a `FlagValueError`. */
  checked: (value: string, help: string, check: (text: string) => unknown) => ({
    kind: {
      ...stringKind,
      parse(text: string) {
        check(text);
        return text;
      },
    },
    default: value,
    help,
  }),
  list: (value: string, help: string) => ({ kind: listKind, default: value, help }),
  urls: (value: string, help: string) => ({ kind: urlsKind, default: value, help }),
  choice<const Choice extends string>(
    choices: readonly Choice[],
    value: NoInfer<Choice>,
    help: string,
    refusal: (text: string) => string = () =>
      `invalid value; it must be ${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`,
  ) {
    const kind: FlagKind<Choice> = {
      isBoolean: false,
      fileType: 'string',
      parse(text) {
        const chosen = choices.find((choice) => choice === text);
        if (chosen === undefined) throw new FlagValueError(refusal(text));
        return chosen;
      },
    };
    return { kind, default: value, help };
  },
};

/** Reads member ids as `member list` and the log print them, with commas between them. */
export function parseMemberIds(text: string): bigint[] {
  return (text.match(/[^\s,]+/g) ?? []).map((word) => {
    const id = parseHexId(word);
    if (id === undefined)
      throw new FlagValueError(
        `"${word}" is not a member id in hexadecimal; a name would also stand for the successor of the lost member`,
      );
    return id;
  });
}
