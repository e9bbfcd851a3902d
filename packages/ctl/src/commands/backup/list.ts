import { type Catalog, readCatalogs, zstd } from '@quorate/backup';
import {
  hostOf,
  isBefore,
  isSuspect,
  lastCheck,
  lastPointOf,
  newestKnown,
  rivalTimelines,
  shortIdOf,
  sizeOf,
  spansOf,
  timeText,
  unsharedWith,
  windowsOf,
} from '@quorate/backup/catalog';
import { shellWord } from '@quorate/go-text';
import type { CommandContext } from '../../command-spec.ts';
import { print } from '../../printing/print.ts';
import { type BackupPlace, backupPlace, chosenCluster, explained, unconfirmedBase } from './backup-place.ts';
import { cautionOn, describe, hasEnded, megabytes } from './remove.ts';

const whereToLook = 'If there have been some, check that the target is right and its disk mounted.';
const dayMs = 86_400_000;
/** A shorter time says too little about the growth, in milliseconds. */
const growthMsMin = 3600_000;
/** A timeline may be kept for ever, but a date has four digits. */
const timeMsMax = Date.UTC(9999, 0);

/** `backup list`: a line for each span that can be restored, oldest first. Between two lines there is a gap. */
export function listBackups(context: CommandContext): Promise<void> {
  return explained(async () => {
    const place = await backupPlace(context);
    const { target } = place;
    const catalogs = (await readCatalogs(target, chosenCluster(context).clusterId)).toReversed();
    const reading = { target, format: { ...place, compression: zstd } };
    const hosts: (string | undefined)[] = [];
    for (const catalog of catalogs) hosts.push(await hostOf(catalog, catalog.changes.at(-1), reading));
    const spans = catalogs.flatMap((catalog, at) =>
      listedSpans(catalog).map((span) => ({ ...span, host: hosts[at] ?? '' })),
    );
    const rows = spans.map((span) => [
      ...[span.clusterId, span.from, span.to, String(span.fromRevision), String(span.toRevision)],
      ...[megabytes(span.sizeBytes), span.verifiedMs === 0 ? 'never' : timeText(span.verifiedMs)],
      ...[span.growthBytesPerDay === 0 ? 'unknown' : megabytes(span.growthBytesPerDay), span.lastPoint],
    ]);
    for (const warning of catalogs.flatMap(warningsOf)) context.io.stderr.write(`warning: ${warning}\n`);
    for (const [at, { timeline }] of new Set(hosts).size > 1 ? catalogs.entries() : []) {
      const host = hosts[at] && JSON.stringify(hosts[at]);
      if (host) context.io.stderr.write(`note: timeline ${shortIdOf(timeline)} was last written by ${host}\n`);
    }
    for await (const note of notesOn(catalogs, place, context.flags.string('from')))
      context.io.stderr.write(`note: ${note}\n`);
    if (rows.length === 0) context.io.stderr.write(`${whereToLook}\n`);
    const headings = ['Cluster', 'From', 'To', 'From Revision', 'To Revision', 'Size', 'Verified'];
    await print(context, {
      simple: (out) => {
        if (rows.length === 0) out.line(`no backups in ${target.url}`);
        for (const row of rows) out.line(row.join(', '));
      },
      json: () => spans,
      table: () => ({ headings: [...headings, 'Growth a Day', 'Last Point'], rows }),
    });
  });
}

function listedSpans(catalog: Catalog) {
  const { timeline } = catalog;
  const common = {
    clusterId: timeline.clusterId,
    sizeBytes: sizeOf(catalog),
    verifiedMs: lastCheck([catalog])?.atMs ?? 0,
  };
  const more = { timeline: shortIdOf(timeline), growthBytesPerDay: growthOf(catalog) };
  return windowsOf(catalog).flatMap((window) =>
    spansOf(window).map((span, index, all) => ({
      ...span,
      ...common,
      // Rounded towards the inside, so that `--at` takes both as they are printed.
      from: timeText(Math.ceil(span.fromMs / 1000) * 1000),
      to: timeText(Math.max(span.toMs, Math.ceil(span.fromMs / 1000) * 1000)),
      ...more,
      lastPoint: index === all.length - 1 ? lastPointOf(catalog, window) : '',
    })),
  );
}

