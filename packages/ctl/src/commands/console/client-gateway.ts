import { type Connection, type EtcdError, isEtcdError, prefix } from '@quorate/client/raw';
import {
  type AnyMethod,
  type Call,
  GrpcServer,
  type HttpHandler,
  RpcError,
  type StatusCode,
  streaming,
  unary,
} from '@quorate/grpc-server';
import { gatewayHandler } from '@quorate/grpc-server/http';
import { type MethodDescriptor, methods, services, type UsageRequest } from '@quorate/protocol';

/** Read-only methods. They are retried on failure, and are the only ones that a read-only console allows. */
const reading = new Set([
  ...['Range', 'Watch', 'MemberList', 'Status', 'Hash', 'HashKV', 'Snapshot', 'LeaseLeases', 'LeaseTimeToLive'],
  ...['Authenticate', 'AuthStatus', 'UserGet', 'UserList', 'RoleGet', 'RoleList', 'Leader', 'Observe', 'Diff'],
]);

/** Maximum size of a request body in bytes: etcd's default request limit plus overhead. */
const receiveBytesMax = 2_097_152;

/** No time limit here: the caller decides how long to wait. */
const timeoutMs = Number.POSITIVE_INFINITY;

export interface ClientGatewayOptions {
  /** Returns the connection for a request's auth token. */
  readonly connect: (token: string | undefined) => Connection;
  /** The member to send requests to. By default, any member answers. */
  readonly endpoint?: string | undefined;
  readonly readOnly: boolean;
}

export interface ClientGateway {
  readonly server: GrpcServer;
  readonly json: HttpHandler;
}

/**
 * Serves any cluster that is reachable over gRPC, also through etcd's JSON gateway. The JSON has the same form for all
 * versions, and it works even if the cluster's own gateway is disabled.
 */
export function clientGateway(options: ClientGatewayOptions): ClientGateway {
  const forwarded = [...methods.values()].map((method) =>
    method.clientStreaming || method.serverStreaming ? forwardStream(method, options) : forwardUnary(method, options),
  );
  const server = new GrpcServer({ methods: forwarded, receiveBytesMax });
  return { server, json: gatewayHandler(server, { receiveBytesMax }) };
}

function forwardUnary(method: MethodDescriptor, options: ClientGatewayOptions): AnyMethod {
  const { connect, endpoint, readOnly } = options;
  return unary(method, async (request, _raw, call) => {
    if (readOnly && !isReading(method, request)) throw refused();
    const kind = reading.has(method.name) ? 'read' : 'write';
    try {
      const { transport } = connect(tokenOf(call));
      return await transport.unary(method, request, kind, { signal: call.signal, endpoint, timeoutMs });
    } catch (error) {
      const mayScan = method.path === services['quoratepb.Usage'].Status.path && (request as UsageRequest).mayScan;
      if (!mayScan || !isEtcdError(error) || error.code !== 'unimplemented') throw toRpcError(error);
      return await scan(connect(tokenOf(call)), request as UsageRequest, call.signal);
    }
  });
}

/** Answers `quoratepb.Usage` for an etcd. */
async function scan(connection: Connection, request: UsageRequest, signal: AbortSignal): Promise<object> {
  const [{ EtcdClient }, { scanUsage }] = await Promise.all([
    import('@quorate/client'),
    import('../usage/scan-usage.ts'),
  ]);
  return await scanUsage(new EtcdClient(connection), request, [prefix(request.prefix)], signal).catch((error) => {
    throw toRpcError(error);
  });
}

function forwardStream(method: MethodDescriptor, options: ClientGatewayOptions): AnyMethod {
  const { connect, endpoint, readOnly } = options;
  return streaming(method, (call) => {
    if (readOnly && !reading.has(method.name)) throw refused();
    const opened = connect(tokenOf(call)).transport.stream(
      method,
      { signal: call.signal, endpoint, requireLeader: false },
      {
        message: (response) => {
          const readOn = () => void opened.then((stream) => stream.read());
          if (call.write(method.response.encode(response))) readOn();
          else void call.drained().then(readOn);
        },
        end: (error) => (error === undefined ? call.end() : call.fail(toRpcError(error))),
      },
    );
    opened.then(
      (stream) => stream.read(),
      (error) => call.fail(toRpcError(error)),
    );
    return {
      message: async (request) => (await opened).write(request),
      halfClose: () => void opened.then((stream) => stream.finish()).catch(() => undefined),
    };
  });
}

/** Whether a request only reads. For `Alarm`, this depends on its action. */
function isReading({ name }: MethodDescriptor, request: object): boolean {
  return reading.has(name) || (name === 'Alarm' && 'action' in request && request.action === 0);
}

function refused(): RpcError {
  return new RpcError(7, 'this console is read-only: start quoratectl console without --read-only');
}

export function tokenOf(call: Pick<Call, 'header'>): string | undefined {
  return call.header('authorization')?.replace(/^Bearer /, '');
}

/** Restores the status as the cluster sent it, without the prefix that the client adds to the message. */
function toRpcError(error: unknown): RpcError {
  if (!isEtcdError(error)) return new RpcError(13, String(error), { cause: error });
  const { message, method, endpoint, grpcCode } = error satisfies EtcdError;
  return new RpcError(grpcCode as StatusCode, message.replace(`${method} at ${endpoint}: `, ''), { cause: error });
}
