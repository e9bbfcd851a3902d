import type { EtcdClient, WatchEvent } from '@quorate/client';
import type { KeyRange } from '@quorate/client/raw';
import type { UsageRequest, UsageResponse } from '@quorate/protocol';

/** Counts where no member does it. The program provides this, because this package does not depend on the database. */
export interface UsageCounters {
  /** Opens a snapshot or a database for reading. */
  openFile(path: string): Promise<
    AsyncDisposable & {
      usage(request: UsageRequest): UsageResponse;
      value(key: Uint8Array): Uint8Array | undefined;
    }
  >;
  /** Reads the keys in `ranges` from a cluster, with their history. */
  scan(
    client: EtcdClient,
    request: UsageRequest,
    ranges: readonly KeyRange[],
    signal: AbortSignal,
  ): Promise<UsageResponse>;
  /**
   * Reads a temporary snapshot of a cluster. Resolves with the reason instead, if it gets none that it can use.
   *
   * @internal
   */
  inSnapshot?<Result extends object>(
    client: EtcdClient,
    signal: AbortSignal,
    read: (file: SnapshotFile) => Result,
  ): Promise<Result | string>;
}

/** @internal */
export interface SnapshotFile {
  usage(request: UsageRequest): UsageResponse;
  /** Those that exist, in order. */
  keys(): Uint8Array[];
  /** Oldest first. */
  changes(key: Uint8Array): WatchEvent[];
}
