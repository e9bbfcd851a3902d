import { stat } from 'node:fs/promises';
import { Database } from '@quorate/bbolt';
import type { WatchEvent } from '@quorate/client';
import { RestoredKeys } from '@quorate/mvcc-store';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { assert } from '@quorate/ports';
import type { UsageRequest, UsageResponse } from '@quorate/protocol';
import { KeyValue } from '@quorate/protocol';
import { readCompactMarks, revisionKey } from '@quorate/protocol/conventions';
import { Turns } from '@quorate/scheduler';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { systemReason } from '../../text/system-reason.ts';
import { databasePath } from '../database/open-database.ts';
import { usageOfIndex } from './usage-of-index.ts';

export interface IndexedFile extends AsyncDisposable {
  readonly revision: number;
  usage(request: UsageRequest): UsageResponse;
  value(key: Uint8Array): Uint8Array | undefined;
  /** Undefined if all keys are deleted. */
  firstKey(): Pick<KeyValue, 'key' | 'modRevision'> | undefined;
  /** Those that exist, in order. */
  keys(): Uint8Array[];
  /** Oldest first. */
  changes(key: Uint8Array): WatchEvent[];
}

/** Opens a snapshot, a database or the database in a data directory, and reads its index. Nothing is written. */
export async function openUsageFile(given: string): Promise<IndexedFile> {
  const path = (await statOf(given)).isDirectory() ? databasePath(given) : given;
  await statOf(path);
  const restored = new RestoredKeys();
  const database = await Database.open({ disk: new NodeDisk(), path, readOnly: true }, restored).catch((error) => {
    if (error?.code !== 'locked') throw error;
    throw new CtlError(exitCode.error, `${path} is in use by a running member`, 'Ask the member: leave out --file.');
  });
  const index = await restored.buildIndex(new Turns(new NodeClock()).pace());
  const { entries } = index;
  using transaction = database.beginRead();
  const { finished = 0 } = readCompactMarks(transaction);
  const revision = Math.max(restored.revision, finished);
  const versionAt = (main: number, sub: number) => {
    using reader = database.beginRead();
    const kv = reader.get('key', revisionKey(main, sub));
    assert(kv !== undefined, 'the database has every version that its index has');
    return KeyValue.decode(Uint8Array.from(kv));
  };
  return {
    revision,
    usage(request) {
      return {
        ...usageOfIndex(index, revision, request),
        compactRevision: finished,
        dbSize: database.sizeBytes(),
        dbSizeInUse: database.sizeInUseBytes(),
      };
    },
    value(key) {
      const entry = index.findAlive(key);
      return entry === 0 ? undefined : versionAt(entries.main(entry), entries.sub(entry)).value;
    },
    firstKey() {
      let first: ReturnType<IndexedFile['firstKey']>;
      index.visit(Uint8Array.of(0), undefined, (entry) => {
        if (!entries.isDeleted(entry)) first = { key: entries.key(entry), modRevision: entries.main(entry) };
        return first === undefined;
      });
      return first;
    },
    keys() {
      const keys: Uint8Array[] = [];
      index.visit(Uint8Array.of(0), undefined, (entry) => {
        if (!entries.isDeleted(entry)) keys.push(Buffer.from(entries.key(entry)));
        return true;
      });
      return keys;
    },
    changes(key) {
      const entry = index.find(key);
      return Array.from({ length: entry === 0 ? 0 : entries.count(entry) }, (_, position) => {
        const change = { key, prevKv: undefined, revision: entries.mainAt(entry, position) };
        if (entries.isTombstoneAt(entry, position)) return { type: 'delete', ...change };
        return { type: 'put', ...change, kv: versionAt(change.revision, entries.subAt(entry, position)) };
      });
    },
    [Symbol.asyncDispose]: () => database.close(),
  };
}

function statOf(path: string) {
  return stat(path).catch((error) => {
    throw new CtlError(exitCode.error, `stat ${path}: ${systemReason(error)}`);
  });
}
