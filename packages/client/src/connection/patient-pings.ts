import { subscribe } from 'node:diagnostics_channel';
import type { ClientHttp2Stream, Http2Session } from 'node:http2';
import type { Socket } from 'node:net';
import type { ChannelCredentials, ChannelOptions } from '@grpc/grpc-js';
import { delayMsMax, hostRuntime, Liveness } from '@quorate/client-core';
import { InspectedCredentials } from './inspected-credentials.ts';

type OnReply = (error: Error | null) => void;

const onSession = Symbol('onSession');
const seenSessions = new WeakSet<Http2Session>();
let isSubscribed = false;

/**
 * The arguments for a channel whose pings are judged by {@link Liveness}. grpc-js alone drops a connection whose reply
 * is late, however much data arrives meanwhile. Its own limit is raised, so that `Liveness` decides first.
 */
export function withPatientPings(
  credentials: ChannelCredentials,
  options: ChannelOptions,
): [ChannelCredentials, ChannelOptions] {
  const { 'grpc.keepalive_time_ms': intervalMs = 0, 'grpc.keepalive_timeout_ms': timeoutMs = 0 } = options;
  if (!(intervalMs > 0 && intervalMs <= delayMsMax)) return [credentials, options];
  if (!isSubscribed) subscribe('http2.client.stream.created', onStreamCreated);
  isSubscribed = true;
  const inspect = (socket: Socket) => {
    Reflect.set(socket, onSession, (session: Http2Session) => takeOverPings(session, socket, intervalMs, timeoutMs));
    return undefined;
  };
  const lastResortMs = Math.min(2 * (intervalMs + timeoutMs), delayMsMax);
  return [new InspectedCredentials(credentials, inspect), { ...options, 'grpc.keepalive_timeout_ms': lastResortMs }];
}

function takeOverPings(session: Http2Session, socket: Socket, intervalMs: number, timeoutMs: number): void {
  const send = session.ping.bind(session);
  // A ping fails only with its session, and grpc-js learns of that by itself.
  const ping = (onReply: () => void) => send((error) => error === null && onReply());
  const bytesReceived = () => socket.bytesRead;
  const liveness = new Liveness({ intervalMs, timeoutMs, bytesReceived, ping }, hostRuntime.clock);
  session.once('close', () => liveness.stop());
  socket.once('close', () => liveness.stop());
  Object.assign(session, {
    ping(onReply: OnReply): boolean {
      liveness.ask((isAlive) => onReply(isAlive ? null : new Error('nothing arrives')));
      return true;
    },
  });
}

/** grpc-js shows its sessions to nobody, but Node announces each stream. No ping precedes the first. */
function onStreamCreated(message: unknown): void {
  const { session } = (message as { stream: ClientHttp2Stream }).stream;
  if (session === undefined || seenSessions.has(session)) return;
  seenSessions.add(session);
  // This is only a proxy of the socket, which passes on its properties.
  Reflect.get(session.socket ?? {}, onSession)?.(session);
}
