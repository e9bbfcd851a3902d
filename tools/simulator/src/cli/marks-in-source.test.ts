import { expect, it } from 'vitest';
import { triggers } from '../faults/fault-plan.ts';
import { marksInSource } from './marks-in-source.ts';

it('each mark stands in one place, and faults wait only for marks that exist', () => {
  const marks = marksInSource();
  expect(marks).toEqual([...new Set(marks)]);
  expect(marks).toEqual(expect.arrayContaining([...triggers]));
});
