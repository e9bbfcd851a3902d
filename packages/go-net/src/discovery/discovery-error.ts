/** Why discovery failed. */
export type DiscoveryErrorCode =
  /** The name has no SRV records. */
  | 'not-found'
  /** No DNS server answered, or the server refused the query. */
  | 'lookup-failed'
  /** The answer does not contain valid addresses. */
  | 'bad-answer';

/** A lookup found no cluster. The message is etcd's, with the reason. */
export class DiscoveryError extends Error {
  override readonly name = 'DiscoveryError';
  readonly code: DiscoveryErrorCode;

  constructor(code: DiscoveryErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
