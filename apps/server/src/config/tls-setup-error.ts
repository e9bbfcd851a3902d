/**
 * Why TLS cannot be set up. `cipher`: a suite is unknown. `files`: a certificate, key, CA or revocation list is
 * missing, unreadable or does not match; the message names the file.
 */
export type TlsSetupErrorCode = 'cipher' | 'files';

/** The TLS settings are invalid. */
export class TlsSetupError extends Error {
  override readonly name = 'TlsSetupError';
  readonly code: TlsSetupErrorCode;

  constructor(code: TlsSetupErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
