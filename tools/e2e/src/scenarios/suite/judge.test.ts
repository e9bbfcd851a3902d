import { expect, it } from 'vitest';
import { scenarios } from '../scenarios.ts';
import { judge, listedDifferences } from './judge.ts';

const passed = { timesMs: {} };
const failed = { failure: 'no leader', timesMs: {} };
const listed = listedDifferences(
  '## Limits\n- Old, because.\n## What differs from etcd 3\n- **It\n  waits**, because.\n- It stops.\n',
);

it('accepts only the failure that the reference lists with a reason', () => {
  const meant = (listedAs: string, failsWith = /no leader/) => ({ difference: { listedAs, failsWith } });
  expect(judge({}, failed, passed, listed)).toContain('Quorate fails');
  expect(judge({ etcdFails: 'exits' }, failed, failed, listed)).toContain('Quorate fails');
  expect(judge(meant('It waits'), failed, passed, listed)).toBeUndefined();
  expect(judge(meant('It waits', /other/), failed, passed, listed)).toContain('Quorate fails');
  expect(judge(meant('It waits'), passed, passed, listed)).toContain('remove the listed difference');
  for (const words of ['It stops', 'Old']) expect(judge(meant(words), failed, passed, listed)).toContain('not list');
});

it('expects etcd to pass, unless the scenario says otherwise', () => {
  expect(judge({}, passed, failed, listed)).toContain('etcd fails');
  expect(judge({ etcdFails: 'exits' }, passed, failed, listed)).toBeUndefined();
});

it('gives each scenario its own name', () => {
  expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
});
