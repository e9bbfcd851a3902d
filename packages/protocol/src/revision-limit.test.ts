import { describe, expect, it } from 'vitest';
import { clockedRevisionMin, revisionAfterRestore } from './revision-limit.ts';

const newYearMs = Date.UTC(2027, 0, 1);
const ofNewYear = 365 * 86_400 * 10_000;

describe('the revision after a restore', () => {
  it('is that of the clock, whatever the snapshot has', () => {
    for (const revision of [1, 5e9, ofNewYear - 1]) expect(revisionAfterRestore(revision, newYearMs)).toBe(ofNewYear);
    expect(revisionAfterRestore(1, newYearMs + 1000)).toBe(ofNewYear + 10_000);
  });

  it('can be told from one that a cluster has reached by writing', () => {
    expect(revisionAfterRestore(1, Date.UTC(2026, 6, 1))).toBeGreaterThan(clockedRevisionMin);
  });

  it('jumps by the clock if the snapshot is ahead of it', () => {
    expect(revisionAfterRestore(ofNewYear, newYearMs)).toBe(2 * ofNewYear);
  });

  it('jumps if the clock is not set', () => {
    expect(revisionAfterRestore(7, 0)).toBe(1e9 + 7);
    expect(revisionAfterRestore(7, Date.UTC(2026, 0, 11))).toBe(8.64e9 + 7);
  });

  it('stays below 10^13 for as long as it can rise', () => {
    expect(revisionAfterRestore(7, Date.UTC(2300, 0, 1))).toBe(9e12);
    expect(revisionAfterRestore(8.9e12, newYearMs)).toBe(9e12);
    expect(revisionAfterRestore(9e12, newYearMs)).toBe(9e12 + 1e9);
  });
});
