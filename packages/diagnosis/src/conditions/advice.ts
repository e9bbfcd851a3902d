import { shellWord } from '@quorate/go-text';
import { type all, type ConditionName, conditions } from './conditions.ts';
import { hints } from './hints.ts';

/** The key and the text of each case, and of each hint. */
type Entry =
  | {
      [Name in ConditionName]: EntriesOf<Name, (typeof all)[Name] extends { cases: infer Cases } ? Cases : unknown>;
    }[ConditionName]
  | EntriesOf<'hint', typeof hints>;

type EntriesOf<Name extends string, Texts> = {
  [Case in keyof Texts & string]: [`${Name}/${Case}`, Texts[Case]];
}[keyof Texts & string];

type DetailsIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | DetailsIn<Rest> : never;

type AdviceFor<Each> = Each extends [infer Key, infer Text]
  ? [DetailsIn<Text>] extends [never]
    ? Key
    : { readonly key: Key } & { readonly [Name in DetailsIn<Text>]: string }
  : never;

/**
 * Points to a text in the catalogue: `condition`, `condition/case` or `hint/name`. For a text with details, it is an
 * object with that `key` and each of them.
 */
export type Advice = ConditionName | AdviceFor<Entry>;

/** One or more texts, in the order of their steps. */
export type Steps<First = Advice> = readonly [First, ...Advice[]];

/** Undefined for a hint. */
export function conditionOf(advice: Advice): ConditionName | undefined {
  const [name] = partsOf(advice);
  return name === 'hint' ? undefined : name;
}

/** What to do, as plain text for a terminal or a log. */
export function adviceOf(...steps: readonly Advice[]): string {
  return steps.map(textOf).join(' ');
}

function textOf(advice: Advice): string {
  const [name, which] = partsOf(advice);
  const texts: Readonly<Record<string, string>> = name === 'hint' ? hints : (conditions[name].cases ?? {});
  const text = which === undefined && name !== 'hint' ? conditions[name].advice : (texts[which ?? ''] ?? '');
  const details: Readonly<Record<string, string>> = typeof advice === 'string' ? {} : advice;
  const fill = (part: string, write: (detail: string) => string) =>
    part.replaceAll(/\{(\w+)\}/g, (whole, name) => (details[name] === undefined ? whole : write(details[name])));
  // Between backticks is a command, so a detail is one of its words, unless it is the whole command.
  const hasWords = (part: string, at: number) => at % 2 === 1 && !/^\{\w+\}$/.test(part);
  return text
    .split('`')
    .map((part, at) => fill(part, hasWords(part, at) ? shellWord : String))
    .join('"');
}

function partsOf(advice: Advice): [ConditionName | 'hint', string?] {
  return (typeof advice === 'string' ? advice : advice.key).split('/') as [ConditionName | 'hint', string?];
}
