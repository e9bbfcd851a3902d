import { expect, it } from 'vitest';
import type { Catalog } from '../catalog/catalog.ts';
import { newTimeline } from '../catalog/names.ts';
import { type Lineage, rivalsOf } from './rivals.ts';

/** A timeline that began with a base backup at one second of running time, and was last written at another. */
function timeline(number: number, fromSecond: number, toSecond: number): Catalog {
  const revision = 10;
  const at = (second: number) => ({ runMs: second * 1000, atMs: second * 1000, toMs: second * 1000 });
  const position = { revision, step: 0 };
  return {
    timeline: newTimeline('0'.repeat(16), number, 0, '0'.repeat(8)),
    copies: [{ ...at(fromSecond), position, revision }],
    changes: [{ ...at(toSecond), start: position, end: position }],
    damaged: [],
    unfinished: [],
  } as unknown as Catalog;
}

const [first, second, third] = [timeline(1, 0, 10), timeline(2, 20, 30), timeline(3, 40, 50)];
const [baseless, lasting] = [{ ...third, copies: [] }, timeline(2, 20, 60)];

it.each<[string, Catalog[], number, Lineage | undefined, Catalog[]]>([
  ['descends from all', [third, second, first], 0, { rivals: [] }, []],
  ['names one', [third, second, first], 0, { rivals: [first.timeline.id] }, [first]],
  ['names one that has expired', [third, second], 0, { rivals: [first.timeline.id] }, []],
  ['cannot be read', [third, second, first], 0, undefined, [second, first]],
  ['is not the newest', [third, second, first], 1, { rivals: [] }, [third]],
  ['was chosen over one that is still written', [third, lasting], 0, { rivals: [], chosen: 'x' }, [lasting]],
  ['was chosen, and has no base backup', [baseless, second, first], 0, { rivals: [], chosen: 'x' }, [second, first]],
  ['descends from all, and has no base backup', [baseless, second, first], 0, { rivals: [] }, []],
  ['is of a format that records none', [third, second], 0, {}, [second]],
])('the rivals of a timeline that %s', (_, catalogs, own, lineage, expected) => {
  expect(rivalsOf(catalogs[own] as Catalog, lineage, catalogs)).toEqual(expected);
});
