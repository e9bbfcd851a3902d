import { RangeRequest, TxnRequest } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { fromJson, JsonMappingError, parseJson } from './json-reader.ts';

const read = (key: string) => Buffer.from((fromJson(RangeRequest, { key }) as RangeRequest).key).toString();

describe('bytes in JSON', () => {
  it.each([
    ['', ''],
    ['YQ==', 'a'],
    ['YQ', 'a'],
    ['YWI=', 'ab'],
    ['Pz8/', '???'],
    ['Pz8_', '???'],
  ])('%j is read as %j', (text, bytes) => expect(read(text)).toBe(bytes));

  // Decoders that are less strict would silently store part of the text.
  it.each(['a', 'hello', 'YQ=', 'YWI==', 'YWJj=', 'foo!', '+_+_'])(
    '%j is refused, because it is not base64',
    (text) => {
      expect(() => read(text)).toThrow(`key: expected base64 text, got "${text}"`);
    },
  );
});

describe('JSON that would take seconds to read', () => {
  it('may have as many operations as fit into it', () => {
    const operation = '{"requestPut":{"key":"YQ==","value":"YQ=="}}';
    const text = `{"success":[${Array(40_000).fill(operation).join()}]}`;
    expect((fromJson(TxnRequest, parseJson(text)) as TxnRequest).success).toHaveLength(40_000);
  });

  it('may not have more than 100,000 values, or one for each five characters', () => {
    const list = (count: number) => `{"a": [${new Array(count).fill('"b, \\\\\\", [c"').join()}]}`;
    expect(parseJson(list(90_000))).toMatchObject({ a: { length: 90_000 } });
    expect(() => parseJson(`[${'0,'.repeat(100_001)}0]`)).toThrow(
      'the request body has more than 100000 JSON values; send less',
    );
    expect(() => parseJson(`[${'[],'.repeat(333_333)}`)).toThrow('more than 200000 JSON values');
    expect(() => parseJson('{"a')).toThrow(JsonMappingError);
  });

  it.each(['[', '{"a":'])('may have 1,000 levels of %s, but no more', (open) => {
    const nested = (levels: number, inner: string) =>
      open.repeat(levels) + inner + (open === '[' ? ']' : '}').repeat(levels);
    // A long integer is parsed in another way.
    for (const inner of ['1', '12345678901234567890']) {
      expect(() => fromJson(RangeRequest, parseJson(`{"key":${nested(999, inner)}}`))).toThrow('key: expected base64');
      for (const levels of [1001, 40_000])
        expect(() => parseJson(nested(levels, inner))).toThrow('more than 1000 levels');
    }
  });

  it('has integers of any length, which are read as too large', () => {
    const limit = (digits: string) => fromJson(RangeRequest, parseJson(`{"limit": ${digits}}`)) as RangeRequest;
    expect(limit('-9223372036854775808').limit).toBe(Number.MIN_SAFE_INTEGER);
    expect(() => limit('9'.repeat(3_000_000))).toThrow(/^limit: expected an integer \(int64\), got "9{40}"$/);
    expect(() => limit(`-${'9'.repeat(3_000_000)}`)).toThrow('limit: expected an integer');
  });

  it('is not repeated in the error', () => {
    expect(() => fromJson(RangeRequest, new Array(1000).fill(1))).toThrow(/^.{1,150}$/);
  });
});
