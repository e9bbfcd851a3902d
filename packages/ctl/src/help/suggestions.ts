import { distance } from 'fastest-levenshtein';
import type { CommandSpec } from '../command-spec.ts';

/** Maximum number of typos that a suggestion may correct. */
const editsMax = 2;

/** Suggests commands that the user may have meant, to be appended to the error. Empty if none is similar. */
export function suggestions(command: CommandSpec, word: string): string {
  const near = (command.subcommands ?? []).filter(
    ({ name, hidden }) => hidden !== true && (name.startsWith(word) || distance(name, word) <= editsMax),
  );
  if (near.length === 0) return '';
  return `\n\nDid you mean this?\n${near.map(({ name }) => `\t${name}\n`).join('')}`;
}

/**
 * The names that are closest to a misspelt word. Empty if all are rather different. The shorter the word, the fewer
 * typos count.
 */
export function closestNames(names: readonly string[], word: string): readonly string[] {
  const distances = names.map((name) => distance(name, word));
  const least = Math.min(...distances);
  return least <= Math.min(editsMax, word.length / 3) ? names.filter((_, index) => distances[index] === least) : [];
}

/** What to write instead of arguments that could not be parsed. Undefined if that is unclear. */
export function flagHint(names: readonly string[], message: string): string | undefined {
  const single = /^unknown shorthand flag: .* in -([^=]*)/s.exec(message)?.[1];
  if (single !== undefined && names.includes(single)) return `Did you mean --${single}?`;
  if (single !== undefined) return 'Write -- before keys and values that begin with a hyphen.';
  const unknown = /^unknown flag: --(.*)$/s.exec(message)?.[1];
  if (unknown === undefined) return undefined;
  const near = names.filter((name) => distance(name, unknown) <= editsMax);
  return near.length === 0 ? undefined : `Did you mean ${near.map((name) => `--${name}`).join(' or ')}?`;
}

/** The first flag in a line that no command has, and what to write instead. */
export function misspeltFlag(
  root: CommandSpec,
  typed: readonly string[],
): { readonly typed: string; readonly hint: string | undefined } | undefined {
  const names = new Set(['help', ...flagNamesOf(root)]);
  const flag = typed
    .map((word) => word.replace(/=.*/s, ''))
    .find((word) => /^--./.test(word) && !names.has(word.slice(2)));
  return flag === undefined ? undefined : { typed: flag, hint: flagHint([...names], `unknown flag: ${flag}`) };
}

function flagNamesOf({ flags = [], persistentFlags = [], subcommands = [] }: CommandSpec): string[] {
  return [...[...flags, ...persistentFlags].map(({ name }) => name), ...subcommands.flatMap(flagNamesOf)];
}
