/** Alerts of the other side, in Go's words, by the end of OpenSSL's code. */
const alerts: Readonly<Record<string, string>> = {
  BAD_CERTIFICATE: 'bad certificate',
  UNSUPPORTED_CERTIFICATE: 'unsupported certificate',
  CERTIFICATE_REVOKED: 'revoked certificate',
  CERTIFICATE_EXPIRED: 'expired certificate',
  CERTIFICATE_UNKNOWN: 'unknown certificate',
  UNKNOWN_CA: 'unknown certificate authority',
  CERTIFICATE_REQUIRED: 'certificate required',
  HANDSHAKE_FAILURE: 'handshake failure',
  PROTOCOL_VERSION: 'protocol version not supported',
};

/** Says why a TLS connection failed, without OpenSSL's file names and numbers. Undefined for other errors. */
export function tlsErrorText(error: Error): string | undefined {
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  const [, name = ''] = /_ALERT_([A-Z_]+)$/.exec(code) ?? [];
  if (name !== '') return `remote error: tls: ${alerts[name] ?? name.toLowerCase().replaceAll('_', ' ')}`;
  if (code === 'ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE') return "tls: client didn't provide a certificate";
  const [, reason] = /^[0-9A-F]+:error:[0-9A-F]+:[^:]*:[^:]*:([^:]+):/.exec(error.message) ?? [];
  return reason === undefined ? undefined : `tls: ${reason}`;
}
