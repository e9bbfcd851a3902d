import { expect, it } from 'vitest';
import { noBytes, prefixEnd, utf8 } from '../gateway/bytes.ts';
import { describeRange, grantFor, type Permission, type PermissionKind } from './permissions.ts';

function permission(kind: PermissionKind, key: string, end: Uint8Array<ArrayBuffer> = noBytes): Permission {
  return { kind, key: utf8(key), end };
}

const app = {
  name: 'app',
  permissions: [permission('READWRITE', '/app/', prefixEnd(utf8('/app/'))), permission('READ', '/motd')],
};
const auditor = { name: 'auditor', permissions: [permission('READ', '\0', Uint8Array.of(0))] };

it('access is allowed if any role allows it', () => {
  const may = (wanted: 'READ' | 'WRITE', key: string, roles = [app]) =>
    grantFor(roles, wanted, utf8(key)) !== undefined;
  expect(may('READ', '/app/a')).toBe(true);
  expect(may('WRITE', '/app/a')).toBe(true);
  expect(may('WRITE', '/app0')).toBe(false);
  expect(may('READ', '/motd')).toBe(true);
  expect(may('READ', '/motd2')).toBe(false);
  expect(may('WRITE', '/motd')).toBe(false);
  expect(may('READ', 'x', [app, auditor])).toBe(true);
  expect(may('WRITE', 'x', [app, auditor])).toBe(false);
  expect(may('WRITE', 'x', [{ name: 'root', permissions: [] }])).toBe(true);
  expect(may('READ', 'x', [])).toBe(false);
});

it('ranges are described in words', () => {
  expect(describeRange(permission('READ', '/motd'))).toBe('/motd');
  expect(describeRange(permission('READ', '/app/', prefixEnd(utf8('/app/'))))).toBe('everything below /app/');
  expect(describeRange(permission('READ', '\0', Uint8Array.of(0)))).toBe('all keys');
  expect(describeRange(permission('READ', 'm', Uint8Array.of(0)))).toBe('m and all behind it');
  expect(describeRange(permission('READ', 'a', utf8('f')))).toBe('from a to before f');
});
