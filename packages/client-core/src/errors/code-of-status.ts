import { serverErrors } from '@quorate/protocol';
import { type EtcdErrorCode, serverErrorCodes } from './etcd-error-code.ts';

/** The gRPC status with which a call ended. */
export interface CallStatus {
  readonly code: number;
  readonly details: string;
}

const knownTexts: ReadonlyMap<string, EtcdErrorCode> = new Map<string, EtcdErrorCode>([
  ...Object.entries(serverErrorCodes),
  ['raft proposal dropped', 'proposal-dropped'],
  // Go's errors. etcd 3.4 sends them with the status Unknown, if the call's deadline passes there first.
  ['context deadline exceeded', 'timeout'],
  ['context canceled', 'canceled'],
]);

/** Codes by gRPC status, for messages that are not etcd's. */
const codesByStatus: ReadonlyMap<number, EtcdErrorCode> = new Map([
  [1, 'canceled'],
  [3, 'invalid-argument'],
  [4, 'timeout'],
  [7, 'permission-denied'],
  [12, 'unimplemented'],
  [14, 'unavailable'],
  [16, 'invalid-auth-token'],
]);

/** The error code for a status. The text takes precedence, because etcd sends some errors with the status Unknown. */
export function codeOfStatus({ code, details }: CallStatus): EtcdErrorCode {
  const known = knownTexts.get(details);
  if (known !== undefined) return known;
  if (code === 8 && /larger than/i.test(details)) return 'message-too-large';
  if (details.startsWith(serverErrors['prefix-quota-exceeded'][1])) return 'prefix-quota-exceeded';
  return codesByStatus.get(code) ?? 'unknown';
}

/** The format in which Go prints a status. The cancel reasons of watches contain it. */
const printedStatus = /^rpc error: code = \w+ desc = (.*)$/s;

/** The error code for a watch's cancel reason. */
export function codeOfReason(reason: string): EtcdErrorCode {
  const text = printedStatus.exec(reason)?.[1] ?? reason;
  const known = knownTexts.get(text);
  if (known !== undefined) return known;
  return text.startsWith('mvcc: watcher range is empty') ? 'invalid-argument' : 'unknown';
}
