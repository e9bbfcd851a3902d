import { keyAfter } from '@quorate/protocol/conventions';
import { isOpenEnd } from '@quorate/protocol/key-order';
import { type Bytes, compareBytes, fromBase64, noBytes, prefixEnd } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';

export type PermissionKind = 'READ' | 'WRITE' | 'READWRITE';

export const kindWords = { READ: 'Read', WRITE: 'Write', READWRITE: 'Read and write' } as const;

/** A permission that a role grants for a single key (empty `end`) or a range. */
export interface Permission {
  readonly kind: PermissionKind;
  readonly key: Bytes;
  /** Empty for a single key; a zero byte for no upper bound. */
  readonly end: Bytes;
}

export interface Role {
  readonly name: string;
  readonly permissions: readonly Permission[];
}

export interface PermissionJson {
  readonly permType?: PermissionKind;
  readonly key?: string;
  readonly range_end?: string;
}

/** The role that may do everything, regardless of its permissions. */
export const rootRole = 'root';

export function permissionOf({ permType = 'READ', key = '', range_end = '' }: PermissionJson): Permission {
  return { kind: permType, key: fromBase64(key), end: fromBase64(range_end) };
}

function covers({ key, end }: Permission, wanted: Uint8Array): boolean {
  if (end.length === 0) return compareBytes(key, wanted) === 0;
  return compareBytes(key, wanted) <= 0 && (isOpenEnd(end) || compareBytes(wanted, end) < 0);
}

/** The permission that allows a user with these roles to read or write a key; `undefined` if there is none. */
export function grantFor(
  roles: readonly Role[],
  wanted: 'READ' | 'WRITE',
  key: Uint8Array,
): { readonly role: Role; readonly permission: Permission | undefined } | undefined {
  for (const role of roles) {
    if (role.name === rootRole) return { role, permission: undefined };
    const permission = role.permissions.find(
      (each) => (each.kind === wanted || each.kind === 'READWRITE') && covers(each, key),
    );
    if (permission !== undefined) return { role, permission };
  }
  return undefined;
}

/** Describes the keys of a permission in words, e.g. `everything below /app/`. */
export function describeRange({ key, end }: Pick<Permission, 'key' | 'end'>): string {
  if (end.length === 0 || compareBytes(end, keyAfter(key)) === 0) return keyText(key);
  const startsAtFirst = key.length === 0 || isOpenEnd(key);
  if (isOpenEnd(end)) return startsAtFirst ? 'all keys' : `${keyText(key)} and all behind it`;
  if (compareBytes(end, prefixEnd(key)) === 0) return `everything below ${keyText(key)}`;
  return `from ${startsAtFirst ? 'the first key' : keyText(key)} to before ${keyText(end)}`;
}

/** The end of a range that covers a single key, a prefix or everything. */
export function endFor(scope: string, key: Uint8Array): Bytes {
  if (scope === 'key') return noBytes;
  return key.length === 0 ? Uint8Array.of(0) : prefixEnd(key);
}
