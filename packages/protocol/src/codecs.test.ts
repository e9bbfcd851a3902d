import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryMessage } from './testing/arbitrary-message.ts';
import { everyCodec } from './testing/every-codec.ts';
import { plainMessage } from './testing/plain.ts';
import { everyType, reflection } from './testing/reflection.ts';

const conversion = { longs: String, arrays: false, defaults: false } as const;

it('there is a codec for every message of the .proto files', () => {
  expect([...everyCodec.keys()].sort()).toEqual(
    everyType()
      .map((type) => type.fullName.slice(1))
      .sort(),
  );
  expect(everyCodec.size).toBe(192);
});

describe.each([...everyCodec])('%s', (typeName, codec) => {
  const type = reflection.lookupType(typeName);

  it('is written byte for byte as protobufjs writes it, and read back by both', async () => {
    await fc.assert(
      fc.property(arbitraryMessage(codec), (message) => {
        const bytes = codec.encode(message);
        const plain = plainMessage(codec, message);
        expect(bytes.length).toBe(codec.size(message));
        expect(Buffer.from(bytes).toString('hex')).toBe(
          Buffer.from(type.encode(type.fromObject(plain)).finish()).toString('hex'),
        );
        expect(type.toObject(type.decode(bytes), conversion)).toEqual(
          type.toObject(type.fromObject(plain), conversion),
        );
        expect(plainMessage(codec, codec.decode(bytes) as Record<string, unknown>)).toEqual(plain);
      }),
      { numRuns: 60 },
    );
  });

  it('describes its fields as the .proto file has them', () => {
    expect(codec.fields.map((field) => [field.number, field.protoName, field.kind, field.repeated])).toEqual(
      [...type.fieldsArray]
        .sort((a, b) => a.id - b.id)
        .map((field) => [field.id, field.name, kindOf(field.resolvedType, field.type), field.repeated]),
    );
  });
});

function kindOf(resolved: unknown, scalar: string): string {
  if (resolved === null) return scalar;
  return typeof resolved === 'object' && resolved !== null && 'valuesById' in resolved ? 'enum' : 'message';
}
