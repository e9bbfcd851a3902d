import { type EtcdError, isEtcdError } from '@quorate/client/raw';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { statusCodeNames } from '@quorate/protocol';
import type { CommandContext } from '../command-spec.ts';
import { CtlError, exitCode } from '../ctl-error.ts';
import { noResponseFrom } from './connection-reasons.ts';

const requestTooLarge =
  'The limit is the --max-request-bytes of the server, 1.5 MiB by default. Store less in a request, or raise it on every member.';

/** Hints on what to try next, by the client's error code. */
const hints: Readonly<Record<string, string>> = {
  'auth-failed': 'Check the name and the password of --user.',
  'user-empty': 'The cluster requires authentication: add --user name:password.',
  'permission-denied':
    'The user has no role with this permission. `tree` shows the keys that they may read, and `role grant-permission` adds more.',
  compacted: 'Older revisions were compacted: omit --rev, or use the revision that `endpoint status -w json` shows.',
  'no-space':
    'If `alarm list` shows NOSPACE, the database has reached its quota: `usage` shows what fills it and what helps, then `alarm disarm`. Otherwise the member is short of memory (metric quorate_memory_is_short): delete keys and compact, or raise its --memory-limit.',
  'prefix-quota-exceeded':
    '`usage PREFIX` shows what fills it. Deleted keys take their space until the next compaction.',
  'request-too-large': requestTooLarge,
  'lease-not-found': 'It has expired or was revoked. `lease list` shows the active leases.',
  'not-leader': 'Ask the leader: `endpoint status --cluster` shows which member that is.',
  'root-user-missing': 'First `user add root`, then `auth enable`.',
  'invalid-auth-mgmt': 'The user root and the role root are needed while authentication is on: see `auth disable`.',
  'permission-not-granted': 'Give the range exactly as it was granted, with --prefix or --from-key: see `role get`.',
  'member-not-found': 'Give a name or an ID that `member list` shows.',
  'bad-leader-transferee': 'Give a name or an ID that `member list` shows. A learner cannot lead.',
  unhealthy: 'A member is down or has just connected. Wait a few seconds, or remove a lost member before you add one.',
  'learner-not-ready': 'The learner is still copying the data, or is not running. Try again once it has caught up.',
  unimplemented: 'The server is too old for this command.',
};

/** Permissions of roles are for keys. Everything else is up to administrators. */
const isForAdministrators = /\.(Auth|Cluster|Maintenance|Activity)\/|\/Compact$/;
const administratorNeeded = 'An administrator has to do this: a user with the role root.';

/** gRPC's status for cancelled calls. */
const cancelled = 1;

/** Errors without a response. etcd's tools report all of them as an exceeded deadline. */
const withoutResponse = new Set<string>(['timeout', 'unreachable']);

const check = 'The change may have been made all the same, or may still be: check before you repeat it.';

function mayHaveChanged({ method = '', mayHaveExecuted }: EtcdError): boolean {
  return mayHaveExecuted && /\.KV\/(Put|DeleteRange|Txn)$/.test(method);
}

/**
 * Converts a client error to the one that etcd's tools report. Returns any other error unchanged.
 *
 * @param asked the endpoint, if the call was for only one
 */
export function explainError(error: unknown, { flags }: CommandContext, asked?: string): unknown {
  if (!isEtcdError(error)) return error;
  if (error.code === 'aborted') return new CtlError(exitCode.interrupted, 'context canceled');
  const isLogin = error.method?.endsWith('/Authenticate') === true;
  if (withoutResponse.has(error.code) || isCutAtDeadline(error)) {
    const isDiscovered = flags.has('discovery-srv') && flags.string('discovery-srv') !== '';
    const isGiven = flags.has('endpoints') && !isDiscovered;
    const endpoints = isGiven ? flags.strings('endpoints') : [error.endpoint ?? 'the endpoints of --discovery-srv'];
    const why = noResponseFrom(asked ? [asked] : endpoints, reasonsOf(error));
    const hint = isLogin ? why.replaceAll('--command-timeout', '--dial-timeout') : why;
    return new CtlError(
      exitCode.error,
      'context deadline exceeded',
      mayHaveChanged(error) ? `${hint}\n${check}` : hint,
    );
  }
  // Without a token, the connection cannot be used.
  const code = isLogin ? exitCode.badConnection : exitCode.error;
  return new CtlError(code, statusText(error), hintFor(error, flags));
}

function hintFor(error: EtcdError, flags: CommandContext['flags']): string | undefined {
  if (error.code === 'invalid-auth-token') {
    // After a login with a password, the client has got a new token and tried again.
    const isGiven = flags.has('auth-jwt-token') && flags.string('auth-jwt-token') !== '';
    return adviceOf(isGiven ? 'hint/given-token' : 'hint/token-keys');
  }
  // The server's gRPC refuses what is far above the limit before etcd's own check.
  if (serverText(error).startsWith('grpc: received message larger than max')) return requestTooLarge;
  const isRefused = error.code === 'permission-denied' && isForAdministrators.test(error.method ?? '');
  return isRefused ? administratorNeeded : hints[error.code];
}

/** The reason why each endpoint could not be connected, one per line. */
function reasonsOf(error: EtcdError): string {
  if (error.code !== 'unreachable') return '';
  // If an attempt failed, the error names its endpoint. Otherwise the message lists all reasons after its first line.
  if (error.endpoint !== undefined) return `${error.endpoint}: ${serverText(error)}`;
  return error.message.slice(error.message.indexOf('\n') + 1);
}

/** The server also knows the deadline, and cancels the call itself if its timer fires first. */
function isCutAtDeadline({ code, grpcCode }: EtcdError): boolean {
  return code === 'unavailable' && grpcCode === cancelled;
}

/** The server's message. If it is not one of etcd's own, etcd's tools print the gRPC status with it. */
function statusText(error: EtcdError): string {
  const text = serverText(error);
  const isFromCall = error.method !== undefined && !text.startsWith('etcdserver: ');
  return isFromCall ? `rpc error: code = ${statusCodeNames[error.grpcCode] ?? 'Unknown'} desc = ${text}` : text;
}

/** The server's message, without the prefix that the client adds. */
export function serverText(error: EtcdError): string {
  const prefix = `${error.method} at ${error.endpoint ?? 'no endpoint'}: `;
  return error.message.startsWith(prefix) ? error.message.slice(prefix.length) : error.message;
}
