export { lockLog } from './open-log.ts';
export { committedEntries, segmentsWith } from './replay/committed-entries.ts';
export { listSegments } from './segment/segment-list.ts';
export { decodeSyncedEnd, syncedEndName } from './segment/synced-end.ts';
