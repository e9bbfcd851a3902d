import { NodeDisk } from '@quorate/node-ports';
import { SnapshotError } from '@quorate/snapshot';
import { type SalvageReport, salvageSnapshot } from '@quorate/snapshot/files';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { outputFormat, type Printout, print } from '../../printing/print.ts';
import { fileFailure } from './file-failure.ts';

/** `snapshot salvage <filename>...` */
export async function snapshotSalvage(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  if (args.length === 0) throw badArguments('snapshot salvage requires at least one database file');
  outputFormat(context);
  const output = flags.string('output');
  const disk = new NodeDisk();
  for (const path of args) {
    if ((await disk.kind(path)) !== 'directory') continue;
    throw badArguments(`${path} is a directory`, 'The database of a data directory is its file member/snap/db.');
  }
  const report = await salvageSnapshot(disk, args, output).catch((error) => {
    const exists = error instanceof SnapshotError && error.code === 'not-empty';
    throw exists ? new CtlError(exitCode.error, error.message, 'Choose another --output.') : fileFailure(error);
  });
  await print(context, salvagePrintout(report, output));
  if (report.isComplete) return;
  throw new CtlError(
    exitCode.invalidInput,
    `${output} was written, but lacks data`,
    'Restore it with quoratectl, which raises the revision, so that clients do not rely on what they have cached.',
  );
}

function salvagePrintout(report: SalvageReport, output: string): Printout {
  const { revision, compactRevision, keyCount, isComplete, findings, unreadableRevisions, doubts, notes } = report;
  return {
    simple: (out) => {
      // There may be many uncertain ones, which must not push the others off the screen.
      for (const wanted of ['uncertain', 'unleased', 'outdated', 'lost']) {
        for (const { state, kind, name } of findings.filter(({ state }) => state === wanted)) {
          out.put(`${state} ${kind} `);
          out.keyLine(name);
        }
      }
      for (const { first, last } of unreadableRevisions) {
        const range = last === undefined ? `from ${first} on` : `${first} to ${last}`;
        out.line(
          `Records of the revisions ${range} cannot be read. Keys that they wrote may be missing, and cannot be named.`,
        );
      }
      for (const sentence of [...doubts, ...notes]) out.line(sentence);
      const history = compactRevision > 0 ? `, compacted at ${compactRevision}` : '';
      out.line(
        `Saved ${keyCount} keys at revision ${revision}${history} in ${output}. Later writes may be in the members' logs.`,
      );
      if (isComplete) out.line('Nothing is lost.');
    },
    json: () => ({
      output,
      complete: isComplete,
      revision,
      compactRevision,
      totalKey: keyCount,
      findings: findings.map(({ state, kind, name }) => ({
        state,
        kind,
        ...(kind === 'key' ? { key: name } : { name: Buffer.from(name).toString() }),
      })),
      unreadableRevisions: unreadableRevisions.map(({ first, last }) =>
        last === undefined ? { first } : { first, last },
      ),
      doubts: [...doubts],
      notes: [...notes],
    }),
  };
}
