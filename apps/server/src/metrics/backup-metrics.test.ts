import { readFileSync } from 'node:fs';
import type { MemberBackups } from '@quorate/member';
import { expect, it } from 'vitest';
import { backupMetrics } from './backup-metrics.ts';

it('the alerts for backups name metrics that exist', () => {
  const rules = readFileSync(new URL('../../../../deploy/prometheus/quorate.rules.yml', import.meta.url), 'utf8');
  const named = new Set(rules.match(/\bquorate_backup_\w+/g));
  const existing = backupMetrics({} as MemberBackups).families.map(({ name }) => name);
  expect(named.size).toBeGreaterThan(0);
  expect(existing).toEqual(expect.arrayContaining([...named]));
});
