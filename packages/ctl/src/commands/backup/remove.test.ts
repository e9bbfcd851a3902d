import type { Catalog } from '@quorate/backup';
import { expect, it } from 'vitest';
import { cautionOn } from './remove.ts';

it('warns of removing the newest timeline of a cluster that can be restored', () => {
  const timeline = (clusterId: string, bases: number) =>
    ({ timeline: { clusterId }, copies: Array.from({ length: bases }) }) as unknown as Catalog;
  const all = [timeline('a', 0), timeline('a', 1), timeline('b', 1), timeline('a', 1)];
  expect(all.map((each) => cautionOn(each, all).includes('cluster is gone'))).toEqual([false, true, true, false]);
});
