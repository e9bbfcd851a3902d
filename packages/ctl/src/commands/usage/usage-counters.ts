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
   * Reads a key's history without making a large etcd's writes wait. Resolves with undefined if a watch has to do.
   *
   * @internal
   */
  changes?(client: EtcdClient, key: Uint8Array, signal: AbortSignal): Promise<readonly WatchEvent[] | undefined>;
}
