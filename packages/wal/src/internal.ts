export { committedEntries, segmentsWith } from './replay/committed-entries.ts';
