import { setTimeout as wait } from 'node:timers/promises';
import type { CallOptions, EtcdClient } from '@quorate/client';
import { paced, type ReadRange } from '@quorate/protocol/conventions';

/** Reads sections of the keys from a live member, and lets it rest in between. */
export function pacedReader({ kv }: EtcdClient, options: CallOptions): ReadRange {
  return paced(
    ({ key, rangeEnd, revision, limit }) => kv.range({ key, rangeEnd }, { ...options, revision, limit }),
    () => performance.now(),
    wait,
  );
}
