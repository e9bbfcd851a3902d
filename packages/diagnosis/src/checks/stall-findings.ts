import { recentEventMinutes } from '@quorate/protocol/conventions';
import { thresholds } from '../conditions/condition.ts';
import { type ClusterView, metricOf, nameOf } from './cluster-view.ts';
import { type Finding, found } from './finding.ts';

/** Members whose thread has stood still lately. A single pause of a machine, as when it is migrated, is only a note. */
export function stallFindings({ members }: ClusterView): Finding[] {
  return members.flatMap((member) => {
    const [stalls = 0, pauses = 0] = ['stall', 'pause'].map((event) =>
      metricOf(member, 'quorate_recent_events', { event }),
    );
    const often = (count: number) =>
      `for a second or more, ${count === 1 ? 'once' : `${count} times`} in the last ${recentEventMinutes.stall} minutes.`;
    const stalled = `The thread of ${nameOf(member)} was blocked ${often(stalls)}`;
    const paused = `The process of ${nameOf(member)} was not scheduled ${often(pauses)}`;
    return [
      ...(stalls > 0 ? [found('warning', 'thread-stalled', stalled)] : []),
      ...(pauses > 0 ? [found(pauses < thresholds.pauses ? 'note' : 'warning', 'not-scheduled', paused)] : []),
    ];
  });
}
