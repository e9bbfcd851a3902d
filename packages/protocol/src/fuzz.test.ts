import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AnyMessageCodec } from './codec.ts';
import { DecodeError } from './decode-error.ts';
import { arbitraryMessage } from './testing/arbitrary-message.ts';
import { everyCodec } from './testing/every-codec.ts';

/**
 * The result of decoding: a message, or the error's code and position. Any error other than a DecodeError fails the
 * test.
 */
function outcome(codec: AnyMessageCodec, bytes: Uint8Array, surroundings: number): unknown {
  const framed = new Uint8Array(bytes.length + 32).fill(surroundings);
  framed.set(bytes, 16);
  try {
    return codec.decode(framed, 16, 16 + bytes.length);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    expect(error.offset).toBeGreaterThanOrEqual(16);
    expect(error.offset).toBeLessThanOrEqual(16 + bytes.length);
    return { code: error.code, offset: error.offset, typeName: error.typeName, field: error.field };
  }
}

/**
 * Decodes the message surrounded by zeros, by ends of varints and by beginnings of varints. The decoder must not read
 * any of them.
 */
function decodesAlike(codec: AnyMessageCodec, bytes: Uint8Array): void {
  const alone = outcome(codec, bytes, 0x00);
  expect(outcome(codec, bytes, 0x01)).toEqual(alone);
  expect(outcome(codec, bytes, 0xff)).toEqual(alone);
}

/** Bytes to change, remove and insert. */
const mutation = fc.array(
  fc.record({ at: fc.nat({ max: 999 }), remove: fc.nat({ max: 3 }), insert: fc.uint8Array({ maxLength: 3 }) }),
  { minLength: 1, maxLength: 4 },
);

describe.each([...everyCodec])('%s', (_, codec) => {
  it('is decoded from any bytes, or rejected with a DecodeError', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => decodesAlike(codec, bytes)),
      { numRuns: 60 },
    );
  });

  it('is decoded from damaged bytes, or rejected with a DecodeError', async () => {
    await fc.assert(
      fc.property(arbitraryMessage(codec), mutation, (message, changes) => {
        const damaged = [...codec.encode(message)];
        for (const { at, remove, insert } of changes) damaged.splice(at % (damaged.length + 1), remove, ...insert);
        decodesAlike(codec, Uint8Array.from(damaged));
      }),
      { numRuns: 60 },
    );
  });

  it('cut off anywhere is a shorter message or a DecodeError', async () => {
    await fc.assert(
      fc.property(arbitraryMessage(codec, 2), fc.nat(), (message, at) => {
        const bytes = codec.encode(message);
        decodesAlike(codec, bytes.subarray(0, at % (bytes.length + 1)));
      }),
      { numRuns: 30 },
    );
  });
});
