// The gRPC client of the proxy and of the command line's short commands.

export { handshake } from './client/handshake.ts';
export {
  type AnswerHandler,
  callHeaders,
  type MessageLimits,
  NoAnswerError,
  UpstreamCall,
} from './client/upstream-call.ts';
