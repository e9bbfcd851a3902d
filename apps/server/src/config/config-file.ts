import { parseGoDuration } from '@quorate/go-text';
import { isScalar, type Scalar } from 'yaml';
import { ConfigError, type ConfigNotice } from './config-error.ts';
import { fileKey, pathOfFlag } from './file-keys.ts';
import { type FlagKind, FlagValueError } from './flag-kind.ts';
import { type FlagInput, type FlagName, flagDefinition } from './flags.ts';
import type { FormerSetting } from './former-flags.ts';
import { parseYamlAsEtcd, type YamlMap, type YamlValue } from './yaml-as-etcd.ts';

/** The contents of a configuration file, in the same form as the flags on the command line. */
export interface ConfigFile {
  readonly given: ReadonlyMap<FlagName, FlagInput>;
  readonly former: readonly FormerSetting[];
  readonly notices: readonly ConfigNotice[];
}

/**
 * Parses a configuration file: YAML or JSON whose keys are flag names, with etcd's nested sections. Durations are
 * integers in nanoseconds. An unknown key only causes a warning, because files written for other versions must keep
 * working, unless it could be a misspelt access rule. Throws a `ConfigError`.
 */
export function parseConfigFile(text: string): ConfigFile {
  const { value, anchored } = parseYamlAsEtcd(text);
  const reader = new FileReader(anchored);
  reader.readSection('', toMap(value, 'the file'));
  return { given: reader.given, former: reader.former, notices: reader.notices };
}

function toMap(value: YamlValue | undefined, where: string): YamlMap {
  if (value === undefined || (isScalar(value) && value.value === null)) return new Map();
  if (value instanceof Map) return value;
  const hasNoSpace = isScalar(value) && /^[\w-]+:\S/.test(String(value.value));
  throw new ConfigError(
    'invalid',
    `error unmarshaling JSON: ${where} must hold keys and values, not ${describe(value)}${hasNoSpace ? '; put a space after each colon' : ''}`,
  );
}

function describe(value: YamlValue): string {
  if (!isScalar(value)) return Array.isArray(value) ? 'array' : 'object';
  return typeof value.value === 'boolean' ? 'bool' : typeof value.value;
}

class FileReader {
  readonly given = new Map<FlagName, FlagInput>();
  readonly former: FormerSetting[] = [];
  readonly notices: ConfigNotice[] = [];
  readonly #anchored: ReadonlySet<YamlValue>;

  constructor(anchored: ReadonlySet<YamlValue>) {
    this.#anchored = anchored;
  }

  readSection(section: string, values: YamlMap): void {
    for (const [key, value] of capitalsFirst(values)) {
      const path = section === '' ? key : `${section}.${key}`;
      const meaning = fileKey(section, key);
      if (meaning.is === 'section') {
        this.readSection(path.toLowerCase(), toMap(value, path));
      } else if (meaning.is === 'flag') {
        const input = toFlagInput(flagDefinition(meaning.flag).kind, path, value);
        if (input !== undefined) this.given.set(meaning.flag, input);
      } else if (meaning.is === 'former') {
        const { former } = meaning;
        // The type of a setting without effect does not matter. YAML reads `proxy: off` as a boolean.
        const input = former.is === 'removed' ? looseText(value) : toFlagInput(former.kind, path, value);
        if (input) this.former.push({ name: key.toLowerCase(), former, value: String(input), written: key, advice });
      } else if (meaning.is === 'misspelt-access-rule' && isSet(value)) {
        throw new ConfigError(
          'invalid',
          `unknown key ${path} in the configuration file; without it, the member would be less protected than you asked. Write ${meaning.meant}`,
        );
      } else if (meaning.is === 'misspelt-directory' && isSet(value)) {
        throw new ConfigError(
          'invalid',
          `unknown key ${path} in the configuration file. Write ${meaning.meant}; if the member has run like this, first move its files there from the default directory`,
        );
      } else if (meaning.is !== 'ignored' && !this.#anchored.has(value)) {
        this.notices.push({
          level: 'warn',
          message: 'unrecognized key in the configuration file; it has no effect',
          fields: { key: path, ...(meaning.meant && { 'what-to-do': `write ${meaning.meant} instead` }) },
        });
      }
    }
  }
}

/** Puts `Name` in front of `name`: of keys that differ in letter case only, etcd uses the last in this order. */
function capitalsFirst(values: YamlMap): readonly (readonly [string, YamlValue])[] {
  const places = [...values.keys()].map((key) => key.toLowerCase());
  const placeOf = (key: string) => places.indexOf(key.toLowerCase());
  return [...values].sort(([one], [other]) => placeOf(one) - placeOf(other) || (one < other ? -1 : 1));
}

