// A server or a client on a socket.

export { type ClientHandler, Http2ClientConnection } from './connection/client-connection.ts';
export type { Http2Connection } from './connection/connection.ts';
export type { CloseReason, ConnectionOptions, ConnectionStats } from './connection/connection-options.ts';
export { Http2ServerConnection, type ServerHandler } from './connection/server-connection.ts';
export { speaksHttp2 } from './frame/frame.ts';
export { ErrorCode, errorCodeName, Http2Error } from './frame/http2-error.ts';
export type { RequestHeaders, ResponseHeaders } from './headers/request-headers.ts';
export { encodeHeaderBlock, type HeaderBlock, type OutgoingHeaders } from './hpack/header-block.ts';
export type { HeaderField } from './hpack/header-entry.ts';
export type {
  ClientStream,
  Http2Stream,
  ResponseHandler,
  ServerStream,
  StreamHandler,
} from './stream/stream.ts';
export { SocketTransport } from './transport/socket-transport.ts';

// Limits, counters and clock, for tuning and monitoring a server.

export { type Http2Clock, type Http2Timer, systemClock } from './limits/clock.ts';
export { type Http2Counter, http2Counters } from './limits/http2-counter.ts';
export { defaultLimits, type Http2Limits } from './limits/http2-limits.ts';

// For other byte streams.

export { adoptChunk, readSocket } from './transport/read-socket.ts';
export type { Transport, TransportHandler } from './transport/transport.ts';
