import { signal } from '@preact/signals';
import { compareBytes } from '@quorate/protocol/key-order';
import { contains } from '../../../paging/key-ranges.ts';
import type { KeyRange } from '../../../paging/read-in-pages.ts';

/**
 * The keys and folders that are ticked; `undefined` while the list has no boxes. They are in order, and none overlaps
 * another.
 */
export const chosen = signal<readonly KeyRange[] | undefined>(undefined);

/** Whether a range is chosen, by itself or as a part of a larger one. */
export function choiceOf(range: KeyRange): 'itself' | 'inside' | undefined {
  const around = chosen.value?.find((each) => contains(each, range));
  if (around === undefined) return undefined;
  return contains(range, around) ? 'itself' : 'inside';
}

export function choose(range: KeyRange, isChosen: boolean): void {
  const others = (chosen.peek() ?? []).filter((each) => !contains(range, each));
  chosen.value = isChosen ? [...others, range].sort((a, b) => compareBytes(a.key, b.key)) : others;
}
