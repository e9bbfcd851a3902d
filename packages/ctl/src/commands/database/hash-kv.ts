import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Database } from '@quorate/bbolt';
import { Backend, type HashKvResult, Store } from '@quorate/mvcc-store';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { field } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';
import { snapshotFailure } from '../snapshot/file-failure.ts';

/** `hashkv <filename>`: prints the hash that `endpoint hashkv` reports for a member with this database. */
export async function hashKv(context: CommandContext): Promise<void> {
  const [path] = context.args;
  if (path === undefined || context.args.length > 1) {
    throw new CtlError(exitCode.badArguments, 'hashkv requires exactly one argument');
  }
  if ((await new NodeDisk().kind(path)) === undefined) {
    throw new CtlError(exitCode.error, `stat ${path}: no such file or directory`);
  }
  try {
    await print(context, hashPrintout(await hashOf(path, context.flags.number('rev'))));
  } catch (error) {
    throw snapshotFailure(error, path);
  }
}

/**
 * Hashes a copy, because opening the store completes operations that a crash interrupted, and the original file must
 * not change.
 */
async function hashOf(path: string, revision: number): Promise<HashKvResult> {
  const folder = await mkdtemp(join(tmpdir(), 'quoratectl-'));
  try {
    const copy = join(folder, 'db');
    await copyFile(path, copy);
    const database = await Database.open({ disk: new NodeDisk(), path: copy, noSync: true });
    const clock = new NodeClock();
    // Failed writes to the copy are ignored. They surface when the backend is closed, and nothing depends on them.
    const backend = new Backend({ database, clock, onFailure: () => {} });
    const store = await Store.open({ backend, clock });
    try {
      return await store.hashKv(revision);
    } finally {
      await store.close();
      await backend.close();
      await database.close();
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

function hashPrintout({ hash, hashRevision, compactRevision }: HashKvResult): Printout {
  const row = [hash, hashRevision, compactRevision].map(String);
  return {
    simple: (out) => out.line(row.join(', ')),
    fields: (out) => {
      field(out, 'Hash', hash);
      field(out, 'Hash revision', hashRevision);
      field(out, 'Compact revision', compactRevision);
    },
    json: () => ({ hash, hashRevision, compactRevision }),
    table: () => ({ headings: ['Hash', 'Hash Revision', 'Compact Revision'], rows: [row] }),
  };
}
