// The store's index and maps, for tools that read a database and for the simulator's checks.

export { keyOf } from './history/record-reader.ts';
export { ShardedMap } from './restore/sharded-map.ts';
export { PackedVersions } from './result/packed-versions.ts';
export { stateOf } from './state/store-state.ts';
export { IndexBuilder } from './tree-index/index-builder.ts';
export { KeyEntries } from './tree-index/key-entries.ts';
export { keyBytes, keyText } from './tree-index/key-text.ts';
export type { TreeIndex } from './tree-index/tree-index.ts';
export { type CountedUsage, countUsage, type UsageQuery } from './usage/count-usage.ts';
export { recordOverheadBytes } from './usage/stored-bytes.ts';
export { WatcherSet } from './watch/watcher.ts';
