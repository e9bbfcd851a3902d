import { afterAll, expect, it, vi } from 'vitest';
import { prefixEnd, utf8 } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';

vi.stubGlobal('window', { location: { hash: '', pathname: '/console/' }, addEventListener: () => undefined });
afterAll(() => vi.unstubAllGlobals());
const { isPath, readableSpans } = await import('./view.ts');

const below = (prefix: string) => ({ key: utf8(prefix), end: prefixEnd(utf8(prefix)) });

it('a search shows only what the user may read', () => {
  const readable = [below('/app/'), { key: utf8('/motd'), end: utf8('/motd\0') }];
  const spans = (find: string) =>
    readableSpans(find, readable).map(({ prefix, from, end }) => [prefix, from, end].map(keyText).join(' '));
  expect(spans('')).toEqual(['/app/ /app/ /app0', ' /motd /motd\\x00']);
  expect(spans('/app/one')).toEqual(['/app/one /app/one /app/onf']);
  expect(spans('/a .. /app/k')).toEqual([' /app/ /app/k']);
  expect(spans('/secret')).toEqual([]);
  expect(readableSpans('/secret', undefined)).toHaveLength(1);
});

it('beginnings of keys are told from parts of their names', () => {
  const isBeginning = (find: string, separator = '/') => isPath({ find, separator });
  expect(['/registry/pods', 'config/'].map((find) => isBeginning(find))).toEqual([true, true]);
  expect([isBeginning('checkout'), isBeginning('config.', '.'), isBeginning('config.', '')]).toEqual([
    false,
    true,
    false,
  ]);
});
