import { createHash } from 'node:crypto';
import type { Position } from './position.ts';

/**
 * Names say what objects contain, so that a listing is all that is needed to plan a restore. Format 3:
 *
 * ```text
 * CLUSTER/NUMBER-BEGUN_MS-RANDOM/      a timeline; each new one has a higher NUMBER
 *   segments/AFTER-STEP-TO-STEP-RUN_MS-LEAST_MS-MOST_MS-LAST_MS-ERA-AUTH-RAW-SIZE-KIND-WRITER
 *                                      the changes after one position, up to another
 *   bases/REVISION-STEP-RUN_MS-AT_MS-KEEP_MS-AUTH-WRITER/PART-RAW-SIZE
 *                                      a part of a base backup; the last one ends with `.last`
 *   verified/REVISION-AT_MS            says that REVISION was restored and compared
 *   notes/damaged-HASH                 says that the object whose name has this SHA-256 cannot be read
 *   notes/base-RANDOM                  asks the writer for a base backup
 *   notes/default-RANDOM               asks the writer for a new timeline without rivals
 *   notes/chosen-RANDOM                says that the timeline which ends with RANDOM was begun for that request
 *   notes/suspect-TAG                  says that the member whose WRITER begins with TAG had other data than the rest
 *   notes/unshared-MEMBER              says that the member with this id does not see the target
 *   notes/unconfirmed-RUN_MSWRITER     says that no majority has confirmed the keys of that base backup, or with a
 *                                      REVISION at the end, only those from that revision on
 * CLUSTER.heads/NUMBER-BEGUN_MS-RANDOM names the newest segment of a timeline
 * CLUSTER.probe-MEMBER-WRITER-COUNT    is there while that member asks the others whether they see it
 * ```
 *
 * Format 2 is the same without heads, probes and the last five kinds of notes. Format 1 is only read:
 *
 * ```text
 * CLUSTER/BEGUN_MS-WRITER/
 *   changes/AFTER-TO-FROM_MS-TO_MS-WRITER
 *   copies/REVISION-AT_MS-WRITER/PART
 *   verified/REVISION-AT_MS
 * ```
 *
 * CLUSTER is the cluster's id, RANDOM is 8 random digits, and WRITER is 3 for the member and 5 random ones, all in
 * hexadecimal. RAW is the length before compression and SIZE the stored one, so that a listing shows a truncated
 * object. The other fields are explained below.
 * The parts of a base backup, one after the other, are a snapshot as `etcdctl snapshot save` writes it.
 */
const namePattern = /^([\da-f]{16})\/((?:(\d{6})-)?(\d{13})-[\da-f]{8})\/([a-z]+)\/(.+)$/;
const segmentPattern = /^(\d+(?:-\d+){11})-(exact|gap|polled)-([\da-f]{8})$/;
const basePattern = /^((\d+(?:-\d+){5})-[\da-f]{8})\/(\d{6})-(\d+)-(\d+)(\.last)?$/;
const checkPattern = /^(\d{19})-(\d{13})$/;
const notePattern = /^(damaged|base|default|chosen|suspect|unshared|unconfirmed)-[\da-f]+$/;
const format1SegmentPattern = /^(\d{19}-\d{19}-\d{13}-\d{13})-([\da-f]{8})$/;
const format1BasePattern = /^((\d{19}-\d{13})-[\da-f]{8})\/(\d{6})(\.last)?$/;

const revisionDigits = 19;
const timeDigits = 13;
const numberDigits = 6;
export const tagDigits = 3;

/** A timeline: the changes of one cluster. A restored cluster begins another one, even if it has the same id. */
export interface Timeline {
  readonly clusterId: string;
  /** The name of its folder within the cluster's. */
  readonly id: string;
  readonly begunMs: number;
}

export type TimelineFolder = Pick<Timeline, 'clusterId' | 'id'>;

/** Changes in consecutive revisions. */
export interface ChangesRange {
  /** The newest revision before these changes. */
  readonly after: number;
  readonly to: number;
  /** The least time in them and the last one, by the writer's wall clock. */
  readonly fromMs: number;
  readonly toMs: number;
}

/** What the name of a segment says. */
export interface SegmentFacts extends ChangesRange {
  /** The positions of `after` and `to`. */
  readonly start: Position;
  readonly end: Position;
  /** The highest time in it. It differs from `toMs` if the clock was set back. */
  readonly mostMs: number;
  /** The era of its last time, which rises whenever the clock was set. */
  readonly era: number;
  /** For how long writers had run when it was written. Schedules and expiry rely on it: no clock step changes it. */
  readonly runMs: number;
  /** The revision of users and roles, if they are only in base backups; otherwise 0. */
  readonly authRevision: number;
  readonly rawBytes: number;
  /**
   * `exact`: has every change. `gap`: has all keys, but not every state of users, roles and leases on the way.
   * `polled`: the same, for a cluster that is read from outside.
   */
  readonly kind: 'exact' | 'gap' | 'polled';
  readonly writer: string;
}

