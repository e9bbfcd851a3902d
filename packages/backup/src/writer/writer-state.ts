// following --elected--> starting --begun--> shipping --restart--> starting; `deposed` leads back to following.

import { assert } from '@quorate/ports';
import type { Timeline } from '../catalog/names.ts';
import type { Audit, Finding } from './audit.ts';
import type { Left } from './begin-shipping.ts';
import type { ShipResult } from './shipping.ts';

export type WriterState = { readonly left: Left | undefined } & (
  | /** Another member writes. */ { readonly is: 'following' }
  | /** It finds out which timeline to write, and stores no segment. */ { readonly is: 'starting' }
  | /** It writes the timeline of the audit's `shipping`. */ { readonly is: 'shipping'; readonly audit: Audit }
);

export type RestartReason = Exclude<ShipResult | Finding, 'current' | 'behind' | 'damaged'>;

export type WriterEvent =
  | { readonly is: 'elected' | 'deposed' }
  | { readonly is: 'begun'; readonly audit: Audit }
  /** `newest` is the cluster's newest timeline, if a listing is the cause. */
  | { readonly is: 'restart'; readonly reason: RestartReason; readonly newest?: Timeline | undefined };

/** The only way in which a writer's state changes. */
export function nextState(state: WriterState, event: WriterEvent): WriterState {
  const { left } = state;
  if (event.is === 'begun') {
    const { timeline } = event.audit.shipping;
    assert(state.is === 'starting', 'a writer ships to one timeline at a time, and only while it is responsible');
    assert(!left?.isForked || left.timeline.id !== timeline.id, 'one cluster: a writer never returns to a clone');
    return { is: 'shipping', audit: event.audit, left };
  }
  if (event.is !== 'restart') {
    assert((state.is === 'following') === (event.is === 'elected'), 'elections and depositions alternate');
    return { is: event.is === 'elected' ? 'starting' : 'following', left };
  }
  assert(state.is === 'shipping', 'only a writer that ships restarts');
  const { timeline, tail } = state.audit.shipping;
  const base = { timeline: event.newest ?? timeline, isForked: false, restoredFrom: tail.restoredFrom };
  const leaving: Partial<Record<RestartReason, Left>> = {
    forked: { ...base, timeline, isForked: true },
    chosen: { ...base, asked: timeline },
    overlap: { ...base, overlaps: (left?.overlaps ?? 0) + 1 },
  };
  return { is: 'starting', left: leaving[event.reason] ?? left };
}

/** Why a writer starts again, for the log. */
export const restartReasons = {
  lost: 'changes were compacted before they were backed up, so the backups start over with a base backup',
  replaced: 'the backup target no longer has the last segment, so it is listed again',
  damaged: 'a base backup or a segment is missing or damaged, so the backups start over with a base backup',
  unrelated: 'the last backup does not lead to the current data, so the backups start a new timeline',
  forked:
    'another cluster, such as a clone of this one, writes to the same timeline, so the backups start a new one; give each cluster a target of its own',
  suspect: 'a member whose data differs has written backups, so they start a new timeline with a base backup',
  overlap: 'two leaders have written to different timelines at the same time, so the backups start a new one',
  chosen: 'this cluster was made the default for restores, so the backups start a new timeline',
  emptied: 'the target had backups of this cluster and has none any more, so the backups start over',
} as const;
