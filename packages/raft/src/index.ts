// A node of a group.

export { InvariantError } from '@quorate/ports';
export type { ElectionRandom, RaftConfig, ReadOnlyOption } from './config.ts';
export { RaftError, type RaftErrorCode } from './raft-error.ts';
export { RawNode } from './raw-node.ts';
export type { BasicStatus, ProgressStatus, ReplicationState, Status } from './status.ts';

// Output of a node.

export type { ReadState, Ready, Role, SoftState } from './core/ready.ts';

// What nodes store and send. The messages have `create`, `encode` and `decode`, in etcd's format.

export {
  ConfChange,
  ConfChangeType,
  ConfChangeV2,
  ConfState,
  Entry,
  EntryType,
  HardState,
  MessageType,
  RaftMessage,
  RaftSnapshot,
} from '@quorate/protocol';

// Storage for the log.

export { MemoryStorage } from './storage/memory-storage.ts';
export type { Storage } from './storage/storage.ts';

// Configuration changes, and how many nodes make a quorum.

export { confChangeOf, isConfChange, parseChanges } from './confchange/conf-change.ts';
export { majorityOf } from './quorum/quorum.ts';

// For transports and storage threads.

export { isLocalKind } from '@quorate/protocol/conventions';
export { payloadSizeOfAll } from './message/entry-size.ts';
export {
  isLocalMessage,
  isLocalThread,
  isResponseKind,
  localAppendThread,
  localApplyThread,
  newMessage,
  none,
} from './message/message.ts';

// For logs and debugging.

export {
  describeConfState,
  describeEntry,
  describeHardState,
  describeMessage,
  describeSnapshot,
  type EntryFormatter,
} from './describe/describe-message.ts';
export { describeReady, describeRole, describeSoftState } from './describe/describe-ready.ts';
