import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ByteQueue } from './byte-queue.ts';

it('returns the same bytes, however they are split', async () => {
  const steps = fc.array(
    fc.oneof(
      fc.record({ push: fc.uint8Array({ maxLength: 50 }) }),
      fc.record({ peek: fc.nat(80) }),
      fc.record({ take: fc.nat(80) }),
      fc.record({ settle: fc.constant(true) }),
    ),
    { maxLength: 60 },
  );
  await fc.assert(
    fc.property(steps, (sequence) => {
      const queue = new ByteQueue();
      const expected: number[] = [];
      const kept: { piece: Uint8Array; bytes: number[] }[] = [];
      for (const step of sequence) {
        if ('push' in step) {
          queue.push(step.push);
          expected.push(...step.push);
        } else if ('settle' in step) queue.settle();
        else {
          const length = 'take' in step ? step.take : step.peek;
          const piece = 'take' in step ? queue.take(length) : queue.peek(length);
          if (length > expected.length) expect(piece).toBeUndefined();
          else {
            const bytes = 'take' in step ? expected.splice(0, length) : expected.slice(0, length);
            kept.push({ piece: piece as Uint8Array, bytes });
          }
        }
        expect(queue.length).toBe(expected.length);
      }
      // Pieces that were already handed out must not change.
      for (const { piece, bytes } of kept) expect([...piece]).toEqual(bytes);
    }),
  );
});

it('returns the content of a single chunk without copying', () => {
  const chunk = Uint8Array.of(1, 2, 3, 4);
  const queue = new ByteQueue();
  queue.push(chunk);
  expect(queue.take(1)?.buffer).toBe(chunk.buffer);
  expect(queue.take(3)?.buffer).toBe(chunk.buffer);
});

it('copies each byte a few times at most, however small the chunks are', () => {
  const set = Uint8Array.prototype.set;
  let copied = 0;
  Uint8Array.prototype.set = function (source, offset) {
    copied += source.length;
    set.call(this, source, offset);
  };
  try {
    const readers: ((queue: ByteQueue) => void)[] = [
      () => {},
      (queue) => queue.take(100_000),
      (queue) => queue.take(queue.length + 1),
      (queue) => queue.peek(queue.length),
    ];
    for (const read of readers) {
      copied = 0;
      const queue = new ByteQueue();
      for (let count = 0; count < 100_000; count++) {
        queue.push(Uint8Array.of(count));
        if (count < 99_999) read(queue);
      }
      expect(queue.take(100_000)).toHaveLength(100_000);
      expect(copied).toBeLessThan(300_000);
    }
  } finally {
    Uint8Array.prototype.set = set;
  }
});

it('copies a piece of announced length once, unless it is far longer than what has arrived', () => {
  const buffersFor = (length: number, chunkBytes: number) => {
    const queue = new ByteQueue();
    const buffers = new Set<ArrayBufferLike>();
    queue.expect(length);
    for (let sent = 0; sent < length; sent += chunkBytes) {
      queue.push(new Uint8Array(chunkBytes));
      const first = queue.length > chunkBytes ? queue.peek(chunkBytes + 1) : undefined;
      if (first !== undefined) buffers.add(first.buffer);
    }
    expect(queue.take(length)).toHaveLength(length);
    return [...buffers].map(({ byteLength }) => byteLength);
  };
  expect(buffersFor(100_000, 20_000)).toHaveLength(1);
  expect(buffersFor(100_000, 1_000)[0]).toBeLessThanOrEqual(16_000);
});
