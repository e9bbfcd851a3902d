import type { MethodDescriptor } from '@quorate/protocol';
import {
  BodyTooLargeError,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  readBody,
} from '../http/http-message.ts';
import type { EncodedMessage, StreamedMessage } from '../message/framing.ts';
import { ReceiveBuffer } from '../message/receive-buffer.ts';
import type { LocalCall } from '../rpc/local-call.ts';
import { isRpcError, RpcError, toRpcError } from '../status/rpc-error.ts';
import { httpStatusOf, StatusCode } from '../status/status-code.ts';
import type { GrpcServer } from '../transport/grpc-server.ts';
import { JsonConversion } from './json-conversion.ts';
import { JsonMappingError } from './json-reader.ts';
import { JsonSplitter } from './json-splitter.ts';
import { gatewayMethod } from './routes.ts';

/**
 * JSON bytes allowed per byte of message: base64 makes data a third longer, and field names and white space take room.
 */
const jsonBytesPerMessageByte = 2;

export interface GatewayOptions {
  /** Largest gRPC message that a request may encode, in bytes. Default 2 MiB. */
  readonly receiveBytesMax?: number;
}

/**
 * etcd's JSON gateway: turns `POST /v3/…` into calls of a gRPC server, subject to the same gates, deadlines and limits
 * as any other call. Streaming methods answer one JSON object per line. Client-streaming methods accept several
 * objects, one after the other.
 */
export function gatewayHandler(server: GrpcServer, options: GatewayOptions = {}): HttpHandler {
  const conversion = new JsonConversion(server.sharing);
  const jsonBytesMax = (options.receiveBytesMax ?? 2_097_152) * jsonBytesPerMessageByte;
  return async (request) => {
    const method = gatewayMethod(request.path);
    if (method === undefined) return errorResponse(new RpcError(StatusCode.NotFound, 'Not Found'));
    if (request.method !== 'POST') return errorResponse(new RpcError(StatusCode.Unimplemented, 'Method Not Allowed'));
    try {
      const call = server.call(method.path, { ...request.peer, viaGateway: true }, metadataOf(request));
      const onAbort = () => call.cancel(new RpcError(StatusCode.Canceled, 'context canceled'));
      request.signal.addEventListener('abort', onAbort, { once: true });
      if (request.signal.aborted) onAbort();
      if (method.clientStreaming) {
        call.openStream();
        void forwardRequests(method, call, request, conversion, jsonBytesMax);
      } else {
        await forwardRequest(method, call, request, conversion, jsonBytesMax);
      }
      return method.serverStreaming
        ? await streamResponse(method, call, conversion)
        : await unaryResponse(method, call, conversion);
    } catch (error) {
      return errorResponse(toGatewayError(error));
    }
  };
}

/** The headers passed on to the call: authorization, the deadline, and everything marked as metadata. */
function metadataOf(request: HttpRequest): ReadonlyMap<string, string> {
  const metadata = new Map<string, string>();
  for (const [name, value] of request.headers()) {
    if (name === 'authorization' || name === 'grpc-timeout') metadata.set(name, value);
    else if (name.startsWith('grpc-metadata-')) metadata.set(name.slice('grpc-metadata-'.length), value);
  }
  return metadata;
}

async function forwardRequest(
  method: MethodDescriptor,
  call: LocalCall,
  request: HttpRequest,
  conversion: JsonConversion,
  bytesMax: number,
): Promise<void> {
  try {
    const body = Buffer.from(await readBody(request, bytesMax)).toString('utf8');
    call.request(await conversion.toMessage(method.request, body.trim() === '' ? '{}' : body, call));
  } catch (error) {
    call.fail(toGatewayError(error));
  }
}

/**
 * Forwards the requests of a stream one at a time, so that a client that sends faster than it is served has to wait.
 */
async function forwardRequests(
  method: MethodDescriptor,
  call: LocalCall,
  request: HttpRequest,
  conversion: JsonConversion,
  bytesMax: number,
): Promise<void> {
  const buffer = new ReceiveBuffer(request.memory);
  const splitter = new JsonSplitter(buffer, bytesMax);
  try {
    for await (const chunk of request.body) {
      for (const text of splitter.push(chunk)) {
        call.push(await conversion.toMessage(method.request, text, call));
        await call.taken();
      }
      if (call.ended) return;
    }
    const rest = splitter.rest();
    if (rest !== undefined) throw new JsonMappingError('the request body ends inside a JSON object');
    call.halfClose();
  } catch (error) {
    call.fail(toGatewayError(error));
  } finally {
    buffer.clear();
  }
}

async function unaryResponse(
  { response }: MethodDescriptor,
  call: LocalCall,
  conversion: JsonConversion,
): Promise<HttpResponse> {
  return {
    status: 200,
    headers: okHeaders,
    body: await conversion.toJson(response, await call.streamedResponse(), call),
  };
}

/** Waits for the first message, because until then an error can still set the HTTP status. */
async function streamResponse(
  { response }: MethodDescriptor,
  call: LocalCall,
  conversion: JsonConversion,
): Promise<HttpResponse> {
  const messages = call.encodedMessages()[Symbol.asyncIterator]();
  let isWithinLine = false;
  async function* lineOf(message: EncodedMessage | StreamedMessage): AsyncIterable<Uint8Array> {
    const json = await conversion.toJson(response, message, call);
    if (typeof json === 'string') return yield Buffer.from(`{"result":${json}}\n`);
    yield Buffer.from('{"result":');
    isWithinLine = true;
    yield* json;
    isWithinLine = false;
    yield Buffer.from('}\n');
  }
  let first: IteratorResult<EncodedMessage | StreamedMessage>;
  try {
    first = await messages.next();
  } catch (error) {
    const status = toGatewayError(error);
    return { status: httpStatusOf(status.code), headers: okHeaders, body: line({ error: describe(status) }) };
  }
  async function* lines(): AsyncIterable<Uint8Array> {
    try {
      for (let next = first; next.done !== true; next = await messages.next()) yield* lineOf(next.value);
    } catch (error) {
      if (isWithinLine) yield Buffer.from('\n');
      yield line({ error: describe(toGatewayError(error)) });
    } finally {
      call.cancel(new RpcError(StatusCode.Canceled, 'context canceled'));
    }
  }
  return { status: 200, headers: okHeaders, body: lines() };
}

const okHeaders = { 'content-type': 'application/json', 'grpc-metadata-content-type': 'application/grpc' };

function errorResponse(error: RpcError): HttpResponse {
  return {
    status: httpStatusOf(error.code),
    headers: { 'content-type': 'application/json' },
    body: jsonText(describe(error)),
  };
}

function describe({ code, message }: RpcError) {
  return { code, message };
}

function toGatewayError(error: unknown): RpcError {
  if (isRpcError(error)) return error;
  if (error instanceof JsonMappingError) {
    return new RpcError(StatusCode.InvalidArgument, error.message, { cause: error });
  }
  if (error instanceof BodyTooLargeError) {
    return new RpcError(StatusCode.ResourceExhausted, error.message, { cause: error });
  }
  return toRpcError(error);
}

function line(json: unknown): Uint8Array {
  return Buffer.from(`${jsonText(json)}\n`);
}

function jsonText(json: unknown): string {
  return JSON.stringify(json);
}
