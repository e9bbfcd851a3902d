import { expect, it } from 'vitest';
import { DiskError } from './disk.ts';
import { silentLogger } from './logger.ts';

it('a disk error says what failed where, and keeps what the system said', () => {
  const cause = new Error('ENOSPC');
  const error = new DiskError('no-space', '/data/log', 'cannot write /data/log', { cause });
  expect(error).toBeInstanceOf(Error);
  expect(error).toMatchObject({ name: 'DiskError', code: 'no-space', path: '/data/log', cause });
  expect(String(error)).toBe('DiskError: cannot write /data/log');
});

it('the silent logger accepts and ignores everything', () => {
  for (const level of ['debug', 'info', 'warn', 'error'] as const) {
    expect(silentLogger[level]('message', { field: 1n })).toBeUndefined();
  }
});
