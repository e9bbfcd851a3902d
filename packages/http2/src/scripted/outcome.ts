import { Flag, FrameType } from '../frame/frame.ts';
import { errorCodeName } from '../frame/http2-error.ts';
import { goAwayCodes, type RawClient, resets } from './raw-client.ts';
import { frame } from './raw-frames.ts';

/**
 * What happened to the bytes that a client sent: `accepted`, `stream 1: StreamClosed` or `connection: ProtocolError`.
 * Unless the connection ended, it has answered a PING afterwards. If it ended, it closed its transport after the
 * GOAWAY.
 */
export function outcome(client: RawClient, ...parts: readonly Uint8Array[]): string {
  const frames = client.exchange(...parts);
  const codes = goAwayCodes(frames);
  if (codes.length > 0) {
    const over = client.connection.closed && client.transport.ended;
    return `connection: ${codes.map(errorCodeName).join(', ')}${over ? '' : ' without an end'}`;
  }
  const responses = client.exchange(frame(FrameType.Ping, 0, 0, 'are you?'));
  const alive = responses.some((response) => response.type === FrameType.Ping && response.flags === Flag.Ack);
  if (!alive) return 'connection: silent';
  const reset = resets(frames).map(([streamId, code]) => `stream ${streamId}: ${errorCodeName(code)}`);
  return reset.length > 0 ? reset.join(', ') : 'accepted';
}
