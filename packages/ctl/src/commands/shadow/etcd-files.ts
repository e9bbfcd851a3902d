import { setTimeout as wait } from 'node:timers/promises';
import type { ReadTransaction } from '@quorate/bbolt';
import { peekAtDatabase } from '@quorate/bbolt/pages';
import { ConsistentIndex } from '@quorate/member';
import { NodeDisk } from '@quorate/node-ports';
import { mainOf, readCompactMarks } from '@quorate/protocol/conventions';

/** How far etcd has written its database. */
export interface Position {
  readonly index: number;
  readonly term: number;
  readonly revision: number;
  /** 0 if it was never compacted. */
  readonly compacted: number;
  readonly isCompacting: boolean;
}

/** Takes what it needs from etcd's database. `share`, at most 1, is the part of the usual amount to take. */
export type Read<Value> = (transaction: ReadTransaction, position: Position, share: number) => Value;

/** After this many readings in a row that etcd has overtaken, the shadow pauses for as many milliseconds. */
const attemptsAtOnce = 10;

/** Readings in a row that fail although etcd has not overtaken them, as when it replaces the file. */
const failuresMax = 50;

const disk = new NodeDisk();

/**
 * Reads the database of a running etcd from its file. Unlike its API, that tells the exact entry to which leases, users
 * and roles belong, and puts no request into its log. Once etcd has committed again, it may overwrite the pages that
 * are being read, and it does so in the same way again and again. So only a reading that ends before that commit
 * counts, and each further attempt takes half as much. While leases expire, etcd commits for each one.
 */
export async function readEtcd<Value>(
  { databasePath, ended }: { readonly databasePath: string; readonly ended?: AbortSignal },
  read: Read<Value>,
): Promise<{ readonly position: Position; readonly value: Value }> {
  for (let [attempt, failures] = [0, 0]; ; ended?.throwIfAborted()) {
    const share = 2 ** -Math.min(attempt++, attemptsAtOnce);
    try {
      const reading = await peekAtDatabase(disk, databasePath, (transaction) => {
        const position = positionOf(transaction);
        return { position, value: read(transaction, position, share) };
      });
      if (reading) return reading;
    } catch (error) {
      if (++failures === failuresMax) throw error;
    }
    if (attempt % attemptsAtOnce === 0) await wait(attemptsAtOnce);
  }
}

function positionOf(transaction: ReadTransaction): Position {
  const applied = new ConsistentIndex();
  applied.restore(transaction);
  const { scheduled = 0, finished = 0 } = readCompactMarks(transaction);
  const compacted = Math.max(scheduled, finished);
  const records = transaction.bucket('key')?.cursor();
  const revision = Math.max(records?.last() ? mainOf(records.key) : 1, compacted);
  return { index: applied.index, term: applied.term, revision, compacted, isCompacting: scheduled > finished };
}
