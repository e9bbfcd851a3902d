import type { Callers } from './callers.ts';
import type { Permissions } from './entry-permissions.ts';
import type { Logins } from './logins.ts';

/** Who a caller is, what it may do, and how it logs in. */
export interface Authorization {
  readonly callers: Callers;
  readonly permissions: Permissions;
  readonly logins: Logins;
}