/** What the folder of a base backup says. */
export interface BaseFacts {
  readonly position: Position;
  readonly runMs: number;
  readonly atMs: number;
  /** How long its writer meant to keep backups. The writer of another timeline keeps them at least as long. */
  readonly keepMs: number;
  readonly authRevision: number;
}

export type ParsedName = { readonly timeline: Timeline } & (
  | { readonly is: 'segment'; readonly facts: SegmentFacts; readonly sizeBytes: number | undefined }
  | ({ readonly is: 'part'; readonly folder: string; readonly facts: BaseFacts } & PartFacts)
  | { readonly is: 'check'; readonly revision: number; readonly atMs: number }
  | { readonly is: 'note' }
);

export interface PartFacts {
  readonly number: number;
  readonly rawBytes: number;
  /** Undefined in format 1. */
  readonly sizeBytes: number | undefined;
  readonly isLast: boolean;
}

/** Orders the timelines of a cluster; 0 in format 1. */
export function numberOf({ id }: Timeline): number {
  return id.charAt(numberDigits) === '-' ? Number(id.slice(0, numberDigits)) : 0;
}

export function isFormat1(timeline: Timeline): boolean {
  return numberOf(timeline) === 0;
}

/** What recovery points and messages call a timeline. */
export function shortIdOf({ id }: Timeline): string {
  return id.slice(-8);
}

export function newTimeline(clusterId: string, number: number, begunMs: number, random: string): Timeline {
  return { clusterId, id: `${digits(number, numberDigits)}-${digits(begunMs, timeDigits)}-${random}`, begunMs };
}

/** What all names in the timeline begin with that a writer would start after this one. */
export function nextTimelinePrefix(timeline: Timeline): string {
  return `${timeline.clusterId}/${digits(numberOf(timeline) + 1, numberDigits)}-`;
}

export function segmentName(timeline: Timeline, facts: SegmentFacts, sizeBytes: number): string {
  const { start, end, runMs, fromMs, mostMs, toMs, era, authRevision, rawBytes, kind, writer } = facts;
  const times = [runMs, fromMs, mostMs, toMs, era];
  const numbers = [start.step, end.revision, end.step, ...times, authRevision, rawBytes, sizeBytes];
  const fields = [digits(start.revision, revisionDigits), ...numbers.map(Math.trunc), kind, writer];
  return `${folderOf(timeline)}/segments/${fields.join('-')}`;
}

export function baseFolder(timeline: Timeline, facts: BaseFacts, random: string): string {
  const { position, runMs, atMs, keepMs, authRevision } = facts;
  const numbers = [position.step, runMs, atMs, Math.min(keepMs, Number.MAX_SAFE_INTEGER), authRevision].map(Math.trunc);
  return `${folderOf(timeline)}/bases/${[digits(position.revision, revisionDigits), ...numbers, random].join('-')}`;
}

/** Sorts directly before the names of the segments or base backups that begin at a revision. */
export function firstNameAt(timeline: Timeline, folder: 'segments' | 'bases', revision: number): string {
  return `${folderOf(timeline)}/${folder}/${digits(revision, revisionDigits)}`;
}

export function partName(folder: string, { number, rawBytes, sizeBytes, isLast }: PartFacts): string {
  return `${folder}/${digits(number, numberDigits)}-${rawBytes}-${sizeBytes}${isLast ? '.last' : ''}`;
}

export function checkName(timeline: Timeline, revision: number, atMs: number): string {
  return `${folderOf(timeline)}/verified/${digits(revision, revisionDigits)}-${digits(atMs, timeDigits)}`;
}

export function notesPrefix(timeline: TimelineFolder): string {
  return `${folderOf(timeline)}/notes/`;
}

export function damageNoteName(timeline: Timeline, objectName: string): string {
  return `${notesPrefix(timeline)}damaged-${createHash('sha256').update(objectName).digest('hex').slice(0, 32)}`;
}

export function requestPrefix(timeline: Timeline, kind: 'base' | 'default'): string {
  return `${notesPrefix(timeline)}${kind}-`;
}

export function chosenNoteName(asked: Timeline, begun: Timeline): string {
  return `${notesPrefix(asked)}chosen-${shortIdOf(begun)}`;
}

/** Without a tag, the prefix of all such notes. */
export function suspectNoteName(timeline: Timeline, tag = ''): string {
  return `${notesPrefix(timeline)}suspect-${tag}`;
}

/** Without a member, the prefix of all such notes. */
export function unsharedNoteName(timeline: TimelineFolder, memberId = ''): string {
  return `${notesPrefix(timeline)}unshared-${memberId}`;
}

export function probePrefix(clusterId: string): string {
  return `${clusterId}.probe-`;
}

/** Such names sort by their time. */
export function unconfirmedNoteName(timeline: Timeline, runMs: number, writer = ''): string {
  return `${notesPrefix(timeline)}unconfirmed-${digits(runMs, timeDigits)}${writer}`;
}

/** What the ids of a member's writers begin with. */
export function memberTagOf(memberId: string): string {
  return createHash('sha256').update(memberId).digest('hex').slice(0, tagDigits);
}

