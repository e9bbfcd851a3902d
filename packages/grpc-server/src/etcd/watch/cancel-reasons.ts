import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode, statusCodeNames } from '../../status/status-code.ts';
import { etcdError, toEtcdError } from '../etcd-errors.ts';

export const permissionDenied: string = etcdError('permission-denied').message;

/** Authentication errors that a cancelled watch reports by name, like damage. All others become "permission denied". */
const namedReasons = new Set<string>([
  etcdError('invalid-auth-token').message,
  etcdError('auth-revision-old').message,
  etcdError('user-empty').message,
]);

/** The reason for refusing a watch, in the format that etcd's clients look for. */
export function reasonOf(error: unknown): string {
  const given = toEtcdError(error);
  const isNamed = namedReasons.has(given.message) || given.code === etcdError('store-damaged').code;
  const { code, message } = isNamed ? given : etcdError('permission-denied');
  return rpcText(code, message);
}

function rpcText(code: StatusCode, message: string): string {
  return `rpc error: code = ${statusCodeNames[code]} desc = ${message}`;
}

export const revokedReason: string = reasonOf(etcdError('permission-denied'));

const noMemoryText =
  'etcdserver: no memory for another watcher; cancel some, use another member, or give this one more memory';

export const noMemoryReason: string = rpcText(StatusCode.ResourceExhausted, noMemoryText);

/** Ends a stream. With this code, clients open another one for their other watchers, perhaps at another member. */
export const noMemory: RpcError = new RpcError(StatusCode.Unavailable, noMemoryText);

export const tooLargeReason: string = rpcText(
  StatusCode.ResourceExhausted,
  'etcdserver: the events of one revision exceed the 2 GiB of a gRPC message; watch with fragments',
);
