import { isEqual, isMap, type Json } from '../text/json.ts';

/** Signs that an item of an edited list is one that was there before, the surest first. */
const signs: readonly ((old: Json, item: Json) => boolean)[] = [
  isEqual,
  (old, item) => nameOf(old) !== undefined && nameOf(old) === nameOf(item),
  (old, item) => isMap(old) && isMap(item) && old.size > 1 && differingFields(old, item) === 1,
];

/**
 * For each item of an edited list, its index before the edit. It is `undefined` if the item is new, or if several fit
 * equally well. No index occurs twice.
 */
export function originsOf(before: readonly Json[], after: readonly Json[]): (number | undefined)[] {
  const isSameLength = before.length === after.length;
  const origins = after.map((item, index) => (isSameLength && isEqual(before[index], item) ? index : undefined));
  const [olds, items] = [new Map(before.entries()), new Map(after.entries())];
  const pair = (old: number, index: number) => {
    origins[index] = old;
    olds.delete(old);
    items.delete(index);
  };
  for (const origin of origins) if (origin !== undefined) pair(origin, origin);
  for (const fits of signs) {
    for (const [index, item] of items) {
      const [old, rival] = [...olds].filter(([, each]) => fits(each, item));
      if (old && !rival && [...items.values()].filter((each) => fits(old[1], each)).length === 1) pair(old[0], index);
    }
  }
  // The only item that is left was changed in its place.
  const [last] = items.keys();
  if (isSameLength && items.size === 1 && last !== undefined && olds.has(last)) pair(last, last);
  return origins;
}

function nameOf(item: Json): Json | undefined {
  return isMap(item) ? (item.get('name') ?? item.get('type')) : undefined;
}

function differingFields(a: ReadonlyMap<string, Json>, b: ReadonlyMap<string, Json>): number {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => !isEqual(a.get(name), b.get(name))).length;
}
