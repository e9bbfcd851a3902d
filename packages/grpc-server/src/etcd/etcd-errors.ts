import { RequestError, type ServerErrorCode, serverErrors } from '@quorate/protocol';
import { isRpcError, RpcError, toRpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';

const grpcCodeByText = new Map<string, StatusCode>(Object.values(serverErrors).map(([code, text]) => [text, code]));

/** Error texts without the server's prefix. A backend may use them, and clients get etcd's own for them. */
const codeByInnerText: ReadonlyMap<string, ServerErrorCode> = new Map([
  ['mvcc: required revision has been compacted', 'compacted'],
  ['mvcc: required revision is a future revision', 'future-revision'],
  ['mvcc: database space exceeded', 'no-space'],
  ['lease not found', 'lease-not-found'],
  ['lease already exists', 'lease-exists'],
  ['too large lease TTL', 'lease-ttl-too-large'],
]);

/** Creates one of etcd's errors, to be thrown. */
export function etcdError(name: ServerErrorCode, options?: ErrorOptions): RpcError {
  const [grpcCode, text] = serverErrors[name];
  return new RpcError(grpcCode, text, options);
}

/** The code that etcd sends with one of its own error texts; `undefined` for any other text. */
export function etcdCodeOf(text: string): StatusCode | undefined {
  return grpcCodeByText.get(text);
}

/**
 * Converts anything a backend throws to the error sent to the client. An `RpcError` stays as it is, and a
 * `RequestError` or one of etcd's texts gets its code. An aborted call is reported in the words of Go's contexts. An
 * error whose `code` is `corrupt` (a damaged file) becomes DataLoss, and everything else Unknown.
 */
export function toEtcdError(error: unknown): RpcError {
  if (isRpcError(error)) return error;
  if (!(error instanceof Error)) return toRpcError(error);
  const grpcCode = error instanceof RequestError ? error.grpcCode : etcdCodeOf(error.message);
  if (grpcCode !== undefined) return new RpcError(grpcCode, error.message, { cause: error });
  const known = codeByInnerText.get(error.message);
  if (known !== undefined) return etcdError(known, { cause: error });
  if ('code' in error && error.code === 'corrupt') {
    return new RpcError(StatusCode.DataLoss, error.message, { cause: error });
  }
  if (error.name === 'AbortError') return new RpcError(StatusCode.Canceled, 'context canceled', { cause: error });
  if (error.name === 'TimeoutError') return etcdError('context-deadline-exceeded', { cause: error });
  return toRpcError(error);
}
