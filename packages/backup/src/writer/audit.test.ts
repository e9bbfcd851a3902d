import { expect, it } from 'vitest';
import type { Catalog, Segment } from '../catalog/catalog.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import { newTimeline } from '../catalog/names.ts';
import { coverageOf } from './audit.ts';

const timeline = newTimeline('0'.repeat(16), 1, 0, '0'.repeat(8));
const at = (revision: number) => ({ revision, step: revision });
const base = (revision: number, writer: string) =>
  ({ position: at(revision), parts: [`${writer}/0`], atMs: revision, runMs: revision }) as unknown as BaseBackup;

/** The writer `aaaaaaaa` has shipped up to revision 9, and `first` has stored the changes. */
function coverageWith(first: string, ...bases: BaseBackup[]) {
  const changes = [{ start: at(1), end: at(9), writer: first, kind: 'exact' } as Segment];
  const catalog: Catalog = {
    timeline,
    copies: bases,
    changes,
    checks: [],
    unfinished: [],
    damaged: [],
    notes: [],
  };
  return coverageOf([catalog], { timeline, position: at(9), shippedBytes: 0, writer: 'aaaaaaaa' });
}

it('the gauges go by the base backup that a restore takes', () => {
  const [own, ofClone] = [base(2, 'aaaaaaaa'), base(5, 'cccccccc')];
  expect(coverageWith('aaaaaaaa', own, ofClone)).toMatchObject({ isInDoubt: false, confirmedMs: 2 });
  expect(coverageWith('bbbbbbbb', own, ofClone)).toMatchObject({ isInDoubt: true });
});
