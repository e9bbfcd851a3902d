export type PeerErrorCode =
  /** The peer answered with an error status. */
  | 'status'
  /** The connection could not be established, or it broke. */
  | 'unreachable'
  | 'timeout'
  /** The response was too long or malformed. */
  | 'bad-answer'
  /** The peer belongs to another cluster, or its version is not compatible. */
  | 'incompatible'
  /** The peer says that this member was removed from the cluster. */
  | 'removed';

/** A request to another member failed. `status` is the HTTP status, if there was a response. */
export class PeerError extends Error {
  override readonly name = 'PeerError';
  readonly code: PeerErrorCode;
  readonly status: number | undefined;
  /** The status of a response that may have come from a proxy. It says nothing about the member. */
  readonly proxyStatus: number | undefined;

  constructor(
    code: PeerErrorCode,
    message: string,
    options?: ErrorOptions & { status?: number; proxyStatus?: number },
  ) {
    super(message, options);
    this.code = code;
    this.status = options?.status;
    this.proxyStatus = options?.proxyStatus;
  }
}
