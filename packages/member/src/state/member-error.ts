import { recoveryAdvice } from '@quorate/ports';
import { RequestError, type ServerErrorCode } from '@quorate/protocol';

/** Reasons why a member could not fulfil a request, and what the client is told. */
const responses = {
  'no-leader': 'no-leader',
  'not-leader': 'not-leader',
  'leader-changed': 'leader-changed',
  stopped: 'stopped',
  timeout: 'request-timed-out',
  // No leader accepted the write, so it will never be applied.
  'not-proposed': 'context-deadline-exceeded',
  'timeout-leader-failed': 'request-timed-out-leader-failed',
  'timeout-connection-lost': 'request-timed-out-connection-lost',
  'timeout-applied-index': 'apply-too-slow',
  'timeout-leader-transfer': 'request-timed-out-leader-transfer',
  'request-too-large': 'request-too-large',
  'too-many-requests': 'too-many-requests',
  'no-space': 'no-space',
  'prefix-quota-exceeded': 'prefix-quota-exceeded',
  corrupt: 'corrupt',
  'member-id-exists': 'member-exists',
  'peer-url-exists': 'peer-url-exists',
  'member-not-found': 'member-not-found',
  'member-not-learner': 'member-not-learner',
  'learner-not-ready': 'learner-not-ready',
  'too-many-learners': 'too-many-learners',
  'not-enough-started-members': 'member-not-enough-started',
  unhealthy: 'unhealthy',
  'bad-leader-transferee': 'bad-leader-transferee',
  'not-primary-lessor': 'not-primary-lessor',
  'wrong-downgrade-version-format': 'wrong-downgrade-version-format',
  'invalid-downgrade-target-version': 'invalid-downgrade-target-version',
  'cluster-version-unavailable': 'cluster-version-unavailable',
  'downgrade-in-process': 'downgrade-in-progress',
  'unknown-method': 'unknown-method',
} as const satisfies Record<string, ServerErrorCode>;

export type MemberErrorCode = keyof typeof responses;

/** A request that the member or the cluster refused or could not finish. */
export class MemberError extends RequestError<MemberErrorCode> {
  override readonly name = 'MemberError';

  constructor(code: MemberErrorCode, options?: ErrorOptions & { readonly detail?: string }) {
    super(code, responses[code], options?.detail, options);
  }
}

/**
 * The member must stop: its files are damaged, its log contradicts the database, or its disk failed. The message names
 * the place and says what to do.
 */
export class FatalMemberError extends Error {
  override readonly name = 'FatalMemberError';
  readonly code = 'fatal';
}

/** The log lacks something that it must have had. */
export class IncompleteLogError extends FatalMemberError {}

/** Advice for a log and a database that do not belong together. The database alone is enough to start a new cluster. */
export const mismatchAdvice = `${recoveryAdvice} (\`--skip-hash-check\` takes the database file itself for a snapshot)`;

/**
 * Explains a violated invariant to the operator. Usually the files were restored from an old copy, or the disk lost
 * data that it had reported as synced.
 */
export function explained(error: unknown, memberDirectory: string): unknown {
  if (!(error instanceof Error && error.name === 'InvariantError')) return error;
  return new FatalMemberError(
    `this member cannot continue (${error.message}): the files in ${memberDirectory} may be an old copy, or those of a disk that ` +
      `lost data. If it was the leader, those of a member that elected it may be so instead; ${recoveryAdvice}`,
    { cause: error },
  );
}
