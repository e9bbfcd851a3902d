import { expect, it } from 'vitest';
import { foundingEntries } from './founding-entries.ts';

it('a founding entry has the bytes that etcd 3.7.4 writes', () => {
  const [entry] = foundingEntries([{ id: 0x8e9e05c52164694dn, context: Buffer.from('{}') }]);
  expect(Buffer.from(entry?.data ?? []).toString('hex')).toBe('100018cdd2918bd2b881cf8e0122027b7d');
});