export function writerOfBase({ parts: [name = ''] }: { readonly parts: readonly string[] }): string {
  return name.slice(0, name.lastIndexOf('/')).slice(-8);
}

export function headsPrefix(clusterId: string): string {
  return `${clusterId}.heads/`;
}

export function headName({ clusterId, id }: TimelineFolder): string {
  return `${headsPrefix(clusterId)}${id}`;
}

/** Reads a name; undefined if it is not one of ours. */
export function parseName(name: string): ParsedName | undefined {
  const [, clusterId, id = '', number, begunMs, folder, rest = ''] = namePattern.exec(name) ?? [];
  if (clusterId === undefined) return undefined;
  const timeline = { clusterId, id, begunMs: Number(begunMs) };
  if (folder === 'notes') return notePattern.test(rest) ? { is: 'note', timeline } : undefined;
  if (folder === 'verified') {
    const [, revision, atMs] = checkPattern.exec(rest) ?? [];
    return atMs === undefined ? undefined : { is: 'check', timeline, revision: Number(revision), atMs: Number(atMs) };
  }
  if (number === undefined) return parseFormat1(timeline, folder, rest);
  if (folder === 'segments') return parseSegment(timeline, rest);
  return folder === 'bases' ? parsePart(timeline, rest) : undefined;
}

function parseSegment(timeline: Timeline, text: string): ParsedName | undefined {
  const [, numbers, kindText, writer = ''] = segmentPattern.exec(text) ?? [];
  if (numbers === undefined) return undefined;
  const [after = 0, afterStep = 0, to = 0, toStep = 0, runMs = 0, fromMs = 0, ...others] = numbersIn(numbers);
  const [mostMs = 0, toMs = 0, era = 0, authRevision = 0, rawBytes = 0, sizeBytes] = others;
  const start = { revision: after, step: afterStep };
  const end = { revision: to, step: toStep };
  const kind = kindText as SegmentFacts['kind'];
  const facts = { after, to, start, end, runMs, fromMs, mostMs, toMs, era, authRevision, rawBytes, kind, writer };
  return { is: 'segment', timeline, facts, sizeBytes };
}

function parsePart(timeline: Timeline, text: string): ParsedName | undefined {
  const [, folder, numbers = '', number, rawBytes, sizeBytes, last] = basePattern.exec(text) ?? [];
  if (folder === undefined) return undefined;
  const [revision = 0, step = 0, runMs = 0, atMs = 0, keepMs = 0, authRevision = 0] = numbersIn(numbers);
  const facts = { position: { revision, step }, runMs, atMs, keepMs, authRevision };
  const sizes = { rawBytes: Number(rawBytes), sizeBytes: Number(sizeBytes) };
  return { is: 'part', timeline, folder, facts, number: Number(number), ...sizes, isLast: last !== undefined };
}

/** Format 1 has only the wall clock, which stands in for `runMs`. */
export function segmentFactsOfFormat1({ after, to, fromMs, toMs }: ChangesRange, writer: string): SegmentFacts {
  const positions = { start: { revision: after, step: 0 }, end: { revision: to, step: 0 } };
  const times = { fromMs, toMs, mostMs: toMs, runMs: toMs, era: 0 };
  return { after, to, ...positions, ...times, authRevision: 0, rawBytes: 0, kind: 'polled', writer };
}

export function baseFactsOfFormat1(revision: number, atMs: number): BaseFacts {
  return { position: { revision, step: 0 }, runMs: atMs, atMs, keepMs: 0, authRevision: 0 };
}

function parseFormat1(timeline: Timeline, folder: string | undefined, text: string): ParsedName | undefined {
  const [, range, writer = ''] = (folder === 'changes' && format1SegmentPattern.exec(text)) || [];
  if (range !== undefined) {
    const [after = 0, to = 0, fromMs = 0, toMs = 0] = numbersIn(range);
    const facts = segmentFactsOfFormat1({ after, to, fromMs, toMs }, writer);
    return { is: 'segment', timeline, facts, sizeBytes: undefined };
  }
  const [, base, numbers = '', number, last] = (folder === 'copies' && format1BasePattern.exec(text)) || [];
  if (base === undefined) return undefined;
  const [revision = 0, atMs = 0] = numbersIn(numbers);
  const facts = baseFactsOfFormat1(revision, atMs);
  const part = { number: Number(number), rawBytes: 0, sizeBytes: undefined, isLast: last !== undefined };
  return { is: 'part', timeline, folder: base, facts, ...part };
}

/** Reads digits and hyphens without making strings, because a listing may have millions of names. */
function numbersIn(text: string): number[] {
  const numbers: number[] = [];
  let value = 0;
  for (let at = 0; at <= text.length; at++) {
    const digit = text.charCodeAt(at) - 0x30;
    if (!(digit >= 0)) numbers.push(value);
    value = digit >= 0 ? value * 10 + digit : 0;
  }
  return numbers;
}

export function folderOf({ clusterId, id }: TimelineFolder): string {
  return `${clusterId}/${id}`;
}

function digits(value: number, count: number): string {
  return String(Math.trunc(value)).padStart(count, '0');
}
