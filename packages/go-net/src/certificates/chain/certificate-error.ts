/**
 * Why a certificate is refused. `authority`: nobody who is trusted vouches for it. `expired`: it has expired or is not
 * valid yet. `usage`: it is not for this use. `name`: it is not for this host. `invalid`: anything else.
 */
export type CertificateErrorCode = 'authority' | 'expired' | 'usage' | 'name' | 'invalid';

/** A certificate is refused. The messages are Go's, because that is what people search for. */
export class CertificateError extends Error {
  override readonly name = 'CertificateError';
  readonly code: CertificateErrorCode;

  constructor(code: CertificateErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
