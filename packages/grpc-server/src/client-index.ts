// The light gRPC client of the proxy and of short commands, and the framing of messages.

export { handshake, openHttp2 } from './client/handshake.ts';
export {
  callHeaders,
  type MessageLimits,
  NoResponseError,
  type ReplyHandler,
  UpstreamCall,
} from './client/upstream-call.ts';
export { type EncodedMessage, messageBytes, type StreamedMessage } from './message/framing.ts';
