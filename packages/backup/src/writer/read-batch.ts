import { createHash } from 'node:crypto';
import { mainOf } from '@quorate/protocol/conventions';
import type { Lineage } from '../ancestry/rivals.ts';
import type { SegmentFacts } from '../catalog/names.ts';
import { isBefore, type Position } from '../catalog/position.ts';
import { addPosition, type BackupEntry, EntryBlocks, entryKind, lastRecordIn } from '../object/entry.ts';
import type { Compaction, Summary, TimeMark } from '../object/segment.ts';
import type { BackupSource, SourceView } from '../source/backup-source.ts';
import type { TimeMarks } from './time-marks.ts';

/** The end of what is stored, as far as the next segment depends on it. */
export interface Tail extends Lineage, Pick<Summary, 'end' | 'stamp' | 'stateHash'> {
  readonly mark: TimeMark | undefined;
  readonly compactRevision: number;
  /** Whether users, roles and leases at `end` are stored. */
  readonly hasState: boolean;
  readonly lastRecord: BackupEntry | undefined;
  readonly authRevision: number;
}

/** The content of a segment. */
export interface Batch {
  readonly summary: Omit<Summary, 'timelineId'>;
  readonly blocks: readonly Uint8Array[];
  readonly kind: SegmentFacts['kind'];
  readonly tail: Tail;
  /** Whether it contains everything that the source had. */
  readonly isComplete: boolean;
}

/** Reads the changes after what is stored, as many as fit into a segment, or says why there are none to read. */
export async function readBatch(
  source: BackupSource,
  marks: TimeMarks,
  tail: Tail,
): Promise<Batch | 'lost' | 'diverged'> {
  const start = tail.end;
  const hasAllChanges = () => tail.hasState && source.hasStateAfter?.(start) === true;
  const isExact = hasAllChanges();
  const view = await ((!isExact && source.openWithState?.(start.revision)) || source.open(start.revision));
  try {
    marks.note(source);
    // Now, because a snapshot may empty the log while the records are read.
    const stamp = source.stamp?.();
    if (view.step === undefined && !(await continuesTail(view, tail))) return 'diverged';
    const entries = new EntryBlocks();
    if (tail.lastRecord !== undefined) entries.add(entryKind.record, tail.lastRecord.key, tail.lastRecord.value);
    const revision = await view.addRecords(entries, start.revision);
    if (revision === undefined) return 'lost';
    if (tail.lastRecord === undefined && revision === start.revision) await view.addNewest(entries);
    const isComplete = revision === view.revision;
    const end = { revision, step: isComplete ? (view.step ?? 0) : 0 };
    const state =
      isExact && hasAllChanges()
        ? { end, compactions: source.addStateChanges?.(entries, start, end) ?? [], isKnown: true, hash: undefined }
        : isComplete && !isExact
          ? await addWholeState(entries, source, view, tail)
          : { end, compactions: [], isKnown: false, hash: undefined };
    const hasGap = !(isExact && state.isKnown) && isBefore(start, state.end);
    const blocks = entries.finish();
    const hasChanges = hasGap || revision > start.revision;
    const summary = {
      start,
      end: state.end,
      marks: marks.between(start, state.end, tail.mark).map((mark) => settled(mark, state.end, view)),
      compactions: [{ ...start, compactRevision: tail.compactRevision }, ...state.compactions],
      gaps: hasGap ? [{ start, end: state.end, isClosed: state.isKnown }] : [],
      stamp: stamp ?? (tail.stamp && hasChanges ? { ...tail.stamp, isStale: true } : tail.stamp),
      follows: tail.stamp,
      rivals: tail.rivals,
      chosen: tail.chosen,
      restoredFrom: tail.restoredFrom,
      stateHash: state.hash,
    };
    const kind = view.step === undefined ? 'polled' : hasGap ? 'gap' : 'exact';
    const next = tailOf(summary, lastRecordIn(blocks), source.authRevision ?? 0);
    return { summary, blocks, kind, isComplete, tail: hasGap ? next : { ...next, hasState: tail.hasState } };
  } finally {
    view.close();
  }
}

/** Another cluster may respond at the endpoints of a polled one at any time. */
async function continuesTail(view: SourceView, { end, lastRecord }: Tail): Promise<boolean> {
  if (view.revision < end.revision) return false;
  if (lastRecord === undefined || mainOf(lastRecord.key) <= (view.compactRevision ?? 0)) return true;
  return view.contains(lastRecord.key, lastRecord.value);
}

export function tailOf(summary: Batch['summary'], lastRecord: BackupEntry | undefined, authRevision: number): Tail {
  const { end, stamp, stateHash, rivals, chosen, restoredFrom, marks, compactions, gaps } = summary;
  const state = { compactRevision: compactions.at(-1)?.compactRevision ?? 0, hasState: gaps.at(-1)?.isClosed ?? true };
  const lineage = { rivals, chosen, restoredFrom };
  return { end, stamp, stateHash, ...lineage, ...state, mark: marks.at(-1), lastRecord, authRevision };
}

interface AddedState {
  readonly end: Position;
  readonly compactions: readonly Compaction[];
  readonly isKnown: boolean;
  readonly hash: string | undefined;
}

/** For a source whose single changes are not known. One that is polled takes a step whenever its state differs. */
async function addWholeState(
  entries: EntryBlocks,
  source: BackupSource,
  view: SourceView,
  tail: Tail,
): Promise<AddedState> {
  const { revision, compactRevision = source.compactRevision } = view;
  const state = new EntryBlocks();
  await view.addState(state, true);
  const blocks = state.finish();
  let [{ step }, hash]: [Pick<SourceView, 'step'>, string | undefined] = [view, undefined];
  if (step === undefined) {
    const hasher = createHash('sha256').update(`${source.authRevision} ${compactRevision}`);
    hash = blocks.reduce((sum, block) => sum.update(block), hasher).digest('hex');
    step = revision > tail.end.revision ? 1 : tail.end.step + Number(hash !== tail.stateHash);
  }
  const end = { revision, step };
  if (!isBefore(tail.end, end)) return { end, compactions: [], isKnown: true, hash };
  addPosition(entries, end);
  entries.append(blocks);
  const isCompacted = compactRevision > tail.compactRevision;
  return { end, compactions: isCompacted ? [{ ...end, compactRevision }] : [], isKnown: true, hash };
}

/** The marks of a polled source have no steps. Those at the last revision get the state that was read with it. */
function settled(mark: TimeMark, end: Position, view: SourceView): TimeMark {
  return view.step === undefined && mark.step === 0 && mark.revision === end.revision ? { ...mark, ...end } : mark;
}
