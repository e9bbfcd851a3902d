import { assert } from '@quorate/ports';
import { WalMetadata } from '@quorate/protocol';

/** Whose log it is. Every segment begins with this. */
export interface LogIdentity extends WalMetadata {
  /** The fingerprint of the data that the cluster was restored from, if that is known. */
  readonly fingerprint?: string | undefined;
}

/** Field 1000, of type bytes. etcd skips the field, and copies it into each new segment. */
const fingerprintTag = [0xc2, 0x3e];

/** Whether a text can be stored as a fingerprint: printable, and short enough for a length of one byte. */
export function isFingerprint(text: string): boolean {
  return /^[!-~]{1,127}$/.test(text);
}

/** Encodes etcd's metadata of a log, followed by the fingerprint. */
export function encodeLogIdentity({ nodeId, clusterId, fingerprint }: LogIdentity): Uint8Array {
  const ids = WalMetadata.encode({ nodeId, clusterId });
  if (fingerprint === undefined) return ids;
  assert(isFingerprint(fingerprint), 'a fingerprint is a short text');
  return Uint8Array.of(...ids, ...fingerprintTag, fingerprint.length, ...Buffer.from(fingerprint));
}

export function decodeLogIdentity(metadata: Uint8Array): LogIdentity {
  const ids = WalMetadata.decode(metadata);
  const rest = Buffer.from(metadata.subarray(WalMetadata.size(ids)));
  if (!fingerprintTag.every((byte, at) => rest[at] === byte)) return ids;
  const start = fingerprintTag.length + 1;
  return { ...ids, fingerprint: rest.toString('latin1', start, start + (rest[start - 1] ?? 0)) };
}
