export type PeerErrorCode =
  /** The peer answered with an error status. */
  | 'status'
  /** The connection could not be established, or it broke. */
  | 'unreachable'
  | 'timeout'
  /** The answer was too long or malformed. */
  | 'bad-answer'
  /** The peer belongs to another cluster, or its version is not compatible. */
  | 'incompatible'
  /** The peer says that this member was removed from the cluster. */
  | 'removed';

/** A request to another member failed. `status` is the HTTP status, if there was an answer. */
export class PeerError extends Error {
  override readonly name = 'PeerError';
  readonly code: PeerErrorCode;
  readonly status: number | undefined;

  constructor(code: PeerErrorCode, message: string, options?: ErrorOptions & { status?: number }) {
    super(message, options);
    this.code = code;
    this.status = options?.status;
  }
}

/**
 * Throws a PeerError unless the status of an answer says that the peer accepted the request. `text` is the answer's
 * body.
 */
export function requireDelivered(peer: string, status: number, text: string): void {
  if (status === 204 || status === 200) return;
  const said = `peer ${peer} responded with ${status}: ${text}`;
  // The status alone is no evidence. A proxy may give it, and etcd gives 403 to a message for another member too.
  if ((status === 403 || status === 410) && text.includes('removed member')) {
    throw new PeerError('removed', said, { status });
  }
  throw new PeerError(status === 412 ? 'incompatible' : 'status', said, { status });
}
