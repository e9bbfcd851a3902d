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
  switch (status) {
    case 403:
      // etcd also answers 403 to messages for another member, which happens while the peer's address belongs to a
      // different one.
      throw new PeerError(text.includes('mismatch') ? 'status' : 'removed', said, { status });
    case 410:
      throw new PeerError('removed', said, { status });
    case 412:
      throw new PeerError('incompatible', said, { status });
    default:
      throw new PeerError('status', said, { status });
  }
}
