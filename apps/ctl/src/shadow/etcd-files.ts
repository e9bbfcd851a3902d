import { DatabaseError, type ReadTransaction } from '@quorate/bbolt';
import { peekAtDatabase } from '@quorate/bbolt/internal';
import { ConsistentIndex } from '@quorate/member/internal';
import type { Disk } from '@quorate/ports';
import { mainOf } from '@quorate/protocol';
import { readCompactMarks } from '@quorate/protocol/internal';

/** How far etcd has written its database. */
export interface Position {
  readonly index: number;
  readonly term: number;
  readonly revision: number;
  /** 0 if it was never compacted. */
  readonly compacted: number;
  readonly isCompacting: boolean;
}

/** What was read of etcd's database. Unless it is certain, etcd may have overwritten pages meanwhile. */
export interface Reading<Value> {
  readonly position: Position;
  readonly value: Value;
  readonly isCertain: boolean;
}

/** Under load, etcd commits every 10 to 100 ms, and a reading takes one to ten. */
const attemptsMax = 50;

/**
 * Reads the database of a running etcd from its file. Unlike its API, that tells the exact entry to which leases, users
 * and roles belong, and puts no request into its log. The position is always certain.
 */
export async function readEtcd<Value>(
  disk: Disk,
  path: string,
  read: (transaction: ReadTransaction, position: Position) => Value,
): Promise<Reading<Value>> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await peekAtDatabase(disk, path, async (transaction, isUnchanged) => {
        const position = positionOf(transaction);
        if (!(await isUnchanged())) throw new DatabaseError('corrupt', `${path} changes too fast to be read`);
        return { position, value: read(transaction, position), isCertain: await isUnchanged() };
      });
    } catch (error) {
      if (attempt === attemptsMax) throw error;
    }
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
