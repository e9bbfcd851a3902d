import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fileStart, linesOf } from './export-lines.ts';
import { readEntries } from './read-entries.ts';

const special = [...'"\',;|= \t\r\n\0#{-\ufeff\u2028é\u{1f600}', 'key', 'value'];
const text = fc.string({ unit: fc.constantFrom(...special), maxLength: 6 });
const bytes = fc.oneof(
  text.map((each) => new TextEncoder().encode(each)),
  fc.uint8Array({ maxLength: 4 }),
);
const lease = fc.constantFrom(0n, 0n, 0n, 7n, -(2n ** 63n));
const entries = fc.uniqueArray(fc.record({ key: bytes.filter(({ length }) => length > 0), value: bytes, lease }), {
  minLength: 1,
  selector: ({ key }) => key.join(),
});

it.each(['json', 'csv'] as const)('what is exported as %s is imported as it was', (format) => {
  fc.assert(
    fc.property(entries, (all) => {
      const parts = [all.slice(0, 2), all.slice(2)].map((part) => linesOf(part, format));
      expect(readEntries(Buffer.from(fileStart(format) + parts.join('')))).toEqual(
        all.map(({ key, value, lease }) => ({
          key,
          value,
          ...(format === 'json' && lease !== 0n && { hadLease: true }),
        })),
      );
    }),
    { numRuns: process.env.QUORATE_CASES === 'many' ? 5000 : 100 },
  );
});

it('reads a CSV file with a fourth column for leases', () => {
  const entries = readEntries(Buffer.from('key,value,encoding,lease\r\na,1,text,7\r\nb,2,,\r\n'));
  expect(entries.map(({ hadLease }) => hadLease)).toEqual([true, undefined]);
});
