import { expect, it } from 'vitest';
import { type BackupStatus, type Catalog, type Changes, type Copy, lastCheck, reachableSpans } from '../index.ts';

it('takes a catalog and a status that have only the fields of format 1', () => {
  const base = (revision: number, atMs: number): Copy => ({ parts: ['part'], revision, atMs, sizeBytes: 1 });
  const segment = (after: number, to: number, fromMs: number, toMs: number): Changes => {
    return { name: 'segment', sizeBytes: 1, after, to, fromMs, toMs };
  };
  const catalog: Catalog = {
    history: { clusterId: '00000000000000c1', id: '0000000001000-0000000a', begunMs: 1000 },
    copies: [base(1, 1000), base(20, 60_000)],
    changes: [segment(1, 5, 1000, 7000), segment(5, 9, 7000, 13_000), segment(20, 22, 60_000, 66_000)],
    checks: [{ name: 'check', revision: 5, atMs: 8000 }],
    unfinished: [{ name: 'part', atMs: 70_000 }],
  };
  expect(reachableSpans(catalog)).toEqual([
    { fromMs: 1000, toMs: 13_000, fromRevision: 1, toRevision: 9 },
    { fromMs: 60_000, toMs: 66_000, fromRevision: 20, toRevision: 22 },
  ]);
  expect(lastCheck([catalog])?.revision).toBe(5);
  const times = { savedMs: 1, copiedMs: 1, unsavedSinceMs: undefined };
  ({
    ...times,
    isWriting: true,
    savedRevision: 1,
    failures: 0,
    restarts: 0,
    problem: undefined,
  }) satisfies BackupStatus;
});
