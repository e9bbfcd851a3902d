// Requests to other members, and answers to theirs.

export type { DatabaseDownload } from './client/database-download.ts';
export { type HashAnswer, PeerClient, type RemoteCluster } from './client/peer-client.ts';
export { ForeignPeers } from './foreign-peers.ts';
export { type ClientTls, PeerHttp, type PeerHttpOptions } from './http/peer-request.ts';
export { HttpPeerTransport, type HttpPeerTransportOptions } from './http-peer-transport.ts';
export type { PeerIdentity } from './identity/peer-identity.ts';
export { Tickets } from './identity/tickets.ts';
export { type PeerListenerOptions, peerRequestListener } from './listener/peer-request-listener.ts';
export {
  type HashProvenance,
  type HashRangeRequest,
  PeerRequestError,
  type PeerRequests,
} from './listener/peer-requests.ts';
export type { PeerCounters } from './peer-counters.ts';
export { PeerError, type PeerErrorCode } from './peer-error.ts';

// Interfaces that the member implements.

export type { PeerHandler, SnapshotBody } from '@quorate/protocol';

// etcd's stream formats, for callers that read or write the streams themselves.

export { AppendStreamDecoder, AppendStreamEncoder } from './framing/append-stream.ts';
export { FramingError } from './framing/length-prefix.ts';
export { encodeMessages, MessageStreamDecoder } from './framing/message-stream.ts';
