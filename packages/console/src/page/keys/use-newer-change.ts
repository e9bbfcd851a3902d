import { useState } from 'preact/hooks';
import type { Bytes } from '../gateway/bytes.ts';
import { type ReadKey, range } from '../gateway/key-value.ts';
import { useInterval } from '../shell/use-interval.ts';

/** How often to look, in milliseconds. Each time is a read of one key from one member, without its value. */
const intervalMs = 2_000;

/**
 * The revision at which somebody has changed or deleted a key after it was read. Of a deletion, only a later
 * revision is known. `undefined` as long as the key is as it was, or if `read` is undefined.
 */
export function useNewerChange(name: Bytes, read: ReadKey | undefined): number | undefined {
  // A response may be about a reading that has been replaced meanwhile.
  const [change, setChange] = useState<{ readonly read: ReadKey; readonly revision: number }>();
  useInterval(async (signal) => {
    if (read === undefined) return;
    const response = await range(name, { keysOnly: true, serializable: true }, { signal }).catch(() => undefined);
    // The member may be behind the one that was read from.
    if (response === undefined || response.revision <= read.revision || signal.aborted) return;
    const now = response.keyValues[0]?.modRevision;
    if (now !== read.keyValue?.modRevision) setChange({ read, revision: now ?? response.revision });
  }, intervalMs);
  return change?.read === read ? change?.revision : undefined;
}
