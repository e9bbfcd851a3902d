import { expect, it } from 'vitest';
import { stallFindings } from './stall-findings.ts';

function levelsAfter(event: string, count: number): string[] {
  const metrics = `quorate_recent_events{event="${event}"} ${count}\n`;
  const member = { id: '1', name: 'm1', clientUrls: [], peerUrls: [], isLearner: false, metrics };
  const members = [{ ...member, status: undefined, error: undefined }];
  const findings = stallFindings({ timeMs: 0, clusterId: 'c', servingId: '1', members, alarms: [] });
  return findings.map(({ level, condition }) => `${level} ${condition}`);
}

it('a machine that is paused for a snapshot and for its removal gets a note, and a third pause is a warning', () => {
  expect([0, 1, 2, 3].map((count) => levelsAfter('pause', count))).toEqual([
    [],
    ['note not-scheduled'],
    ['note not-scheduled'],
    ['warning not-scheduled'],
  ]);
});

it("the first stall of a member's own is a warning", () => {
  expect(levelsAfter('stall', 1)).toEqual(['warning thread-stalled']);
});
