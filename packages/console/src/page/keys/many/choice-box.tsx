import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { choiceOf, choose, chosen } from './chosen.ts';

/** The box that ticks a key or a folder, while several can be chosen. */
export function ChoiceBox({ range, name }: { readonly range: KeyRange; readonly name: string }) {
  if (chosen.value === undefined) return null;
  const choice = choiceOf(range);
  return (
    <input
      type="checkbox"
      class="choice-box"
      aria-label={`Choose ${name}`}
      checked={choice !== undefined}
      disabled={choice === 'inside'}
      onChange={(event) => choose(range, event.currentTarget.checked)}
    />
  );
}

/** The box that ticks everything in a list, while several can be chosen. */
export function ChooseAll({ ranges }: { readonly ranges: readonly KeyRange[] }) {
  if (chosen.value === undefined || ranges.length === 0) return null;
  return (
    <input
      type="checkbox"
      class="choice-box"
      aria-label="Choose all of these"
      checked={ranges.every((range) => choiceOf(range) !== undefined)}
      onChange={(event) => {
        for (const range of ranges) choose(range, event.currentTarget.checked);
      }}
    />
  );
}
