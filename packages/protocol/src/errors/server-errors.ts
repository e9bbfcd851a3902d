import { StatusCode } from './status-code.ts';

const {
  Canceled,
  DataLoss,
  DeadlineExceeded,
  FailedPrecondition,
  InvalidArgument,
  NotFound,
  OutOfRange,
  PermissionDenied,
  ResourceExhausted,
  Unauthenticated,
  Unavailable,
  Unknown,
} = StatusCode;

type Row = readonly [status: StatusCode, text: string];

/**
 * The errors that etcd's clients know, by code, with the gRPC status and the text that a server sends. Clients tell
 * errors apart by text, so the texts must match exactly.
 */
export const knownErrors = {
  'empty-key': [InvalidArgument, 'etcdserver: key is not provided'],
  'key-not-found': [InvalidArgument, 'etcdserver: key not found'],
  'value-provided': [InvalidArgument, 'etcdserver: value is provided'],
  'lease-provided': [InvalidArgument, 'etcdserver: lease is provided'],
  'too-many-ops': [InvalidArgument, 'etcdserver: too many operations in txn request'],
  'duplicate-key': [InvalidArgument, 'etcdserver: duplicate key given in txn request'],
  'invalid-client-api-version': [InvalidArgument, 'etcdserver: invalid client api version'],
  'invalid-sort-option': [InvalidArgument, 'etcdserver: invalid sort option'],
  compacted: [OutOfRange, 'etcdserver: mvcc: required revision has been compacted'],
  'future-revision': [OutOfRange, 'etcdserver: mvcc: required revision is a future revision'],
  'no-space': [ResourceExhausted, 'etcdserver: mvcc: database space exceeded'],
  'lease-not-found': [NotFound, 'etcdserver: requested lease not found'],
  'lease-exists': [FailedPrecondition, 'etcdserver: lease already exists'],
  'lease-ttl-too-large': [OutOfRange, 'etcdserver: too large lease TTL'],
  'watch-canceled': [Canceled, 'etcdserver: watch canceled'],
  'member-exists': [FailedPrecondition, 'etcdserver: member ID already exist'],
  'peer-url-exists': [FailedPrecondition, 'etcdserver: Peer URLs already exists'],
  // etcd defines the next two as FailedPrecondition and ResourceExhausted, but sends them as Unknown.
  'member-not-enough-started': [Unknown, 'etcdserver: re-configuration failed due to not enough started members'],
  'too-many-requests': [Unknown, 'etcdserver: too many requests'],
  'member-bad-urls': [InvalidArgument, 'etcdserver: given member URLs are invalid'],
  'member-not-found': [NotFound, 'etcdserver: member not found'],
  'member-not-learner': [FailedPrecondition, 'etcdserver: can only promote a learner member'],
  'learner-not-ready': [
    FailedPrecondition,
    'etcdserver: can only promote a learner member which is in sync with leader',
  ],
  'too-many-learners': [FailedPrecondition, 'etcdserver: too many learner members in cluster'],
  'cluster-id-mismatch': [FailedPrecondition, 'etcdserver: cluster ID mismatch'],
  'request-too-large': [InvalidArgument, 'etcdserver: request is too large'],
  'root-user-missing': [FailedPrecondition, 'etcdserver: root user does not exist'],
  'root-role-missing': [FailedPrecondition, 'etcdserver: root user does not have root role'],
  'user-already-exists': [FailedPrecondition, 'etcdserver: user name already exists'],
  'user-empty': [InvalidArgument, 'etcdserver: user name is empty'],
  'user-not-found': [FailedPrecondition, 'etcdserver: user name not found'],
  'role-already-exists': [FailedPrecondition, 'etcdserver: role name already exists'],
  'role-not-found': [FailedPrecondition, 'etcdserver: role name not found'],
  'role-empty': [InvalidArgument, 'etcdserver: role name is empty'],
  'auth-failed': [InvalidArgument, 'etcdserver: authentication failed, invalid user ID or password'],
  'permission-not-given': [InvalidArgument, 'etcdserver: permission not given'],
  'permission-denied': [PermissionDenied, 'etcdserver: permission denied'],
  'role-not-granted': [FailedPrecondition, 'etcdserver: role is not granted to the user'],
  'permission-not-granted': [FailedPrecondition, 'etcdserver: permission is not granted to the role'],
  'auth-not-enabled': [FailedPrecondition, 'etcdserver: authentication is not enabled'],
  'invalid-auth-token': [Unauthenticated, 'etcdserver: invalid auth token'],
  'invalid-auth-mgmt': [InvalidArgument, 'etcdserver: invalid auth management'],
  'auth-revision-old': [InvalidArgument, 'etcdserver: revision of auth store is old'],
  'no-leader': [Unavailable, 'etcdserver: no leader'],
  'not-leader': [FailedPrecondition, 'etcdserver: not leader'],
  'leader-changed': [Unavailable, 'etcdserver: leader changed'],
  'not-capable': [FailedPrecondition, 'etcdserver: not capable'],
  stopped: [Unavailable, 'etcdserver: server stopped'],
  'request-timed-out': [Unavailable, 'etcdserver: request timed out'],
  'request-timed-out-leader-failed': [
    Unavailable,
    'etcdserver: request timed out, possibly due to previous leader failure',
  ],
  'request-timed-out-connection-lost': [Unavailable, 'etcdserver: request timed out, possibly due to connection lost'],
  'request-timed-out-leader-transfer': [Unknown, 'etcdserver: request timed out, leader transfer took too long'],
  'apply-too-slow': [Unavailable, 'etcdserver: request timed out, waiting for the applied index took too long'],
  unhealthy: [Unavailable, 'etcdserver: unhealthy cluster'],
  corrupt: [DataLoss, 'etcdserver: corrupt cluster'],
  'not-supported-for-learner': [FailedPrecondition, 'etcdserver: rpc not supported for learner'],
  'bad-leader-transferee': [FailedPrecondition, 'etcdserver: bad leader transferee'],
  'wrong-downgrade-version-format': [InvalidArgument, 'etcdserver: wrong downgrade target version format'],
  'invalid-downgrade-target-version': [InvalidArgument, 'etcdserver: invalid downgrade target version'],
  'cluster-version-unavailable': [FailedPrecondition, 'etcdserver: cluster version not found during downgrade'],
  'downgrade-in-progress': [FailedPrecondition, 'etcdserver: cluster has a downgrade job in progress'],
  'no-downgrade': [FailedPrecondition, 'etcdserver: no inflight downgrade job'],
  canceled: [Canceled, 'etcdserver: request canceled'],
  'deadline-exceeded': [DeadlineExceeded, 'etcdserver: context deadline exceeded'],
} as const satisfies Record<string, Row>;

