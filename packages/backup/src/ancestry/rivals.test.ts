import { expect, it } from 'vitest';
import type { Catalog } from '../catalog/catalog.ts';
import { newTimeline } from '../catalog/names.ts';
import { type Descent, descends, type Evidence, rivalsOf } from './rivals.ts';

const nothing: Evidence = {
  relation: 'unknown',
  milestonesAgree: undefined,
  knowsLastEntry: false,
  needsLastEntry: false,
  isRemembered: false,
  isContested: false,
  isOverruled: false,
  mayBeRestored: false,
};

it.each<[string, Partial<Evidence>, boolean]>([
  ['nothing is known', {}, false],
  ['the log proves it', { relation: 'own', isContested: true }, true],
  ['a member with other data has written it', { relation: 'related' }, true],
  ['it was chosen over the source, and is idle', { relation: 'own', isOverruled: true }, false],
  ['the log disproves it', { relation: 'foreign', milestonesAgree: true, isRemembered: true }, false],
  ['the milestones agree', { milestonesAgree: true }, true],
  ['they agree, but a clone is known', { milestonesAgree: true, isContested: true }, false],
  ['the member remembers it', { isRemembered: true, isContested: true }, true],
  ['the memory has outlived the data', { isRemembered: true, milestonesAgree: false }, false],
  ['a member knows its last entry', { knowsLastEntry: true, needsLastEntry: true }, true],
  ['one does, but a clone is known', { knowsLastEntry: true, isContested: true }, false],
  ['none does, although one must', { needsLastEntry: true, isRemembered: true, milestonesAgree: true }, false],
  ['the source can remember nothing', { isRemembered: undefined }, true],
  ['the same beside a clone', { isRemembered: undefined, isContested: true }, false],
  ['a source without a log may be restored from it', { relation: 'foreign', mayBeRestored: true }, true],
  ['that may be a known clone', { relation: 'foreign', mayBeRestored: true, isContested: true }, false],
])('descent from a timeline if %s', (_, evidence, expected) => {
  expect(descends({ ...nothing, ...evidence })).toBe(expected);
});

/** A timeline that began with a base backup at one second of running time, and was last written at another. */
function timeline(number: number, fromSecond: number, toSecond: number, revision = 10): Catalog {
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
const [baseless, lasting, empty] = [{ ...third, copies: [] }, timeline(2, 20, 60), timeline(3, 40, 50, 1)];

it.each<[string, Catalog[], number, Partial<Descent> | undefined, Catalog[]]>([
  ['descends from all', [third, second, first], 0, { rivals: [] }, []],
  ['names one', [third, second, first], 0, { rivals: [first.timeline.id] }, [first]],
  ['names one that has expired', [third, second], 0, { rivals: [first.timeline.id] }, []],
  ['cannot be read', [third, second, first], 0, undefined, [second, first]],
  ['is not the newest', [third, second, first], 1, { rivals: [] }, [third]],
  ['was chosen over one that is still written', [third, lasting], 0, { rivals: [], chosen: 'x' }, [lasting]],
  ['was chosen, and has no base backup', [baseless, second, first], 0, { rivals: [], chosen: 'x' }, [second, first]],
  ['descends from all, and has no base backup', [baseless, second, first], 0, { rivals: [] }, []],
  ['is of format 2', [third, second], 0, {}, []],
  ['is of format 2, and begins with a lower revision', [empty, second], 0, {}, [second]],
])('the rivals of a timeline that %s', (_, catalogs, own, descent, expected) => {
  expect(rivalsOf(catalogs[own] as Catalog, descent && { isPolled: false, ...descent }, catalogs)).toEqual(expected);
});
