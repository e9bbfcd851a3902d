import {
  type CallStatus,
  codeOfStatus as codeOfResponse,
  type EtcdErrorCode,
  mayHaveExecuted,
} from '@quorate/client-core';
import { CompactedError, EtcdError } from './etcd-error.ts';

/** The call that ended. */
export interface CallContext {
  readonly method: string;
  readonly endpoint: string | undefined;
  /** Whether the call only reads. Then nothing can have been executed. */
  readonly readOnly: boolean;
  /** Size of the encoded request, if known. */
  readonly requestBytes?: number | undefined;
}

/**
 * Message prefixes with which grpc-js reports that a request was not sent, or was rejected by the server's HTTP/2
 * layer.
 */
const notSentTexts = [
  'No connection established',
  'Name resolution failed',
  'Channel closed before call started',
  'Stream refused by server',
];

/** Message prefixes with which grpc-js reports that something other than etcd ended the stream, e.g. a proxy. */
const cutTexts = ['Received RST_STREAM', 'Call cancelled'];

/** The error code for a status, which may come from the server or from grpc-js. */
export function codeOfStatus(status: CallStatus): EtcdErrorCode {
  const { code, details } = status;
  if (code === 14 && notSentTexts.some((text) => details.startsWith(text))) return 'unreachable';
  return cutTexts.some((text) => details.startsWith(text)) ? 'unavailable' : codeOfResponse(status);
}

/** The error for a call that ended with a status other than OK. */
export function errorFromStatus(
  status: CallStatus,
  { method, endpoint, readOnly, requestBytes }: CallContext,
): EtcdError {
  const code = codeOfStatus(status);
  const respondRefused = code === 'message-too-large' && !wasRequestTooLarge(status.details, requestBytes);
  const init = {
    message: `${method} at ${endpoint ?? 'no endpoint'}: ${status.details || 'failed without a reason'}`,
    grpcCode: status.code,
    mayHaveExecuted: !readOnly && (respondRefused || mayHaveExecuted(code)),
    endpoint,
    method,
  };
  return code === 'compacted' ? new CompactedError(0, init) : new EtcdError(code, init);
}

/**
 * Whether it was certainly the request that was too large. The response may have been: this client, or a proxy on the
 * way, rejects it only after the request was executed. A receiver names the size, so the request is known by its own.
 */
function wasRequestTooLarge(details: string, requestBytes: number | undefined): boolean {
  const [, size] = /received message larger than max \((\d+) vs/i.exec(details) ?? [];
  return details.startsWith('Attempted to send') || (size !== undefined && Number(size) === requestBytes);
}
