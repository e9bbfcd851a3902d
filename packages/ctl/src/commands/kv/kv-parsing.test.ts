import { prefixEnd, prefix as prefixRange } from '@quorate/client/raw';
import { losslessBytes } from '@quorate/go-text';
import { CompareResult, CompareTarget } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { argify } from './argify.ts';
import { parseCompare } from './parse-compare.ts';

describe('keys', () => {
  it('ends a prefix with the next one and leaves the prefix as it was', () => {
    const prefix = Buffer.from('pre');
    expect(prefixRange(prefix)).toEqual({ key: Buffer.from('pre'), rangeEnd: Uint8Array.from(Buffer.from('prf')) });
    expect(prefix.toString()).toBe('pre');
    expect(prefixEnd(Uint8Array.of(1, 0xff))).toEqual(Uint8Array.of(2));
    expect(prefixEnd(Uint8Array.of(0xff))).toEqual(Uint8Array.of(0));
  });

  it('splits lines as a shell would', () => {
    expect(argify(`put "a b" 'c "d"' e\\n "f\\"g"`)).toEqual(['put', 'a b', 'c "d"', 'e\\n', 'f"g']);
  });

  it.each([
    [String.raw`"Z\u00fcrich"`, '5ac3bc72696368'],
    [String.raw`"\xc3\xa9\377\U0001f600\a"`, 'c3a9fff09f988007'],
    ['山　郎', 'e5b1b1e38080e9838e'],
    ['"\udcff"', 'ff'],
  ])('reads %j as bytes, in an operation and in a comparison', (typed, hex) => {
    expect(argify(typed).map((word) => losslessBytes(word).toString('hex'))).toEqual([hex]);
    expect(parseCompare(`value("k") = ${typed}`).targetUnion?.value).toEqual(Buffer.from(hex, 'hex'));
  });

  it('reads comparisons', () => {
    const { key, result, target, targetUnion } = parseCompare('mod("a b") > "7"');
    expect([Buffer.from(key).toString(), result, target]).toEqual(['a b', CompareResult.Greater, CompareTarget.Mod]);
    expect(targetUnion).toEqual({ case: 'modRevision', value: 7 });
    expect(parseCompare('lease("k") = "1d"').targetUnion).toEqual({ case: 'lease', value: 0x1dn });
  });

  it('does not compare with the first of several words', () => {
    expect(() => parseCompare('value(k) = hello world')).toThrow('malformed comparison');
  });

  it('says that lease ids are hexadecimal', () => {
    expect(() => parseCompare('lease("k") = "zz"')).toThrow(/^invalid txn compare request: .*expecting ID in Hex/);
  });

  it.each(['foo', 'mod("foo") > "x"', 'xx("foo") = "x"', 'mod("foo") ~ "0"'])('refuses %s', (line) => {
    expect(() => parseCompare(line)).toThrow(line);
  });
});
