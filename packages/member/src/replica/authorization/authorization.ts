import type { Caller } from '@quorate/auth';
import type { Permissions } from '../../state/apply/permissions.ts';
import type { LoggedRequests, RequestKind } from '../../state/entry/request-envelope.ts';
import type { Callers } from './callers.ts';
import type { Logins } from './logins.ts';

/** Who a caller is, what it may do, and how it logs in. */
export class Authorization {
  readonly callers: Callers;
  readonly permissions: Permissions;
  readonly logins: Logins;
  readonly #barrier: () => Promise<void>;

  /** `barrier` resolves when everything committed at the time of the call has been applied here. */
  constructor(callers: Callers, permissions: Permissions, logins: Logins, barrier: () => Promise<void>) {
    this.callers = callers;
    this.permissions = permissions;
    this.logins = logins;
    this.#barrier = barrier;
  }

  /** @deprecated `Member.write` and `Member.propose` do this. See `Permissions.admit`. */
  admit<K extends RequestKind>(kind: K, request: LoggedRequests[K], caller: Caller): Promise<void> | undefined {
    return this.permissions.admit(kind, request, caller, this.#barrier);
  }
}
