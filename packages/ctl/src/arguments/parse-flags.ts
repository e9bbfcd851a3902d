import { type ParsedWords, parseArguments } from '@quorate/go-text';
import { boolFlag, type FlagSpec, type FlagValue } from './flag-spec.ts';
import { parseFlagValue } from './flag-value.ts';
import { Flags } from './flags.ts';

/** A command's arguments, split into flags and others. */
export interface ParsedArguments extends ParsedWords {
  readonly flags: Flags;
}

/** An unknown flag or an invalid value. The message is the one that Go's pflag prints. */
export class FlagError extends Error {}

/** Every command has it. It is a switch like any other, so `--help=false` runs the command. */
export const helpFlag = boolFlag('help', '', { shorthand: 'h' });

/** @throws {FlagError} */
export function parseFlags(ownSpecs: readonly FlagSpec[], typed: readonly string[]): ParsedArguments {
  const specs = [...ownSpecs, helpFlag];
  const flags = new Flags(specs);
  const parsed = parseArguments<FlagSpec>(typed, {
    find: (name) => specs.find((spec) => spec.name === name),
    findShort: (letter) => specs.find(({ shorthand }) => shorthand === letter),
    isSwitch: ({ kind }) => kind === 'bool',
    set: (spec, text) => flags.set(spec.name, parsedValue(spec, text)),
    refuse(message) {
      throw new FlagError(message);
    },
  });
  return { ...parsed, flags, wantsHelp: flags.bool(helpFlag.name) };
}

function parsedValue({ name, shorthand, kind }: FlagSpec, text: string): FlagValue {
  try {
    return parseFlagValue(kind, text);
  } catch (error) {
    const names = shorthand ? `-${shorthand}, --${name}` : `--${name}`;
    const reason = error instanceof Error ? error.message : String(error);
    throw new FlagError(`invalid argument ${JSON.stringify(text)} for "${names}" flag: ${reason}`);
  }
}
