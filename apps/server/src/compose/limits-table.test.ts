import { readFileSync } from 'node:fs';
import { type Limit, limits, type MemoryLimit } from '@quorate/scheduler';
import { expect, test as it } from 'vitest';

const mebibyte = 1024 ** 2;

function amount({ max, unit }: Limit): string {
  if (unit === 'places') return max.toLocaleString('en');
  if (unit === 'ms') return `${max} ms`;
  return max < 1024 * mebibyte ? `${max / mebibyte} MiB` : `${max / mebibyte / 1024} GiB`;
}

function rowOf(limit: Limit | MemoryLimit): string {
  const share = 'percent' in limit ? ` or ${limit.percent} % of the memory limit` : '';
  return `| ${amount(limit)}${share} | ${limit.why} |`;
}

it('the limits in the reference are those of a member', () => {
  const reference = readFileSync(new URL('../../../../docs/reference.md', import.meta.url), 'utf8');
  const [, table = ''] = /^\| at most \| of \|\n.*?\n(.*?)\n\n/ms.exec(reference) ?? [];
  const rows = table.split('\n');
  expect(rows.length).toBeGreaterThan(5);
  expect(Object.values(limits).map(rowOf)).toEqual(expect.arrayContaining(rows));
});