/** Everything that a server answers: the errors that clients know, and those that they pass on as text. */
export const serverErrors = {
  ...knownErrors,
  // gRPC's own error, which etcd's server gives once the response is complete.
  'answer-too-large': [ResourceExhausted, 'grpc: trying to send message larger than max (2147483647 bytes)'],
  // etcd has neither of these two: the system ends it instead.
  'answer-beyond-memory': [
    ResourceExhausted,
    'etcdserver: the answer needs more memory than the member has for it; ask for fewer keys at a time',
  ],
  'deletion-beyond-memory': [
    ResourceExhausted,
    'etcdserver: the deletion needs more memory than the member has for it; delete fewer keys at a time',
  ],
  // Not ResourceExhausted, which proxies and the JSON gateway's clients take for a reason to try again.
  'prefix-quota-exceeded': [FailedPrecondition, 'etcdserver: prefix quota exceeded'],
  // Go's error for an expired deadline.
  'context-deadline-exceeded': [DeadlineExceeded, 'context deadline exceeded'],
  'no-password-user': [Unknown, 'auth: authentication failed, password was given for no password user'],
  'verify-only-key': [Unknown, 'auth: token signing attempted with verify-only key'],
  'not-primary-lessor': [Unknown, 'not a primary lessor'],
  'unknown-method': [Unknown, 'etcdserver: unknown method'],
  'store-closed': [Unknown, 'mvcc: closed'],
  'store-damaged': [DataLoss, 'mvcc: the database is damaged'],
} as const satisfies Record<string, Row>;

export type ServerErrorCode = keyof typeof serverErrors;
