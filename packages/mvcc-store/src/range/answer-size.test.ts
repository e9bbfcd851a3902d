import { DeleteRangeRequest } from '@quorate/protocol';
import { Account, Gate, HeldBytes } from '@quorate/sharing';
import { expect, it } from 'vitest';
import type { StoreState } from '../state/store-state.ts';
import { remove } from '../testdata/requests.ts';
import { requireSendableDeletion } from './answer-size.ts';
import type { RangeScan } from './range-scan.ts';
import { scanInSlices } from './scan-in-slices.ts';

const gibibyte = 2 ** 30;
const tooLarge = expect.objectContaining({ code: 'answer-too-large' });

it('a range ends as soon as it has read more than a client can receive', () => {
  let steps = 0;
  const scan = {
    isAnswer: true,
    fetch: () => undefined,
    get bytesRead() {
      return steps * gibibyte;
    },
    step: () => {
      steps++;
      return false;
    },
  };
  const held = new HeldBytes(new Gate({ sizeMax: gibibyte }), new Account());
  const slices = scanInSlices(scan as unknown as RangeScan, held, { packs: false, isCopied: false });
  expect(slices.next().done).toBe(false);
  expect(() => slices.next()).toThrow(tooLarge);
});

it('a deletion that would answer with more than a client can receive is refused', () => {
  const sizes = [gibibyte, gibibyte, gibibyte];
  const state = {
    index: {
      find: () => 1,
      visit: (_start: Uint8Array, _end: Uint8Array, visit: (entry: number) => boolean) => {
        for (const entry of sizes.keys()) visit(entry);
      },
      entries: { isDeleted: (entry: number) => entry === 2, valueBytes: (entry: number) => sizes[entry] },
    },
  } as unknown as StoreState;
  const everything = DeleteRangeRequest.create({ ...remove('a', 'b'), prevKv: true });
  expect(() => requireSendableDeletion(state, everything)).toThrow(tooLarge);
  requireSendableDeletion(state, { ...everything, prevKv: false });
  requireSendableDeletion(state, { ...everything, rangeEnd: new Uint8Array(0) });
  sizes[1] = 0;
  requireSendableDeletion(state, everything);
  const memory = (free: number) => ({ shareOfAnswer: (bytes: number) => bytes / free });
  expect(() => requireSendableDeletion(state, everything, memory(gibibyte))).toThrow('needs more memory');
  expect(requireSendableDeletion(state, everything, memory(4 * gibibyte))).toBe(250_000);
});
