import { mark } from '@quorate/ports';
import type { VirtualClock } from '@quorate/ports/simulated';
import type { Life } from '../cluster/member-life.ts';
import type { Settings } from '../run/settings.ts';
import type { AgreedHistory } from './agreed-history.ts';
import type { Violations } from './violation.ts';

interface Observed {
  readonly clock: VirtualClock;
  readonly settings: Settings;
  readonly history: AgreedHistory;
  readonly violations: Violations;
}

/** Checks that a leader's automatic compaction, which it begins now, keeps what the retention promises. */
export function checkRetention({ clock, settings, history, violations }: Observed, revision: number): void {
  const { retentionMs, retentionRevisions, driftMax } = settings;
  const ageMs = clock.monotonicMs() - (history.at(revision)?.firstAppliedMs ?? Number.NEGATIVE_INFINITY);
  // The leader's clock may be fast, and both have rounding errors.
  const isKept =
    retentionMs > 0
      ? ageMs * (1 + driftMax) + 0.001 >= retentionMs
      : revision <= history.lastRevision - retentionRevisions;
  if (isKept) return;
  const detail = `revision ${revision} of ${history.lastRevision} is compacted after ${ageMs.toFixed()} ms`;
  violations.add('automatic compaction keeps the retention', detail);
}

/** Call it when a member is elected. */
export function noteNewLeader({ clock, settings }: Observed, { number, startedMs }: Life): void {
  if (number > 1 && clock.monotonicMs() - startedMs < settings.retentionMs)
    mark('a member leads within one retention of its restart');
}
