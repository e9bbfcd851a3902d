import { BackupError } from '../backup-error.ts';
import { type Catalog, readCatalogs } from '../catalog/catalog.ts';
import { planRevision, type RestorePlan, reachableSpans, type Span, timeText, unreachable } from '../catalog/plan.ts';
import type { PieceFormat } from '../piece/piece.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { StoredMarks } from './stored-marks.ts';

/** Changes of this many milliseconds before a moment may always be left out. */
const exactMs = 1000;

/** Which state to restore. Without a time or a revision, the newest. */
export interface Moment {
  /** Milliseconds since the Unix epoch. */
  readonly atMs?: number;
  readonly revision?: number;
  /** The cluster's id in hexadecimal. Needed if the target has this moment of several clusters. */
  readonly clusterId?: string;
}

/** Revisions that were made at unknown times within a span, because nobody watched. */
export type UntimedChanges = Span;

/** A state that can be restored. */
export interface FoundMoment {
  readonly revision: number;
  readonly clusterId: string;
  readonly plan: RestorePlan;
  /** The backups of the history that has it. */
  readonly catalog: Catalog;
  /** Changes that are left out, although some may be from before the time that was asked for. */
  readonly untimed?: UntimedChanges | undefined;
}

export type ReadFormat = Omit<PieceFormat, 'random'>;

/**
 * Finds what has to be read for a moment. Rejects with `unreachable`, and says what is there; with `ambiguous` if
 * several clusters have such a moment; or with `damaged` if pieces are missing after the newest state.
 */
export async function findMoment(target: BackupTarget, format: ReadFormat, moment: Moment): Promise<FoundMoment> {
  const catalogs = await readCatalogs(target, moment.clusterId);
  const clusterIds = [...new Set(catalogs.map(({ history }) => history.clusterId))];
  const found: FoundMoment[] = [];
  for (const clusterId of clusterIds) {
    const own = catalogs.filter(({ history }) => history.clusterId === clusterId);
    const result = await search(own, target, format, moment);
    if (result !== undefined) found.push({ clusterId, ...result });
  }
  const [first, second] = found;
  if (first !== undefined && second === undefined) return first;
  const what = nameOf(moment);
  if (catalogs.length === 0 && moment.clusterId !== undefined && (await readCatalogs(target)).length > 0) {
    throw new BackupError('unreachable', `${target.url} has backups, but none of cluster ${moment.clusterId}`);
  }
  if (first === undefined) throw unreachable(what, catalogs);
  const ids = found.map(({ clusterId }) => clusterId).join(', ');
  throw new BackupError('ambiguous', `${target.url} has ${what} of several clusters: choose one of ${ids}`);
}

function nameOf({ atMs, revision }: Moment): string {
  if (revision !== undefined) return `revision ${revision}`;
  return atMs === undefined ? 'the newest state' : timeText(atMs);
}

async function search(
  catalogs: readonly Catalog[],
  target: BackupTarget,
  format: ReadFormat,
  { atMs, revision }: Moment,
): Promise<Omit<FoundMoment, 'clusterId'> | undefined> {
  const marks = new StoredMarks(target, format);
  for (const catalog of catalogs) {
    const wanted = revision ?? (await revisionAt(catalog, marks, atMs));
    const plan = wanted === undefined ? undefined : planRevision(catalog, wanted, atMs);
    if (plan === undefined || wanted === undefined) continue;
    const isByTime = revision === undefined && atMs !== undefined;
    const untimed = isByTime ? await untimedAfter(catalog, marks, wanted, atMs) : undefined;
    return { revision: wanted, plan, catalog, untimed };
  }
  return undefined;
}

/** The newest revision at a time; undefined if the history does not reach it. */
async function revisionAt(catalog: Catalog, marks: StoredMarks, atMs: number | undefined): Promise<number | undefined> {
  const spans = reachableSpans(catalog);
  if (atMs === undefined) return newestRevision(catalog, spans.at(-1)?.toRevision);
  const span = spans.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
  if (span === undefined) return undefined;
  let newest = span.fromRevision;
  const pieces = catalog.changes.filter(({ fromMs, after, to }) => fromMs <= atMs && to > after);
  // Pieces that end before this time need not be read.
  for (const { name, to, toMs } of pieces) {
    if (toMs <= atMs) newest = Math.max(newest, to);
    else for (const { ms, revision } of await marks.of(name)) if (ms <= atMs) newest = Math.max(newest, revision);
  }
  return Math.min(newest, span.toRevision);
}

/** Whoever asks for the newest state must not get an old one because a piece is missing. */
function newestRevision({ changes }: Catalog, reached: number | undefined): number | undefined {
  const newest = Math.max(0, ...changes.map(({ to }) => to));
  if (reached === undefined || newest <= reached) return reached;
  throw new BackupError(
    'damaged',
    `a piece is missing after revision ${reached}, so the newest state (revision ${newest}) cannot be restored: name an earlier moment`,
  );
}

/** The changes that follow a revision, if they may be from before a time although no mark says so. */
async function untimedAfter(
  { changes }: Catalog,
  marks: StoredMarks,
  revision: number,
  atMs: number,
): Promise<UntimedChanges | undefined> {
  const piece = changes.find(({ after, to }) => after <= revision && revision < to);
  // The moment does not need this piece, so it must not fail because of it.
  const stored = piece === undefined ? [] : await marks.of(piece.name).catch(() => []);
  const inDoubt = stored.filter(
    ({ revision: its, untimedSinceMs = atMs }) => its > revision && untimedSinceMs + exactMs < atMs,
  );
  const [fromMs, last] = [inDoubt[0]?.untimedSinceMs, inDoubt.at(-1)];
  if (fromMs === undefined || last === undefined) return undefined;
  return { fromMs, toMs: last.ms, fromRevision: revision + 1, toRevision: last.revision };
}
