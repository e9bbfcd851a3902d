import { DamagedObjectError } from '../backup-error.ts';
import type { Segment } from '../catalog/catalog.ts';
import { isFormat1, type Timeline } from '../catalog/names.ts';
import { comparePositions, type Position } from '../catalog/position.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { decodeObject, type ReadFormat } from './encoding.ts';

/** Small segments are merged into one that covers this time, in milliseconds, or this many bytes of changes. */
export const mergeMsMax: number = 10 * 60_000;
export const mergeBytesMax: number = 8 * 1024 * 1024;

/**
 * The first block of a segment, as JSON. The other blocks have entries. The first record repeats the last one of the
 * segment before, so that a restore notices if they do not belong together.
 */
export interface Summary {
  /** Repeats the name, which is not authenticated. */
  readonly timelineId: string;
  readonly start: Position;
  readonly end: Position;
  /** In order. The first repeats the last one of the segment before. */
  readonly marks: readonly TimeMark[];
  /** In order. The first is the one in effect at `start`. */
  readonly compactions: readonly Compaction[];
  readonly gaps: readonly StateGap[];
  readonly stamp?: LogStamp | undefined;
  /** The stamp of the segment before, which tells it from a clone's segment with the same end. */
  readonly follows?: LogStamp | undefined;
  /**
   * The earlier timelines of the cluster's id that this one does not descend from, for instance because a member has
   * started on an empty disk. Undefined in segments of an earlier release.
   */
  readonly rivals?: readonly string[] | undefined;
  /** The timeline with which an operator made this cluster the default, if it descends from one. */
  readonly chosen?: string | undefined;
  /** The ids of the clusters that this one was restored from, each with the time at which its successor began. */
  readonly restoredFrom?: Readonly<Record<string, number>> | undefined;
  /** Where its writer ran. */
  readonly host?: string | undefined;
  /** For a polled cluster, the SHA-256 of the leases at `end`. */
  readonly stateHash?: string | undefined;
}

/** A position was the newest one from one reading of the wall clock to another. */
export interface TimeMark extends Position {
  readonly fromMs: number;
  readonly toMs: number;
  /** Rises whenever the clock was set. Within an era, times only rise. A gap is a time without a writer. */
  readonly era: number;
}

export function lastMsOf({ fromMs, toMs }: Pick<TimeMark, 'fromMs' | 'toMs'>): number {
  return Math.max(fromMs, toMs);
}

/** At this position, history was compacted up to a revision. */
export interface Compaction extends Position {
  readonly compactRevision: number;
}

/** The users, roles and leases between two positions are not known, for instance because the member restarted. */
export interface StateGap {
  readonly start: Position;
  readonly end: Position;
  /** Whether they are known again at `end`. */
  readonly isClosed: boolean;
}

/** Identifies an entry of the raft log. Its content is unique to a cluster, whatever the cluster's id and keys are. */
export interface LogStamp {
  readonly index: number;
  readonly crc: number;
  /** What the cluster was restored from, if it was. */
  readonly origin?: string | undefined;
  /** Tells apart clusters that were founded or restored separately. Undefined if that is not known. */
  readonly originId?: string | undefined;
  /** Whether its segment may have later changes, because the log had no newer request. A clone may have it then. */
  readonly isStale?: boolean | undefined;
}

/** The checksums of stamps, by their indexes. */
export type Stamps = Readonly<Record<string, number>>;

/** Whether two stamps prove that they come from different logs. */
export function contradict(a: LogStamp | undefined, b: LogStamp | undefined): boolean {
  return a !== undefined && b !== undefined && a.index === b.index && a.crc !== b.crc;
}

export interface Reading {
  readonly target: BackupTarget;
  readonly format: ReadFormat;
}

export interface OpenSegment {
  /** Undefined in format 1. */
  readonly summary: Summary | undefined;
  readonly blocks: AsyncIterable<Uint8Array>;
}

/** Reads the segments of a timeline. */
export class SegmentReader {
  readonly #reading: Reading;
  readonly #timeline: Timeline;
  readonly #held = new Map<string, Uint8Array>();

  constructor(reading: Reading, timeline: Timeline) {
    this.#reading = reading;
    this.#timeline = timeline;
  }

  /** Reads the last of consecutive segments now, as far as a running writer may yet replace them by a merged one. */
  async holdUnmerged(segments: readonly Segment[]): Promise<void> {
    // A merge is due with the segment that passes a limit, so the last one does not count.
    const untilMs = segments.at(-2)?.runMs ?? 0;
    let bytes = -(segments.at(-1)?.rawBytes ?? 0);
    for (const { name, rawBytes, runMs } of segments.toReversed()) {
      bytes += rawBytes;
      if (bytes >= mergeBytesMax || untilMs - runMs >= mergeMsMax) return;
      this.#held.set(name, await this.#reading.target.get(name));
    }
  }

  async open({ name, start, end }: Segment): Promise<OpenSegment> {
    const { target, format } = this.#reading;
    const blocks = decodeObject(this.#held.get(name) ?? (await target.get(name)), format, name);
    if (isFormat1(this.#timeline)) return { summary: undefined, blocks };
    const summary = parseSummary((await blocks.next()).value);
    const isItself =
      summary?.timelineId === this.#timeline.id &&
      comparePositions(summary.start, start) === 0 &&
      comparePositions(summary.end, end) === 0;
    if (!isItself) throw new DamagedObjectError(name, 'does not contain what its name says');
    return { summary, blocks };
  }
}

function parseSummary(block: Uint8Array): Summary | undefined {
  try {
    return JSON.parse(Buffer.from(block).toString());
  } catch {
    return undefined;
  }
}
