import { expect, it } from 'vitest';
import { splitList } from './split-list.ts';

it.each<[string, string[]]>([
  ['', []],
  ['a', ['a']],
  ['a, b ,c\n', ['a', 'b', 'c']],
  ['"a,b"', ['a', 'b']],
  [`'a', "b"\r\n`, ['a', 'b']],
  ['a,,b,', ['a', 'b']],
  [' , ', ['']],
])('%j is the list %j', (text, items) => {
  expect(splitList(text)).toEqual(items);
});
