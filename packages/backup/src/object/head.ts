import { ignoreUnreadable } from '../backup-error.ts';
import type { Segment } from '../catalog/catalog.ts';
import { headName, headsPrefix, parseName, type Timeline } from '../catalog/names.ts';
import { decodeObject } from './encoding.ts';
import type { LogStamp, Reading } from './segment.ts';

/** How many timelines of a cluster are tried, newest first. */
export const timelinesMax = 8;

/** What a writer says after each segment, as JSON. It saves others a listing, or shows that theirs is incomplete. */
export interface StoredHead {
  /** The name of the segment. */
  readonly name: string;
  readonly stamp?: LogStamp | undefined;
  /** Whether the writer's last listing showed that it can be restored. */
  readonly isCovered: boolean;
}

export type Head = StoredHead & { readonly timeline: Timeline; readonly segment: Segment };

/** Undefined if there is none, or it cannot be read. Rejects if the target does not respond. */
export async function readHead({ target, format }: Reading, name: string): Promise<Head | undefined> {
  const reading = target.get(name).then((object) => decodeObject(object, format, name).next());
  const block = await reading.catch(ignoreUnreadable);
  const head: StoredHead | undefined = block && JSON.parse(Buffer.from(block.value).toString());
  const parsed = head && parseName(head.name);
  if (head === undefined || parsed?.is !== 'segment' || headName(parsed.timeline) !== name) return undefined;
  const segment = { ...parsed.facts, name: head.name, sizeBytes: parsed.sizeBytes ?? 0 };
  return { ...head, timeline: parsed.timeline, segment };
}

/** The heads of a cluster's timelines, newest first. */
export async function* readHeads(reading: Reading, clusterId: string, except?: Timeline): AsyncGenerator<Head> {
  const names = (await reading.target.list(headsPrefix(clusterId))).map(({ name }) => name);
  for (const name of names.sort().reverse().slice(0, timelinesMax)) {
    const head = except && name === headName(except) ? undefined : await readHead(reading, name);
    if (head !== undefined) yield head;
  }
}
