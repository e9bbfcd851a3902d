import type { EtcdErrorCode } from './etcd-error-code.ts';

/**
 * Errors after which a write may still have been executed. All others come from checks before the write is proposed, or
 * from applying it without effect. `no-space` is included because etcd still applies writes that it accepted before the
 * alarm was raised, and reports them with this error.
 */
const doubtful: ReadonlySet<EtcdErrorCode> = new Set<EtcdErrorCode>([
  'aborted',
  'apply-too-slow',
  'canceled',
  'closed',
  'deadline-exceeded',
  'leader-changed',
  'no-space',
  'request-timed-out',
  'request-timed-out-connection-lost',
  'request-timed-out-leader-failed',
  'request-timed-out-leader-transfer',
  'stopped',
  'timeout',
  'unavailable',
  'unhealthy',
  'unknown',
]);

/** Whether a write that was sent and failed with this code may have been executed. */
export function mayHaveExecuted(code: EtcdErrorCode): boolean {
  return doubtful.has(code);
}

/** Errors that may go away on another attempt or with another member. */
const transient: ReadonlySet<EtcdErrorCode> = new Set<EtcdErrorCode>([
  'apply-too-slow',
  'leader-changed',
  'no-leader',
  'proposal-dropped',
  'request-timed-out',
  'request-timed-out-connection-lost',
  'request-timed-out-leader-failed',
  'stopped',
  'too-many-requests',
  'unavailable',
  'unhealthy',
  'unreachable',
]);

/** Whether a retry makes sense. */
export function isTransient(code: EtcdErrorCode): boolean {
  return transient.has(code);
}

/** Errors that are not retried, but which another member might not have caused. */
const ofOneMember: ReadonlySet<EtcdErrorCode> = new Set<EtcdErrorCode>([
  'aborted',
  'canceled',
  'corrupt',
  'deadline-exceeded',
  'not-leader',
  'timeout',
  'unimplemented',
  'unknown',
]);

/** Whether the next call should go to another member. Any other error is the response of a member that works. */
export function speaksAgainstMember(code: EtcdErrorCode): boolean {
  return transient.has(code) || ofOneMember.has(code);
}

/** Whether a new auth token resolves the error. */
export function wantsToken(code: EtcdErrorCode): boolean {
  return code === 'invalid-auth-token' || code === 'auth-revision-old' || code === 'user-empty';
}
