import { emptyBytes, type PutRequest, type RequestOp, type TxnRequest } from '@quorate/protocol';
import type { LoggedRequest, LoggedRequests, RequestKind } from '../entry/request-envelope.ts';
import type { Lessor } from '../lease/lessor/lessor.ts';
import { AuthError } from './auth-error.ts';
import { type Caller, nobody } from './caller.ts';
import type { AuthStore } from './store/auth-store.ts';

/**
 * Checks what callers may do. Every member checks writes when it applies them, so a revoked permission takes effect
 * with its log entry. Requests that bypass the log are checked by the member that answers them. All methods throw an
 * AuthError.
 */
export class Permissions {
  readonly #auth: AuthStore;
  readonly #lessor: Lessor;

  constructor(auth: AuthStore, lessor: Lessor) {
    this.#auth = auth;
    this.#lessor = lessor;
  }

  /**
   * Checks a request before it enters the log, so that unauthorized callers cannot fill the log. This member may not
   * know a recently granted permission yet, so it waits for `barrier` before it refuses. Returns undefined if the
   * request may proceed at once. Permissions are checked again when the request is applied.
   */
  admit<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    caller: Caller,
    barrier: () => Promise<void>,
  ): Promise<void> | undefined {
    if (!this.#auth.isEnabled) return undefined;
    const logged = { kind, request, caller } as unknown as LoggedRequest;
    try {
      this.requireLogged(logged);
      return undefined;
    } catch (error) {
      if (!(error instanceof AuthError)) throw error;
      return barrier().then(() => this.requireLogged(logged));
    }
  }

  /** Checks a request from the log. */
  requireLogged(logged: LoggedRequest): void {
    if (!this.#auth.isEnabled) return;
    const { caller } = logged;
    switch (logged.kind) {
      case 'put':
        this.#requirePut(caller, logged.request);
        break;
      case 'deleteRange':
        this.#auth.requireKeys('write', caller, logged.request.key, logged.request.rangeEnd);
        if (logged.request.prevKv) this.requireRead(caller, logged.request.key, logged.request.rangeEnd);
        break;
      case 'txn':
        this.requireTxn(caller, logged.request);
        break;
      case 'leaseRevoke':
        this.requireLeaseKeys('write', caller, logged.request.id);
        break;
      case 'compaction':
      case 'leaseGrant':
      case 'leaseCheckpoint':
      case 'alarm':
      case 'clusterVersionSet':
      case 'clusterMemberAttrSet':
      case 'downgradeInfoSet':
      case 'revisionRaise':
        // The member that received the request has already checked it.
        break;
      default:
        this.#auth.requireRight(logged, caller);
    }
  }

  /** Requires that a caller may read all keys of a range. */
  requireRead(caller: Caller, key: Uint8Array, rangeEnd: Uint8Array): void {
    this.#auth.requireKeys('read', caller, key, rangeEnd);
  }

  /** Requires the permissions for everything that a transaction may do, in either branch. */
  requireTxn(caller: Caller, { compare, success, failure }: TxnRequest): void {
    if (!this.#auth.isEnabled) return;
    for (const { key, rangeEnd } of compare) this.requireRead(caller, key, rangeEnd);
    for (const operation of success) this.#requireOperation(caller, operation);
    for (const operation of failure) this.#requireOperation(caller, operation);
  }

  /** Requires that a caller may read or write every key attached to a lease; an unknown lease has no keys. */
  requireLeaseKeys(access: 'read' | 'write', caller: Caller, leaseId: bigint): void {
    // Administrators may do this regardless of the auth revision at which they were identified.
    if (leaseId === 0n || this.administratorError(caller) === undefined) return;
    if (!this.#lessor.keyCount(leaseId)) return;
    this.requireCurrent(caller);
    // The result holds for as long as users and roles stay the same.
    const check = `${access} ${this.#auth.revision} ${caller.name}`;
    const passesRange = (first: string, last: string) => {
      try {
        this.#auth.requireKeys(access, caller, Buffer.from(first, 'latin1'), Buffer.from(`${last}\0`, 'latin1'));
        return true;
      } catch {
        return false;
      }
    };
    for (const key of this.#lessor.uncheckedKeys(leaseId, check, passesRange)) {
      this.#auth.requireKeys(access, caller, Buffer.from(key, 'latin1'), emptyBytes);
    }
  }

  /** Requires an identified caller. */
  requireIdentity(caller: Caller): void {
    if (caller === nobody) this.requireAdministrator(caller);
  }

  requireAdministrator(caller: Caller): void {
    const error = this.administratorError(caller);
    if (error) throw error;
  }

  /** Returns the error if a caller is not an administrator; otherwise undefined. */
  administratorError(caller: Caller): AuthError | undefined {
    return this.#auth.administratorError(caller);
  }

  /**
   * Call this after reading and before answering: users and roles may have changed since the caller was identified, and
   * a caller that lost its permission must not see what was written afterwards.
   */
  requireCurrent({ revision }: Caller): void {
    if (revision !== 0 && revision !== this.#auth.revision) throw new AuthError('old-revision');
  }

  #requirePut(caller: Caller, { key, lease, prevKv }: PutRequest): void {
    this.#auth.requireKeys('write', caller, key, emptyBytes);
    // Without permission to revoke a lease, a caller may not attach keys to it either.
    this.requireLeaseKeys('write', caller, lease);
    if (prevKv) this.requireRead(caller, key, emptyBytes);
  }

  #requireOperation(caller: Caller, { request }: RequestOp): void {
    switch (request?.case) {
      case 'requestRange':
        this.requireRead(caller, request.value.key, request.value.rangeEnd);
        break;
      case 'requestPut':
        this.#requirePut(caller, request.value);
        break;
      case 'requestDeleteRange':
        if (request.value.prevKv) this.requireRead(caller, request.value.key, request.value.rangeEnd);
        this.#auth.requireKeys('write', caller, request.value.key, request.value.rangeEnd);
        break;
      case 'requestTxn':
        this.requireTxn(caller, request.value);
        break;
    }
  }
}
