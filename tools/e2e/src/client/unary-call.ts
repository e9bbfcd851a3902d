import {
  type CallOptions,
  type ChannelCredentials,
  type ChannelOptions,
  Client,
  credentials,
  Metadata,
  type ServiceError,
} from '@grpc/grpc-js';
import type { MessageCodec } from '@quorate/protocol';

/** A client's certificates in PEM format. */
export interface ClientCertificates {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

/** A gRPC method: its path, and the codecs of its request and response. */
export interface UnaryMethod<Request, Response> {
  readonly path: string;
  readonly request: MessageCodec<Request>;
  readonly response: MessageCodec<Response>;
}

/** Opens a channel that reconnects quickly to an endpoint (`http://host:port`, or `https://…` with certificates). */
export function openChannel(endpoint: string, certificates?: ClientCertificates, options: ChannelOptions = {}): Client {
  return new Client(endpoint.replace(/^https?:\/\//, ''), credentialsOf(certificates), {
    'grpc.initial_reconnect_backoff_ms': 20,
    'grpc.max_reconnect_backoff_ms': 200,
    'grpc.max_receive_message_length': -1,
    // Each client has a connection of its own, as if it were another program.
    'grpc.use_local_subchannel_pool': 1,
    // grpc-js sends this as the TLS server name, which Node does not allow to be an IP address.
    ...(certificates === undefined ? {} : { 'grpc.ssl_target_name_override': 'localhost' }),
    ...options,
  });
}

function credentialsOf(certificates: ClientCertificates | undefined): ChannelCredentials {
  if (certificates === undefined) return credentials.createInsecure();
  const { ca, cert, key } = certificates;
  const bytes = (pem: string | undefined) => (pem === undefined ? null : Buffer.from(pem));
  return credentials.createSsl(Buffer.from(ca), bytes(key), bytes(cert));
}

/** Calls a method, with a token if there is one. Rejects with a gRPC `ServiceError`. */
export function callUnary<Request, Response>(
  channel: Client,
  method: UnaryMethod<Request, Response>,
  request: Request,
  options: CallOptions = {},
  token?: string,
): Promise<Response> {
  const metadata = new Metadata();
  if (token !== undefined) metadata.set('token', token);
  return new Promise((resolve, reject) => {
    channel.makeUnaryRequest(
      method.path,
      (message: Request) => Buffer.from(method.request.encode(message)),
      (bytes: Buffer) => method.response.decode(bytes),
      request,
      metadata,
      options,
      (error: ServiceError | null, response?: Response) => {
        if (error !== null) reject(error);
        else if (response === undefined) reject(new Error(`${method.path} answered nothing`));
        else resolve(response);
      },
    );
  });
}
