/** The flags that decide who may connect. If one is misspelt or misplaced, the port would be open to everybody. */
export const accessFlags: ReadonlySet<string> = new Set([
  ...['client-cert-auth', 'trusted-ca-file', 'client-cert-allowed-cn', 'client-cert-allowed-hostname'],
  ...['peer-client-cert-auth', 'peer-trusted-ca-file', 'peer-cert-allowed-cn', 'peer-cert-allowed-hostname'],
]);

/** Without these, a member would serve as usual, and nobody would notice what is missing. */
export const protectingFlags: ReadonlySet<string> = new Set([
  ...accessFlags,
  ...['client-crl-file', 'peer-crl-file', 'cert-file', 'peer-cert-file', 'auto-tls', 'peer-auto-tls'],
  ...['backup-to', 'backup-key-file', 'audit-log'],
]);
