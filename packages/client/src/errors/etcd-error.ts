import type { EtcdErrorCode } from '@quorate/client-core';
import type { ResponseHeader } from '@quorate/protocol';

const brand = Symbol.for('@quorate/client/EtcdError');

/** The properties of an {@link EtcdError}. */
export interface EtcdErrorInit {
  readonly message: string;
  /** gRPC status number; 2 (Unknown) if the error did not come from a server. */
  readonly grpcCode: number;
  readonly mayHaveExecuted: boolean;
  /** The endpoint that answered or was contacted, if any. */
  readonly endpoint?: string | undefined;
  /** The RPC, e.g. `/etcdserverpb.KV/Put`. */
  readonly method?: string | undefined;
  /** Header of the response that reported the error, if there was one: servers cancel watches with a response. */
  readonly header?: ResponseHeader | undefined;
  readonly cause?: unknown;
}

/**
 * The error class of this package. Switch on `code`; the message is for people.
 *
 * @example
 * ```ts
 * import { EtcdClient, EtcdError } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * try {
 *   await client.kv.get('k', { revision: 1_000_000_000 });
 * } catch (error) {
 *   if (!(error instanceof EtcdError) || error.code !== 'future-revision') throw error;
 *   console.log(error.grpcCode, error.mayHaveExecuted);
 * }
 * ```
 */
export class EtcdError extends Error {
  /** Stable name of the error. */
  readonly code: EtcdErrorCode;
  /** gRPC status number, e.g. 14 for Unavailable. */
  readonly grpcCode: number;
  /**
   * Whether the request may have been executed even though it failed. `false` guarantees that it was not, or that it
   * was read-only.
   */
  readonly mayHaveExecuted: boolean;
  readonly endpoint: string | undefined;
  readonly method: string | undefined;
  /** Header of the response that reported the error, if there was one. */
  readonly header: ResponseHeader | undefined;

  constructor(code: EtcdErrorCode, init: EtcdErrorInit) {
    super(init.message, init.cause === undefined ? undefined : { cause: init.cause });
    this.name = new.target.name;
    this.code = code;
    this.grpcCode = init.grpcCode;
    this.mayHaveExecuted = init.mayHaveExecuted;
    this.endpoint = init.endpoint;
    this.method = init.method;
    this.header = init.header;
    Object.defineProperty(this, brand, { value: true });
  }

  /** A copy of this error that says an earlier attempt may have been executed. */
  possiblyExecuted(): EtcdError {
    const { message, grpcCode, endpoint, method } = this;
    return new EtcdError(this.code, { message, grpcCode, endpoint, method, mayHaveExecuted: true, cause: this });
  }
}

/** Whether a value is an {@link EtcdError}. Also recognises errors from another copy of this package. */
export function isEtcdError(value: unknown): value is EtcdError {
  return typeof value === 'object' && value !== null && brand in value;
}

/** The requested revision has been compacted. */
export class CompactedError extends EtcdError {
  /** The oldest revision that can still be read or watched; 0 if the server did not say. */
  readonly compactRevision: number;

  constructor(compactRevision: number, init: EtcdErrorInit) {
    super('compacted', init);
    this.compactRevision = compactRevision;
  }
}

/** The lease, or the session based on it, has ended: it expired, was revoked, or could not be kept alive in time. */
export class LeaseLostError extends EtcdError {
  readonly leaseId: bigint;

  /** @param mayHaveExecuted whether work has run that relied on the lease */
  constructor(leaseId: bigint, message: string, cause?: unknown, mayHaveExecuted = false) {
    super('lease-lost', { message, grpcCode: 5, mayHaveExecuted, cause });
    this.leaseId = leaseId;
  }
}
