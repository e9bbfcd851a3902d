/** A lookup that has failed. The codes are those of `dns.lookup`, which other libraries look for. */
export class LookupError extends Error {
  readonly code: 'ENOTFOUND' | 'EAI_AGAIN';
  readonly hostname: string;
  /** Whether the time ran out. Otherwise a server has said that the name does not exist, or has refused the query. */
  readonly isTimeout: boolean;

  /** @param reason the code of an error of `dns.Resolver` */
  constructor(hostname: string, reason: string) {
    const isMissing = ['ENOTFOUND', 'ENODATA', 'EBADNAME'].includes(reason);
    const isTimeout = reason === 'ETIMEOUT';
    const failure = isTimeout ? `DNS has not responded for ${hostname}` : `DNS has failed for ${hostname} (${reason})`;
    super(isMissing ? `lookup ${hostname}: no such host` : failure);
    this.code = isMissing ? 'ENOTFOUND' : 'EAI_AGAIN';
    this.hostname = hostname;
    this.isTimeout = isTimeout;
  }
}

/** Whether a lookup has failed without telling if the name exists. */
export function isUnanswered(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && error.code === 'EAI_AGAIN';
}
