// The files of a log: listing, locking and reading them without opening it.

export { lockLog, lockName } from './open-log.ts';
export { committedEntries, metadataOf, segmentsWith } from './replay/committed-entries.ts';
export { listSegments } from './segment/segment-list.ts';
export { decodeSyncedEnd, syncedEndName } from './segment/synced-end.ts';
