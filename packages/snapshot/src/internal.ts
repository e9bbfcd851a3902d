export { decodeLogIdentity, encodeLogIdentity, isFingerprint, type LogIdentity } from './cluster/log-identity.ts';
export { emptyFingerprint, revisionOfFingerprint } from './restore/data-fingerprint.ts';
export { consumeRestoreMarker } from './restore/restore-marker.ts';
