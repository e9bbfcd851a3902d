// The bodies of two routes that etcd does not have. All are lists of signed 64-bit integers, big-endian. A request has
// lease ids, and its response has for each, in the same order:
// - `POST /leases/batch`: the TTL in seconds, or one of the codes below;
// - `POST /leases/times`: the granted and the remaining seconds, or -1 twice if the lease does not exist.

import { PeerError } from '../peer-error.ts';

/** A lease's TTL in seconds if it was renewed. After `undecided`, ask again. */
export type RenewalOutcome = number | 'not-found' | 'undecided';

/** A lease's granted and remaining seconds. */
export type TimesOutcome = { readonly grantedTtl: number; readonly remainingTtl: number } | 'not-found';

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

export function encodeTimes(outcomes: readonly TimesOutcome[]): Uint8Array {
  const seconds = outcomes.flatMap((times) =>
    times === 'not-found' ? [-1, -1] : [times.grantedTtl, times.remainingTtl],
  );
  return encodeIntegers(seconds.map(BigInt));
}

/** Throws a PeerError `bad-answer` unless there are `count` outcomes. */
export function decodeTimes(bytes: Uint8Array, count: number): TimesOutcome[] {
  const seconds = decodeIntegers(bytes);
  if (seconds.length !== 2 * count) throw new PeerError('bad-answer', `${seconds.length} times for ${count} leases`);
  return Array.from({ length: count }, (_, at) => {
    const grantedTtl = Number(seconds[2 * at]);
    return grantedTtl === -1 ? 'not-found' : { grantedTtl, remainingTtl: Number(seconds[2 * at + 1]) };
  });
}
