import type { Catalog } from '@quorate/backup';
import { expect, it } from 'vitest';
import { responseTo } from './base.ts';

it("does not take a clone's new timeline for the one that --make-default has asked for", () => {
  const timeline = (id: string, ...notes: string[]) =>
    ({ timeline: { clusterId: 'c', id }, notes }) as unknown as Catalog;
  const [asked, own, clone] = [timeline('1-aaaaaaaa'), timeline('2-bbbbbbbb'), timeline('3-cccccccc')];
  const answered = timeline('1-aaaaaaaa', 'c/1-aaaaaaaa/notes/chosen-bbbbbbbb');
  expect(responseTo(asked.timeline, [asked], [clone, asked])).toBeUndefined();
  expect(responseTo(asked.timeline, [asked], [clone, own, answered])).toBe(own);
  expect(responseTo(asked.timeline, [own, answered], [clone, own, answered])).toBeUndefined();
});
