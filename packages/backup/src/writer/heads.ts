import { BackupError } from '../backup-error.ts';
import type { Changes } from '../catalog/catalog.ts';
import { type History, headName, headsPrefix, parseName } from '../catalog/names.ts';
import { decodePiece, encodePiece } from '../piece/piece.ts';
import type { LogStamp } from '../piece/segment.ts';
import type { WriterContext } from './writer-context.ts';

/** How many timelines of a cluster are tried, newest first. */
export const timelinesMax = 8;

/** What a writer says after each segment. It saves others a listing, and no restore depends on it. */
interface StoredHead {
  /** The name of the segment. */
  readonly name: string;
  readonly stamp?: LogStamp | undefined;
  /** Whether the writer's last listing showed that it can be restored. */
  readonly isCovered: boolean;
}

export interface Head extends StoredHead {
  readonly history: History;
  readonly segment: Changes;
}

export async function storeHead({ target, format }: WriterContext, history: History, head: StoredHead): Promise<void> {
  await target.put(headName(history), await encodePiece([Buffer.from(JSON.stringify(head))], format));
}

/** Undefined if there is none, or it cannot be read. Rejects if the target does not respond. */
export async function readHead({ target, format }: WriterContext, name: string): Promise<Head | undefined> {
  const piece = await target.get(name).catch((error) => (error.code === 'missing' ? undefined : Promise.reject(error)));
  if (piece === undefined) return undefined;
  try {
    const head: StoredHead = JSON.parse(Buffer.from((await decodePiece(piece, format, name).next()).value).toString());
    const parsed = parseName(head.name);
    if (parsed?.is !== 'segment' || headName(parsed.history) !== name) return undefined;
    const segment = { ...parsed.facts, name: head.name, sizeBytes: parsed.sizeBytes ?? 0 };
    return { ...head, history: parsed.history, segment };
  } catch (error) {
    if (error instanceof BackupError) return undefined;
    throw error;
  }
}

/** The heads of the cluster's timelines, newest first. */
export async function* readHeads(context: WriterContext, except?: History): AsyncGenerator<Head> {
  const names = (await context.target.list(headsPrefix(context.source.clusterId))).map(({ name }) => name);
  for (const name of names.sort().reverse().slice(0, timelinesMax)) {
    const head = except && name === headName(except) ? undefined : await readHead(context, name);
    if (head !== undefined) yield head;
  }
}
