import { type KeyChange, keyChanges, keysOf } from '@quorate/backup/recover';
import type { CommandContext } from '../../command-spec.ts';
import { print } from '../../printing/print.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { changeLines } from '../diff/change-lines.ts';
import { backupPlace, chosenPoint, explained, warnOfOtherCluster, withPoint } from './backup-place.ts';
import { chosenKeys } from './chosen-keys.ts';
import { clusterOf, keysBelow, withClient } from './cluster-keys.ts';

/** `backup diff`: the keys that are different from what they were at a moment. */
export function diffSince(context: CommandContext): Promise<void> {
  return explained(async () => {
    const place = await backupPlace(context);
    const { prefix, includes } = chosenKeys(context);
    const range = keysBelow(prefix);
    const changes: KeyChange[] = [];
    await withPoint(context, place, chosenPoint(context), async (opened) => {
      const collect = async (after: Parameters<typeof keyChanges>[1]): Promise<void> => {
        for await (const change of keyChanges(keysOf(opened, range), after)) {
          if (includes(change.key)) changes.push(change);
        }
      };
      if (context.flags.string('to') === '') {
        await withClient(context, async (...client) => {
          await warnOfOtherCluster(context, opened, client[0]);
          await collect(clusterOf(...client, context.io.interrupted).keys(range));
        });
      } else {
        await withPoint(context, place, chosenPoint(context, 'to'), (later) => collect(keysOf(later, range)));
      }
    });
    await printChanges(context, changes);
  });
}

/** A line for each key: what happened to it, and when. With `--values`, also the lines of its value that differ. */
async function printChanges(context: CommandContext, changes: readonly KeyChange[]): Promise<void> {
  const showsValues = context.flags.bool('values');
  const lines = await Promise.all(
    changes.map(({ before, after }) => (showsValues ? changeLines(before?.value, after?.value) : [])),
  );
  const rows = changes.map(({ key, before, after }) => ({
    key,
    what: before === undefined ? 'created' : after === undefined ? 'deleted' : 'changed',
    before: before?.modRevision ?? 0,
    after: after?.modRevision ?? 0,
  }));
  await print(context, {
    simple: (out) => {
      for (const [index, { key, what }] of rows.entries()) {
        out.line(`${what} ${visibleKey(key)}`);
        for (const line of lines[index] ?? []) out.line(...line);
      }
    },
    json: () =>
      rows.map(({ key, what, before, after }) => ({
        key: Buffer.from(key).toString('base64'),
        change: what,
        mod_revision_before: before,
        mod_revision_after: after,
      })),
    table: () => ({
      headings: ['Change', 'Key', 'Revision Before', 'Revision After'],
      rows: rows.map(({ key, what, before, after }) => [what, visibleKey(key), `${before}`, `${after}`]),
    }),
  });
}
