import { createHash } from 'node:crypto';
import type { Clock, Random } from '@quorate/ports';

const twoTo32 = 2 ** 32;
const twoTo48 = 2 ** 48;

/**
 * Random bytes for ids that must differ from those of other members and of earlier starts. A program may pass the same
 * seeded `random` to all of them, so the bytes also depend on the member, the time, and the end of its log.
 */
export function randomOfStart(
  { random, clock }: { readonly random: Random; readonly clock: Clock },
  memberId: bigint,
  lastIndex: number,
): Pick<Random, 'bytes'> {
  const start = [memberId, lastIndex, clock.wallMs(), clock.monotonicMs()].join();
  return {
    bytes: (length) =>
      createHash('shake256', { outputLength: length }).update(random.bytes(length)).update(start).digest(),
  };
}

/**
 * Generates ids that are unique among a cluster's requests: the low 16 bits of the member's id, as in etcd, followed by
 * a counter that starts at a random value. etcd starts its counter from the member's start time. But machines without a
 * battery-backed clock all boot with the same time, and members can share those 16 bits. Two equal requests with the
 * same id would both get the response to the first, so two clients could believe that they hold the same lock.
 *
 * Inside the member, a request is identified by its number (1, 2, 3 …), and ids are handled as two 32-bit halves: a
 * bigint for each request would cost more than the rest of its bookkeeping.
 */
export class RequestIds {
  readonly #member: number;
  /** Counter value before number 1, in the 48 bits below the member's. */
  readonly #base: number;
  #last = 0;

  constructor(memberId: bigint, random: Pick<Random, 'bytes'>) {
    this.#member = Number(BigInt.asUintN(16, memberId));
    this.#base = random.bytes(6).reduce((value, byte) => value * 256 + byte, 0);
  }

  /** The number of a new request. */
  next(): number {
    return ++this.#last;
  }

  /** The full id of a new request. */
  nextId(): bigint {
    return this.idOf(this.next());
  }

  /** The full 64-bit id of a request, unique in the cluster for all practical purposes. */
  idOf(number: number): bigint {
    return (BigInt(this.#member) << 48n) | BigInt(this.#below(number));
  }

  lowOf(number: number): number {
    return this.#below(number) | 0;
  }

  highOf(number: number): number {
    return (this.#member << 16) | Math.floor(this.#below(number) / twoTo32);
  }

  /** Returns the number of the request with this id, or 0 if this member has not issued the id since it started. */
  numberOf(low: number, high: number): number {
    if (high >>> 16 !== this.#member) return 0;
    const below = (high & 0xffff) * twoTo32 + (low >>> 0);
    const number = (below - this.#base + twoTo48) % twoTo48;
    return number <= this.#last ? number : 0;
  }

  #below(number: number): number {
    return (this.#base + number) % twoTo48;
  }
}
