/** A lookup that has failed. The codes are those of `dns.lookup`, which other libraries look for. */
export class LookupError extends Error {
  readonly code: 'ENOTFOUND' | 'EAI_AGAIN';
  readonly hostname: string;

  /** @param failure why DNS could not tell; undefined if it has said that the name does not exist */
  constructor(hostname: string, failure?: string) {
    const what = failure === 'i/o timeout' ? `not responded for ${hostname}` : `failed for ${hostname} (${failure})`;
    super(failure === undefined ? `lookup ${hostname}: no such host` : `DNS has ${what}`);
    this.code = failure === undefined ? 'ENOTFOUND' : 'EAI_AGAIN';
    this.hostname = hostname;
  }
}

/** Whether a lookup has failed without telling if the name exists. */
export function isUnanswered(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && error.code === 'EAI_AGAIN';
}
