import * as fc from 'fast-check';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { fileStart, linesOf } from './export-lines.ts';
import { readEntries } from './read-entries.ts';

type Pair = { key: Uint8Array<ArrayBuffer>; value: Uint8Array<ArrayBuffer>; lease: 0n };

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

it.each(['json', 'csv'] as const)('what is exported as %s is imported as it was', async (format) => {
  await fc.assert(
    fc.property(entries, (all) => {
      const parts = [all.slice(0, 2), all.slice(2)].map((part) => linesOf(part, format));
      expect(readEntries(Buffer.from(fileStart(format) + parts.join('')))).toEqual(all);
    }),
    { numRuns: process.env.QUORATE_CASES === 'many' ? 5000 : 100 },
  );
});

it.each([';', '\t', ','])('no cell is a formula where %j separates cells', async (delimiter) => {
  const cellsOf = (all: Parameters<typeof linesOf>[0]) =>
    Papa.parse<string[]>(linesOf(all, 'csv'), { delimiter }).data.flat();
  const examples = ['a;=1+1;', 'a\t=1+1\t', 'a\r\n@A1', 'a;"=1+1";', '=1+1'].map((value): [Pair[]] => [
    [{ key: Uint8Array.of(107), value: new TextEncoder().encode(value), lease: 0n }],
  ]);
  await fc.assert(
    fc.property(entries, (all) => {
      expect(cellsOf(all).filter((cell) => /^[=+\-@]/.test(cell))).toEqual([]);
    }),
    { examples, numRuns: process.env.QUORATE_CASES === 'many' ? 5000 : 100 },
  );
});

const leasesIn = (file: string) => readEntries(Buffer.from(file)).map(({ lease }) => lease);

it.each([
  ['key,value,encoding,lease\r\na,1,text,7\r\nb,2,,\r\nc,3,,0x1F\r\n', [7n, 0n, 31n]],
  ['key,value\r\n/a,1\r\n', [undefined]],
  ['{"/a": "1"}', [undefined]],
  ['{"key":"/a","value":"1"}', [undefined]],
  ['{"kvs":[{"key":"L2E=","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="}]}', [0n]],
  ['{"kvs":[{"key":"L2E=","value":"MQ==","lease":7587869785767123457}]}', [7587869785767123457n]],
])('reads the leases of %j', (file, leases) => {
  expect(leasesIn(file)).toEqual(leases);
});

it('refuses a lease that a spreadsheet has rounded', () => {
  expect(() => leasesIn('key,value,lease\n/a,1,7.58787E+18')).toThrow(/^line 2: .* a program has rounded it/);
});
