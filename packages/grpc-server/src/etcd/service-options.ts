import type { Http2Clock } from '@quorate/http2';
import type { Random } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';

/** Limits of etcd's services, named after the flags that set them. */
export interface EtcdServiceOptions {
  /** `--max-txn-ops`: operations allowed in one level of a transaction. */
  readonly maxTxnOps: number;
  /** `--max-request-bytes`: largest request accepted, in bytes. */
  readonly maxRequestBytes: number;
  /**
   * How often a watcher that asked for progress notifications gets one, in milliseconds, plus up to a tenth at random.
   * Infinity leaves notifications to the watch backend.
   */
  readonly watchProgressIntervalMs: number;
  /** How clients share time. Default: that of the `GrpcServer`, if it gets all of `etcdServices`. */
  readonly sharing?: Sharing;
  /** Times progress notifications. Default: the system's. */
  readonly clock?: Http2Clock;
  /** Spreads progress notifications. Default: `Math.random`. */
  readonly random?: Random;
  /**
   * For fault tests: called before events are sent to a watcher. The events wait for the promise, and a rejection ends
   * the stream.
   */
  readonly beforeWatchEvents?: () => Promise<void> | undefined;
  /** For fault tests: the same for each piece of a streamed range. */
  readonly beforeRangePiece?: () => Promise<void> | undefined;
}

export const defaultServiceOptions: EtcdServiceOptions = {
  maxTxnOps: 128,
  maxRequestBytes: 1_572_864,
  watchProgressIntervalMs: 600_000,
};

/** etcd's allowance for what gRPC adds to a request of the largest size, in bytes. */
// biome-ignore lint/style/useNamingConvention: programs import it by this name
export const GRPC_OVERHEAD_BYTES = 524_288;
