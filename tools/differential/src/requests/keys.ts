import { prefixEnd } from '@quorate/protocol';
import type { Chooser } from './chooser.ts';

/**
 * Few enough for requests to hit the same keys. Some share a prefix, and some begin with the lowest or highest byte.
 */
const names = ['\0', 'a', 'a\0', 'aa', 'ab', 'b', 'b1', 'b2', 'b22', 'c', 'd', 'd/1', 'd/2', 'd/3', 'e', 'f', 'g', 'z'];
const keys: readonly Uint8Array[] = [
  ...names.map((name) => Buffer.from(name)),
  Buffer.from([0xff]),
  Buffer.from([0xff, 0xff]),
];
const nothing = new Uint8Array();
/** As the end of a range, this means no upper bound. */
const openEnd = Buffer.from([0]);

/** A key and the end of its range, as used by Range, DeleteRange, Compare and Watch. */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** Picks a key. Occasionally it is empty, which is an error. */
export function drawKey(chooser: Chooser): Uint8Array {
  if (chooser.percent(0.7)) return nothing;
  return keys[chooser.below(keys.length)] ?? nothing;
}

/**
 * Picks a single key, a range, a prefix, everything from a key onwards, or everything. Some ranges end before they
 * start.
 */
export function drawKeyRange(chooser: Chooser): KeyRange {
  const key = drawKey(chooser);
  const shape = chooser.weighted([
    [40, 'key'],
    [25, 'range'],
    [15, 'prefix'],
    [10, 'from'],
    [10, 'all'],
  ]);
  if (shape === 'key') return { key, rangeEnd: nothing };
  if (shape === 'range') return { key, rangeEnd: drawKey(chooser) };
  if (shape === 'prefix') return { key, rangeEnd: prefixEnd(key) };
  if (shape === 'from') return { key, rangeEnd: openEnd };
  return { key: openEnd, rangeEnd: openEnd };
}

/** The largest request allowed, in bytes. Both servers are started with this limit, which makes it cheap to exceed. */
export const requestBytesMax = 1_572_864;

/**
 * Picks a value: usually a few bytes from a small set, sometimes nothing, a few KB, rarely any size up to the largest
 * allowed, or too much.
 */
export function drawValue(chooser: Chooser): Uint8Array {
  const length = chooser.weighted([
    [32, 0],
    [320, 1 + chooser.below(3)],
    [120, chooser.below(300)],
    [16, 4_000],
    [4, chooser.below(requestBytesMax >>> chooser.below(8))],
    [1, requestBytesMax - 8_000],
    [1, requestBytesMax + 1_000],
  ]);
  return Buffer.alloc(length, 'uvw'.slice(chooser.below(3)));
}

/** The number of different lease ids. */
export const leases = 8;

/** Picks one of a few lease ids. Most have never been granted or are already revoked. */
export function drawLease(chooser: Chooser): bigint {
  return BigInt(1 + chooser.below(leases));
}
