import { expect, it } from 'vitest';
import { prefixLength } from './prefix-length.ts';

function levelsOf(key: string, separator = '/'): string[] {
  const bytes = Buffer.from(`./${key}./`);
  const next = (from: number) => prefixLength(bytes, 2, bytes.length - 2, from, separator.charCodeAt(0));
  const levels: string[] = [];
  for (let length = next(0); length > 0; length = next(length)) levels.push(key.slice(0, length));
  return levels;
}

it.each([
  ['plain', []],
  ['/', []],
  ['jobs/', ['jobs/']],
  ['jobs//1', ['jobs/', 'jobs//']],
  ['/app/db/port', ['/app/', '/app/db/']],
  ['/registry/health', ['/registry/']],
  ['/registry/minions/node.example.com', ['/registry/minions/']],
  ['/registry/pods/shop/web', ['/registry/pods/', '/registry/pods/shop/']],
  ['/registry/services/specs/shop/web', ['/registry/services/specs/', '/registry/services/specs/shop/']],
  ['/registry/a.io/widgets/shop/one', ['/registry/a.io/widgets/', '/registry/a.io/widgets/shop/']],
  ['/kubernetes.io/pods/shop/web', ['/kubernetes.io/pods/', '/kubernetes.io/pods/shop/']],
  ['/kubernetes.io/a.io/widgets/shop/one', ['/kubernetes.io/a.io/widgets/', '/kubernetes.io/a.io/widgets/shop/']],
  ['/openshift.io/routes/shop/web', ['/openshift.io/routes/', '/openshift.io/routes/shop/']],
  ['/registry/a.io/one', ['/registry/a.io/']],
])('the levels of %s', (key, levels) => {
  expect(levelsOf(key)).toEqual(levels);
});

it('takes another separator', () => {
  expect(levelsOf('/registry/pods/a:b:c', ':')).toEqual(['/registry/pods/a:', '/registry/pods/a:b:']);
});
