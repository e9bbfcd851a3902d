import { errorFromStatus } from '@quorate/client/raw';
import { expect, it } from 'vitest';
import { Flags } from '../arguments/flags.ts';
import type { CommandContext } from '../command-spec.ts';
import { CtlError } from '../ctl-error.ts';
import { explainError } from './explain-error.ts';

/** The hint for a write that a server refused. */
function hintFor(details: string, method = 'KV/Put', code = 8): string | undefined {
  const call = { method: `/etcdserverpb.${method}`, endpoint: 'a:1', readOnly: false };
  const error = explainError(errorFromStatus({ code, details }, call), { flags: new Flags([]) } as CommandContext);
  return error instanceof CtlError ? error.hint : undefined;
}

it('names both reasons for which a member has no space', () => {
  const hint = hintFor('etcdserver: mvcc: database space exceeded');
  expect(hint).toContain('quota');
  expect(hint).toContain('quorate_memory_is_short');
  expect(hint).toContain('--memory-limit');
});

it.each(['etcdserver: request is too large', 'grpc: received message larger than max (3000010 vs. 2097152)'])(
  'names the limit for requests after "%s"',
  (details) => {
    expect(hintFor(details)).toMatch(/--max-request-bytes.*1\.5 MiB/);
  },
);

it.each([
  ['KV/Put', 'role grant-permission'],
  ['KV/Compact', 'administrator'],
  ['Auth/UserChangePassword', 'administrator'],
  ['Maintenance/Snapshot', 'administrator'],
])('says who can help if %s is denied', (method, help) => {
  expect(hintFor('etcdserver: permission denied', method, 7)).toContain(help);
});

it('says that a write without an answer may have been made', () => {
  const text = /may have been made/;
  expect(hintFor('Deadline exceeded', 'KV/DeleteRange', 4)).toMatch(text);
  expect(hintFor('Deadline exceeded', 'KV/Range', 4)).not.toMatch(text);
});

it('names the limit that a login waits for', () => {
  expect(hintFor('Deadline exceeded', 'Auth/Authenticate', 4)).toContain('--dial-timeout');
});

it('says that the activity of clients needs the role root', () => {
  const call = { method: '/quoratepb.Activity/Status', endpoint: 'a:1', readOnly: true };
  const refusal = errorFromStatus({ code: 7, details: 'etcdserver: permission denied' }, call);
  const error = explainError(refusal, { flags: new Flags([]) } as CommandContext);
  expect(error).toMatchObject({ hint: expect.stringContaining('the role root') });
});
