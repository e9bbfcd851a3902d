export { usableAuthoritiesIn } from './authorities/authorities-in.ts';
export { checkKeyPair } from './connection/check-key-pair.ts';
export { tls13Suites, withChosenOptions } from './connection/chosen-options.ts';
export { type Expiry, expiriesIn, expiryOf } from './expiry.ts';
export { bytesOf, type PemBlock, pemBlocks, pemFileProblem, tidyPem } from './pem.ts';
export { normalizeSerial, type RevokedSerials, readRevocationLists } from './revocation-list.ts';
