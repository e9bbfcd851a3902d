import { isTooDeep, RpcError, toRpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { MessageDecoder, StreamReceiver, UnaryHandler } from './method.ts';
import type { ServerCall } from './server-call.ts';

/** Runs the gates, which may refuse a call before its request is decoded. Returns a promise if one holds it back. */
export function passGates(call: ServerCall, raw?: Uint8Array, from = 0): Promise<void> | undefined {
  const { gates } = call.core;
  for (let i = from; i < gates.length; i++) {
    const held = (gates[i] as (call: ServerCall, raw?: Uint8Array) => unknown)(call, raw);
    if (held instanceof Promise && call.method.kind === 'unary') return held.then(() => passGates(call, raw, i + 1));
  }
  return undefined;
}

/** Decodes a message. Malformed bytes end the call with the same error as in grpc-go. */
export function decodeRequest<Request>(decoder: MessageDecoder<Request>, raw: Uint8Array): Request {
  try {
    return decoder.decode(raw);
  } catch (error) {
    if (isTooDeep(error)) throw toRpcError(error);
    const reason = error instanceof Error ? error.message : String(error);
    throw new RpcError(StatusCode.Internal, `grpc: error unmarshalling request: ${reason}`, { cause: error });
  }
}

/** Runs a unary call once its request has arrived. */
export function runUnary(call: ServerCall, raw: Uint8Array): void {
  call.countReceived(raw.length);
  handleUnary(call, raw, false);
}

function handleAfter(held: Promise<void>, call: ServerCall, raw: Uint8Array): void {
  // Its request is kept, so it counts against its client's limit even if it is cancelled.
  call.isHandling = true;
  call.watchDeadline();
  held.then(
    () => (call.ended ? call.fail(undefined) : handleUnary(call, raw, true)),
    (error) => call.fail(error),
  );
}

function handleUnary(call: ServerCall, raw: Uint8Array, hasPassed: boolean): void {
  const { definition } = call.registered;
  let response: ReturnType<UnaryHandler<unknown>>;
  try {
    if (definition.kind !== 'unary') throw new TypeError(`${definition.path} is not a unary method`);
    const held = hasPassed ? undefined : passGates(call, raw);
    if (held !== undefined) {
      handleAfter(held, call, raw);
      return;
    }
    const request = decodeRequest(definition.request, raw);
    call.decodedRequest = request;
    call.isHandling = true;
    response = definition.handle(request, raw, call);
  } catch (error) {
    call.fail(error);
    return;
  }
  if (response === undefined) {
    call.watchDeadline();
  } else if (response instanceof Promise) {
    call.watchDeadline();
    response.then(
      (message) => call.respond(message),
      (error) => call.fail(error),
    );
  } else {
    call.respond(response);
  }
}

/** Opens a streaming call. Returns `undefined` if it was refused. */
export function openStream(call: ServerCall): StreamReceiver<unknown> | undefined {
  const { definition } = call.registered;
  try {
    if (definition.kind === 'unary') throw new TypeError(`${definition.path} is not a streaming method`);
    const refusal = call.core.streamRefusal?.(definition.path);
    if (refusal !== undefined) throw refusal;
    void passGates(call);
    const receiver = definition.open(call);
    call.core.streamOpened(call);
    call.watchDeadline();
    return receiver;
  } catch (error) {
    call.fail(error);
    return undefined;
  }
}
