import { KeyValue } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { RecordKey } from './record-key.ts';

function outcomeOf(read: () => Uint8Array): string {
  try {
    return read().join();
  } catch (error) {
    return String(error);
  }
}

it('agrees with the decoder about a record, wherever it is cut short and whichever bit is flipped', () => {
  const [key, value] = [Buffer.from('key'), Buffer.from('value')];
  const fields = { key, value, createRevision: 2, modRevision: 2 ** 52, version: 300, lease: -5n };
  const record = KeyValue.encode(KeyValue.create(fields));
  const variants: Uint8Array[] = [record, Buffer.concat([record, Uint8Array.of(0x0a, 1, 7)]), record.subarray(5)];
  for (const [at, byte] of record.entries()) {
    variants.push(record.subarray(0, at));
    for (let bit = 0; bit < 8; bit++) variants.push(record.with(at, byte ^ (1 << bit)));
  }
  const found = new RecordKey();
  const read = (variant: Uint8Array) => {
    found.read(Buffer.concat([record, variant, record]), record.length, record.length + variant.length);
    return found.bytes.subarray(found.start, found.end);
  };
  expect(variants.map((variant) => outcomeOf(() => read(variant)))).toEqual(
    variants.map((variant) => outcomeOf(() => KeyValue.decode(variant).key)),
  );
});
