import { expect, it } from 'vitest';
import { memberMemory, memoryReader } from './process-memory.ts';

const mebibyte = 1024 ** 2;

it.each([
  { available: 100, limit: undefined, shared: 200, warnings: 1 },
  { available: 1000, limit: undefined, shared: 1000, warnings: 0 },
  { available: 1000, limit: 300, shared: 300, warnings: 0 },
  { available: 300, limit: 1000, shared: 300, warnings: 0 },
])('with $available MiB and a limit of $limit, a member shares out $shared MiB', (example) => {
  const warnings: string[] = [];
  const logger = { warn: (message: string) => warnings.push(message) };
  const read = memberMemory(example.limit && example.limit * mebibyte, logger, () => example.available * mebibyte);
  expect([read(), read()]).toEqual([example.shared * mebibyte, example.shared * mebibyte]);
  expect(warnings).toHaveLength(example.warnings);
});

it('the memory is the least that any limit leaves, and a limit that cannot be read still holds', () => {
  const limits = { container: 2 ** 64, addresses: -1, data: -1 };
  const read = memoryReader({
    machineBytes: () => 8000 * mebibyte,
    containerBytes: () => limits.container,
    mappedBytesMax: () => limits,
    reservedBytes: () => ({ addresses: 1000 * mebibyte, data: 500 * mebibyte }),
  });
  const readWith = (changes: Partial<typeof limits>) => Object.assign(limits, changes) && read() / mebibyte;
  expect(readWith({})).toBe(8000);
  expect(readWith({ addresses: 4096 * mebibyte })).toBe(2712);
  expect(readWith({ data: 1024 * mebibyte })).toBe(396);
  expect(readWith({ container: 0, addresses: 0, data: 0 })).toBe(396);
  expect(readWith({ container: 300 * mebibyte })).toBe(300);
  expect(readWith({ container: 0 })).toBe(300);
  expect(readWith({ container: 2 ** 64, addresses: -1, data: -1 })).toBe(8000);
});