/**
 * What was added in the last day, or in a shorter time and scaled to a day. At least one base backup a day counts.
 * It is 0 if the timeline is too young to tell.
 */
export function growthOf(catalog: Catalog): number {
  const { copies, changes } = catalog;
  const endMs = newestKnown(catalog).runMs;
  const startMs = Math.max(endMs - dayMs, copies[0]?.runMs ?? endMs);
  if (endMs - startMs < growthMsMin) return 0;
  const perDay = (objects: readonly { runMs: number; sizeBytes: number }[]) => {
    const bytes = objects.reduce((sum, { runMs, sizeBytes }) => sum + (runMs > startMs ? sizeBytes : 0), 0);
    return (bytes * dayMs) / (endMs - startMs);
  };
  return Math.round(perDay(changes) + Math.max(perDay(copies), copies.at(-1)?.sizeBytes ?? 0));
}

function warningsOf(catalog: Catalog): readonly string[] {
  const [timeline, { end }, last] = [shortIdOf(catalog.timeline), newestKnown(catalog), windowsOf(catalog).at(-1)];
  const warnings =
    catalog.damaged.length > 0 ? [`timeline ${timeline} has ${catalog.damaged.length} damaged objects`] : [];
  if (isSuspect(catalog))
    warnings.push(`timeline ${timeline} is suspect: a member whose data differed has written to it`);
  for (const id of unsharedWith(catalog))
    warnings.push(`timeline ${timeline} may lack later changes, because member ${id} does not see this target`);
  if (last?.copies.at(-1)?.isUnconfirmed) warnings.push(`timeline ${timeline} ends with ${unconfirmedBase}`);
  if (last !== undefined && !isBefore(last.to, end)) return warnings;
  return [
    ...warnings,
    `timeline ${timeline} cannot be restored up to revision ${end.revision}, because a base backup or a segment is missing`,
  ];
}

/** Says why each timeline that has ended is still there. */
async function* notesOn(catalogs: readonly Catalog[], place: BackupPlace, from: string): AsyncGenerator<string> {
  // Without a running member, the only timeline is probably about to be restored.
  if (catalogs.length < 2 && from !== '') return;
  for (const catalog of catalogs.filter(hasEnded)) {
    const command = `quoratectl backup remove --timeline ${shortIdOf(catalog.timeline)}${from && ` --from ${shellWord(from)}`}`;
    yield `${describe(catalog)} ${await whyKept(catalog, catalogs, place)}${cautionOn(catalog, catalogs.toReversed())}. If you will never restore it: ${command}`;
  }
}

async function whyKept(catalog: Catalog, all: readonly Catalog[], place: BackupPlace): Promise<string> {
  const ofCluster = all.filter(({ timeline }) => timeline.clusterId === catalog.timeline.clusterId).toReversed();
  const inUse = ofCluster.filter((each) => !hasEnded(each));
  if (inUse.length === 0) return 'does not expire, because its cluster no longer writes here';
  if (inUse.every(({ copies }) => copies.length === 0)) return 'is kept at least until the next one has a base backup';
  // Without the key, the list cannot tell. What it says then is still true.
  const reading = { target: place.target, format: { ...place, compression: zstd } };
  const rivals = await rivalTimelines(ofCluster, reading, inUse[0]).catch((): readonly Catalog[] => []);
  if (catalog.copies.length > 0 && rivals.includes(catalog)) {
    return 'may have the right data, so it does not expire until you choose another with backup base --make-default';
  }
  const keepMs = catalog.copies.at(-1)?.keepMs ?? 0;
  if (keepMs === 0) return 'is kept for --backup-keep or longer';
  const until = timeText(Math.min(newestKnown(catalog).atMs + keepMs, timeMsMax));
  return `is kept until ${until} or longer, for the --backup-keep that it was written with`;
}
