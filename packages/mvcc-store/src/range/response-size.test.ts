import { DeleteRangeRequest } from '@quorate/protocol';
import { Account, allAtOnce, Gate, HeldBytes } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import type { WorkSlice } from '../state/work-slice.ts';
import { remove } from '../testdata/requests.ts';
import type { RangeScan } from './range-scan.ts';
import { type ResponseRoom, requireSendableDeletion } from './response-size.ts';
import { scanInSlices } from './scan-in-slices.ts';

const gibibyte = 2 ** 30;
const tooLarge = expect.objectContaining({ code: 'answer-too-large' });

it('a range ends as soon as it has read more than a client can receive', () => {
  let steps = 0;
  const scan = {
    isResponse: true,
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
  const sizes = [gibibyte, gibibyte];
  const slice: Pick<WorkSlice, 'measure'> = {
    *measure(_, add) {
      for (const size of sizes) {
        add(size);
        yield;
      }
    },
  };
  const check = (request: DeleteRangeRequest, memory?: ResponseRoom) =>
    allAtOnce(requireSendableDeletion(request, slice, memory));
  const everything = DeleteRangeRequest.create({ ...remove('a', 'b'), prevKv: true });
  expect(() => check(everything)).toThrow(tooLarge);
  check({ ...everything, prevKv: false });
  check({ ...everything, rangeEnd: new Uint8Array(0) });
  sizes[1] = 0;
  check(everything);
  const memory = (free: number) => ({ shareOfResponse: (bytes: number) => bytes / free });
  expect(() => check(everything, memory(gibibyte))).toThrow('needs more memory');
  expect(check(everything, memory(4 * gibibyte))).toBe(250_000);
});
