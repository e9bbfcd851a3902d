import { expect, it } from 'vitest';
import { addressesOf } from './addresses-of.ts';
import { respellUrls } from './respell-urls.ts';

const resolve = (host: string) => {
  if (host === 'silent') return new Promise<never>(() => {});
  return host === 'db' ? Promise.resolve(['10.0.0.1', 'fd00::1']) : addressesOf(host);
};

it.each([
  ['http://db:1', 'http://10.0.0.1:1', true],
  ['http://db:1', 'http://[FD00:0::1]:1', true],
  ['http://db:1', 'http://10.0.0.2:1', false],
  ['http://db:1', 'http://10.0.0.1:2', false],
  ['http://db:1', 'https://10.0.0.1:1', false],
  ['http://localhost:1', 'http://127.0.0.1:1', false],
])('%s is %s: %s', async (url, known, isSame) => {
  const down = 'http://silent:1';
  expect(await respellUrls([url, down], [down, known], resolve)).toEqual([isSame ? known : url, down]);
});

it('leaves URLs whose match is not one to one', async () => {
  const [name, four, six] = ['http://db:1', 'http://10.0.0.1:1', 'http://[fd00::1]:1'];
  expect(await respellUrls([name], [four, six], resolve)).toEqual([name]);
  expect(await respellUrls([four, six], [name], resolve)).toEqual([four, six]);
});
