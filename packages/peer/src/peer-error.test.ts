import { expect, it } from 'vitest';
import { type PeerError, requireDelivered } from './peer-error.ts';

function codeAfter(status: number, text: string): string | undefined {
  try {
    return void requireDelivered('2', status, text);
  } catch (error) {
    return (error as PeerError).code;
  }
}

it('only the words of a member say that this one was removed', () => {
  expect(codeAfter(403, '{"message":"cannot process message from removed member"}')).toBe('removed');
  expect(codeAfter(410, 'removed member\n')).toBe('removed');
  expect(codeAfter(403, '{"message":"cannot process message to mismatch member"}')).toBe('status');
  for (let status = 300; status < 600; status++) expect(codeAfter(status, 'RBAC: access denied')).not.toBe('removed');
});
