export type { BucketName, Cursor, ReadBucket, WriteBucket } from './api/bucket.ts';
export type {
  CheckOptions,
  DatabaseOptions,
  DefragmentOptions,
  DefragmentResult,
  MemoryDatabaseOptions,
  OpeningScan,
  OpenReport,
  ScrubOptions,
  WriteAhead,
} from './api/options.ts';
export type { Leaf, ReadTransaction, WriteTransaction } from './api/transaction.ts';
export type { CopyOptions, DatabaseCopy } from './copy.ts';
export { Database } from './database.ts';
export { DatabaseError, type DatabaseErrorCode } from './database-error.ts';
export type { FetchOptions } from './walk/page-loader.ts';