/** Whether a value asks for anything. An access rule that is empty or off restricts nobody. */
function isSet(value: YamlValue): boolean {
  if (isScalar(value)) return value.value !== null && value.value !== '' && value.value !== false;
  return [...value.values()].some(isSet);
}

/** The text of a value of any type; empty if it asks for nothing. */
function looseText(value: YamlValue): string {
  return isScalar(value) && isSet(value) ? String(value.value) : '';
}

function advice(flag: FlagName, value?: string): string {
  return `write ${pathOfFlag(flag)}${value ? `: ${value}` : ''}`;
}

/**
 * Converts a value in the file to the flag's input. The types must match: `"5"` is not a number and `5` is not a
 * string, as in etcd. Returns undefined if the flag keeps its default.
 */
function toFlagInput(kind: FlagKind<unknown>, path: string, value: YamlValue): FlagInput | undefined {
  if (isScalar(value) && value.value === null) return undefined;
  const input = (path.toLowerCase() === 'quota-prefix' ? pairsIn(value) : undefined) ?? inputOf(kind.fileType, value);
  if (input === undefined) throw wrongType(path, kind.fileType, value);
  if (typeof input !== 'string') return input;
  try {
    kind.parse(input);
  } catch (error) {
    if (!(error instanceof FlagValueError)) throw error;
    // In etcd, an empty text in the file stands for the default.
    if (input === '') return undefined;
    throw new ConfigError(
      'invalid',
      `invalid value "${input}" for ${path} in the configuration file: ${error.message}`,
    );
  }
  return input;
}

/** Reads a map, or a list with maps, as items `name=value`. */
function pairsIn(node: YamlValue): string[] | undefined {
  if (isScalar(node)) return undefined;
  const textOf = (value: YamlValue) => (isScalar(value) ? String(value.value ?? '') : '');
  return (Array.isArray(node) ? node : [node]).flatMap((item: YamlValue) =>
    item instanceof Map ? [...item].map(([name, value]) => `${name}=${textOf(value)}`) : [textOf(item)],
  );
}

function wrongType(path: string, fileType: keyof typeof typeNames, value: YamlValue): ConfigError {
  if (!isScalar(value)) {
    const found =
      value instanceof Map ? 'a map' : ['list', 'urls'].includes(fileType) ? 'a list of other things' : 'a list';
    return new ConfigError(
      'invalid',
      `${path} in the configuration file must be ${plainNames[fileType]}, not ${found}`,
    );
  }
  const advice = rightNotation(fileType, value) ?? plainNames[fileType];
  return new ConfigError(
    'invalid',
    `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${describe(value)} into Go struct field configYAML.Config.${path} of type ${typeNames[fileType]}; write ${advice}`,
  );
}

/** How to write a value that has the wrong type, for instance because of its quotes. */
function rightNotation(fileType: keyof typeof typeNames, { value, source }: Scalar): string | undefined {
  if (fileType === 'string') return source && `"${source}"`;
  if (typeof value !== 'string') return undefined;
  if (fileType !== 'duration') return /^(\d+|true|false)$/.test(value) ? `${value} without quotes` : undefined;
  const durationMs = parseGoDuration(value);
  return durationMs === undefined ? undefined : `${durationMs * 1e6}, the duration in nanoseconds`;
}

const typeNames = {
  string: 'string',
  urls: 'string',
  bool: 'bool',
  number: 'uint64',
  ratio: 'float64',
  size: 'string',
  duration: 'time.Duration',
  list: '[]string',
};

const plainNames: typeof typeNames = {
  string: 'one text, with commas between any items',
  urls: 'a list of URLs',
  bool: 'true or false',
  number: 'a whole number',
  ratio: 'a number like 0.5',
  size: 'a size like 4GiB',
  duration: 'a number of nanoseconds',
  list: 'a list of texts',
};

function inputOf(type: keyof typeof typeNames, node: YamlValue): FlagInput | undefined {
  if (!isScalar(node)) {
    if (!Array.isArray(node)) return undefined;
    const items = node.map((item) => (isScalar(item) ? item.value : undefined));
    if (!items.every((item) => typeof item === 'string')) return undefined;
    return type === 'list' ? items : type === 'urls' ? items.join(',') : undefined;
  }
  const { value } = node;
  switch (type) {
    case 'string':
    case 'urls':
    case 'list':
      return typeof value === 'string' ? value : undefined;
    case 'bool':
      return typeof value === 'boolean' ? String(value) : undefined;
    case 'number':
      // The flag decides whether it takes a unit.
      if (typeof value === 'string' && /^[\d.]+\s*[a-z]+$/i.test(value)) return value;
      return Number.isInteger(value) ? String(value) : undefined;
    case 'size':
      return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
    case 'ratio':
      return typeof value === 'number' ? String(value) : undefined;
    case 'duration':
      return Number.isInteger(value) ? `${value}ns` : undefined;
  }
}
