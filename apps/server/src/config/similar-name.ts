import { distance } from 'fastest-levenshtein';
import { type FlagName, flagNames } from './flags.ts';

/** A name, and how similar it is to what was typed. Only letters count. */
export interface SimilarName<Name extends string> {
  readonly name: Name;
  /** How many letters must be changed, added or removed. */
  readonly edits: number;
  /** The part of the shorter word that the longer one has, from 0 to 1. */
  readonly share: number;
}

const lettersOf = (name: string) => name.toLowerCase().replaceAll(/[^a-z]/g, '');

/** Finds the flag that is probably meant: with a typo, or with other characters between its words. */
export function similarFlag(typed: string): FlagName | undefined {
  const sorted = (name: string) => [...lettersOf(name)].sort().join();
  // Two letters that have changed places are two edits.
  return compared(typed, flagNames).find(
    ({ name, edits }) => edits <= 1 || (edits === 2 && sorted(name) === sorted(typed)),
  )?.name;
}

/** Compares the typed name with each of the names. The closest comes first. */
export function compared<Name extends string>(typed: string, names: readonly Name[]): SimilarName<Name>[] {
  const given = lettersOf(typed);
  const all = names.map((name) => {
    const edits = distance(given, lettersOf(name));
    const lengths = [given.length, lettersOf(name).length];
    return { name, edits, share: (Math.max(...lengths) - edits) / Math.max(1, Math.min(...lengths)) };
  });
  return all.sort((a, b) => b.share - a.share || a.edits - b.edits);
}
