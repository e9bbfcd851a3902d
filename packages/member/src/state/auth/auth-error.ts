import { RequestError, type ServerErrorCode } from '@quorate/protocol';

/** Reasons for rejecting a request by or about a user, and what the client is told. */
const responses = {
  'root-user-missing': 'root-user-missing',
  'root-role-missing': 'root-role-missing',
  'user-exists': 'user-already-exists',
  'user-empty': 'user-empty',
  'user-not-found': 'user-not-found',
  'role-exists': 'role-already-exists',
  'role-not-found': 'role-not-found',
  'role-empty': 'role-empty',
  // etcd has no error for names that are too long. It stops instead, on every member and at each restart.
  'name-too-long': 'request-too-large',
  'auth-failed': 'auth-failed',
  'no-password-user': 'no-password-user',
  'permission-not-given': 'permission-not-given',
  'permission-denied': 'permission-denied',
  'role-not-granted': 'role-not-granted',
  'permission-not-granted': 'permission-not-granted',
  'not-enabled': 'auth-not-enabled',
  'invalid-token': 'invalid-auth-token',
  'invalid-management': 'invalid-auth-mgmt',
  'old-revision': 'auth-revision-old',
  'verify-only-key': 'verify-only-key',
  'too-many-logins': 'too-many-requests',
} as const satisfies Record<string, ServerErrorCode>;

export type AuthErrorCode = keyof typeof responses;

/** A request was rejected and changed nothing. */
export class AuthError extends RequestError<AuthErrorCode> {
  override readonly name = 'AuthError';

  constructor(code: AuthErrorCode) {
    super(code, responses[code]);
  }
}
