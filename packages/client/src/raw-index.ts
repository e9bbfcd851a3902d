/**
 * The layer below the client: every etcd RPC with its own messages. It is meant for programs that show or forward whole
 * responses, such as a command-line tool. Everyone else should use `EtcdClient`.
 */

export { type EndpointAddress, isTransient } from '@quorate/client-core';
export { prefixEnd } from '@quorate/protocol';
export type { CallOptions, StreamOptions } from './connection/call-options.ts';
export type { ClientOptions, Credentials, TlsOptions } from './connection/client-options.ts';
export { type Connection, createConnection, syncEndpoints } from './connection/connect.ts';
export { parseEndpoint, splitEndpoints } from './connection/endpoint-address.ts';
export { proxyFor } from './connection/proxy.ts';
export { readMessages } from './connection/read-messages.ts';
export type { StreamCall, StreamReader } from './connection/stream-call.ts';
export type { CallKind, Transport } from './connection/transport.ts';
export { EtcdError, isEtcdError } from './errors/etcd-error.ts';
export { errorFromStatus } from './errors/from-status.ts';
export { fromKey, type KeyRange, prefix } from './kv/key-range.ts';
export { currentEndpoint, mayBeStale } from './maintenance/current-endpoint.ts';
