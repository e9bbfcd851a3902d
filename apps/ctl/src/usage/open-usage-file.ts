import { stat } from 'node:fs/promises';
import { Database } from '@quorate/bbolt';
import type { UsageCounters } from '@quorate/ctl';
import { CtlError, exitCode, systemReason } from '@quorate/ctl/extend';
import { RestoredKeys } from '@quorate/mvcc-store';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { KeyValue, revisionKey } from '@quorate/protocol';
import { readCompactMarks } from '@quorate/protocol/internal';
import { databasePath } from '../database/open-database.ts';
import { usageOfIndex } from './usage-of-index.ts';

/** Opens a snapshot, a database or the database in a data directory, and reads its index. Nothing is written. */
export const openUsageFile: UsageCounters['openFile'] = async (given) => {
  const path = (await statOf(given)).isDirectory() ? databasePath(given) : given;
  await statOf(path);
  const restored = new RestoredKeys();
  const database = await Database.open({ disk: new NodeDisk(), path, readOnly: true }, restored).catch((error) => {
    if (error?.code !== 'locked') throw error;
    throw new CtlError(exitCode.error, `${path} is in use by a running member`, 'Ask the member: leave out --file.');
  });
  const index = await restored.buildIndex(new NodeClock());
  return {
    usage(request) {
      using transaction = database.beginRead();
      const { finished = 0 } = readCompactMarks(transaction);
      return {
        ...usageOfIndex(index, Math.max(restored.revision, finished), request),
        compactRevision: finished,
        dbSize: database.sizeBytes(),
        dbSizeInUse: database.sizeInUseBytes(),
      };
    },
    value(key) {
      const entry = index.findAlive(key);
      if (entry === 0) return undefined;
      using transaction = database.beginRead();
      const kv = transaction.get('key', revisionKey(index.entries.main(entry), index.entries.sub(entry)));
      return kv && KeyValue.decode(Uint8Array.from(kv)).value;
    },
    [Symbol.asyncDispose]: () => database.close(),
  };
};

function statOf(path: string) {
  return stat(path).catch((error) => {
    throw new CtlError(exitCode.error, `stat ${path}: ${systemReason(error)}`);
  });
}
