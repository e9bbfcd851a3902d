// The bodies of `POST /leases/batch`, which etcd does not have. Both are lists of signed 64-bit integers, big-endian.
// The request has lease ids. The response has, in the same order, the TTL in seconds or one of the codes below.

import { PeerError } from '../peer-error.ts';

/** A lease's TTL in seconds if it was renewed. After `undecided`, ask again. */
export type RenewalOutcome = number | 'not-found' | 'undecided';

const codes = { 'not-found': 0n, undecided: -1n };
const integerBytes = 8;

export function encodeIntegers(integers: readonly bigint[]): Uint8Array {
  const bytes = Buffer.alloc(integers.length * integerBytes);
  for (const [at, integer] of integers.entries()) bytes.writeBigInt64BE(BigInt.asIntN(64, integer), at * integerBytes);
  return bytes;
}

/** Throws a PeerError `bad-answer` if the last integer is incomplete. */
export function decodeIntegers(bytes: Uint8Array): bigint[] {
  if (bytes.length % integerBytes !== 0) throw new PeerError('bad-answer', `${bytes.length} bytes are not integers`);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Array.from({ length: bytes.length / integerBytes }, (_, at) => view.getBigInt64(at * integerBytes));
}

export function encodeOutcomes(outcomes: readonly RenewalOutcome[]): Uint8Array {
  return encodeIntegers(outcomes.map((outcome) => (typeof outcome === 'number' ? BigInt(outcome) : codes[outcome])));
}

/** Throws a PeerError `bad-answer` unless there are `count` outcomes. */
export function decodeOutcomes(bytes: Uint8Array, count: number): RenewalOutcome[] {
  const integers = decodeIntegers(bytes);
  if (integers.length !== count) throw new PeerError('bad-answer', `${integers.length} outcomes for ${count} leases`);
  return integers.map((code) => (code > 0n ? Number(code) : code === codes['not-found'] ? 'not-found' : 'undecided'));
}
