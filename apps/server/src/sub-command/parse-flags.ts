import { parseArguments } from '@quorate/go-text';
import { refuseUsage } from '../config/config-error.ts';
import { FlagValueError } from '../config/flag-kind.ts';
import type { FlagTable, ValuesOf } from './sub-command.ts';

/** The parsed flags of a sub-command, or a request for its help. */
export type ParsedFlags<Flags extends FlagTable> =
  { readonly wantsHelp: true } | { readonly wantsHelp: false; readonly values: ValuesOf<Flags> };

/**
 * Returns the flags for `start`, from both before and after that word; undefined if the word is missing. As in etcd, a
 * flag in front of it takes the next word as its value, unless it contains its value.
 */
export function flagsOfStart(words: readonly string[]): readonly string[] | undefined {
  let at = 0;
  for (let word = words[at]; word?.startsWith('-'); word = words[at]) at += /^(--[^=]+|-[^-=])$/.test(word) ? 2 : 1;
  return words[at] === 'start' ? words.toSpliced(at, 1) : undefined;
}

/**
 * Parses flags like etcd's sub-commands, which differ from the server: flags have two dashes, and a list can be given
 * in several parts. Words that are not flags are ignored. Throws a `ConfigError` with code `usage`.
 *
 * @param given receives the text of each flag that was given
 */
export function parseFlags<Flags extends FlagTable>(
  flags: Flags,
  words: readonly string[],
  given = new Map<string, string>(),
): ParsedFlags<Flags> {
  const { wantsHelp } = parseArguments<string>(words, {
    find: (name) => (Object.hasOwn(flags, name) ? name : undefined),
    findShort: () => undefined,
    isSwitch: (name) => flags[name]?.kind.isBoolean === true,
    set(name, value) {
      const before = flags[name]?.kind.fileType === 'list' ? given.get(name) : undefined;
      given.set(name, before ? `${before},${value}` : value);
    },
    refuse: refuseUsage,
  });
  if (wantsHelp) return { wantsHelp };
  const values = Object.entries(flags).map(([name, { kind, default: byDefault }]) => {
    const text = given.get(name) ?? byDefault;
    try {
      return [name, kind.parse(text)] as const;
    } catch (error) {
      if (!(error instanceof FlagValueError)) throw error;
      return refuseUsage(`invalid argument "${text}" for "--${name}" flag: ${error.message}`);
    }
  });
  // Each value was parsed by the kind that the table has for its name, so the types match.
  return { wantsHelp: false, values: Object.fromEntries(values) as unknown as ValuesOf<Flags> };
}
