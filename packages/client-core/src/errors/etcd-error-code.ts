import { knownErrors, serverErrors } from '@quorate/protocol';

type KnownErrorCode = keyof typeof knownErrors;

/**
 * Maps etcd's error texts to codes. Only the text identifies an error; the gRPC status does not, since some errors
 * arrive as Unknown.
 */
export const serverErrorCodes: Readonly<Record<string, KnownErrorCode>> = {
  ...Object.fromEntries(Object.entries(knownErrors).map(([code, [, text]]) => [text, code as KnownErrorCode])),
  [serverErrors['no-password-user'][1]]: 'auth-failed',
};

/** Errors that the client itself detects. */
export type ClientErrorCode =
  /** The caller's signal fired. */
  | 'aborted'
  /** The call exceeded its time limit. */
  | 'timeout'
  /** No endpoint could be reached. Nothing was sent. */
  | 'unreachable'
  /** Raft dropped the write because it had no leader or leadership was being transferred. The write was not stored. */
  | 'proposal-dropped'
  /** The connection broke, or the server could not answer. */
  | 'unavailable'
  /** The client was closed. */
  | 'closed'
  /** The lease or the session has ended. */
  | 'lease-lost'
  /** The server does not implement this RPC. */
  | 'unimplemented'
  /** The message exceeds a size limit of the client or the server. */
  | 'message-too-large'
  /** The write would exceed a `--quota-prefix` of the member, and was not stored. The message names the prefix. */
  | 'prefix-quota-exceeded'
  /** Every endpoint answered with a revision older than one already seen. */
  | 'stale-read'
  /** The cluster is not the one that a watch has followed: it was started empty, restored or replaced. */
  | 'history-changed'
  /** A transaction ran into too many conflicts, or a copy into keys that its source does not have. */
  | 'conflict'
  /** Someone else holds the lock. */
  | 'locked'
  /** The candidate is not the leader, or no longer is. */
  | 'not-elected'
  /** The value is not valid JSON. */
  | 'not-json'
  /** An argument that every server would reject. */
  | 'invalid-argument'
  /** A server error without a code of its own. The message is the server's. */
  | 'unknown';

/** Stable names for everything that can go wrong. */
export type EtcdErrorCode = KnownErrorCode | ClientErrorCode;
