import { createServer } from 'node:net';
import {
  encodeHeaderBlock,
  Http2ServerConnection,
  type ServerStream,
  SocketTransport,
  type StreamHandler,
} from '@quorate/http2';
import { PutResponse, ResponseHeader } from '@quorate/protocol';
import { frameMessage } from '../servers/etcd-call.ts';

/**
 * A server that immediately gives every request the same successful answer to a put. A benchmark against it measures
 * only the generator and HTTP/2. It listens on the port in its first argument, and exits when its input closes.
 */
const headers = encodeHeaderBlock([
  [':status', '200'],
  ['content-type', 'application/grpc'],
]);
const trailers = encodeHeaderBlock([
  ['grpc-status', '0'],
  ['grpc-message', ''],
]);
const header = ResponseHeader.create({ clusterId: 1n, memberId: 1n, revision: 2, raftTerm: 2 });
const response = frameMessage(PutResponse.encode(PutResponse.create({ header })));

const handler: StreamHandler<ServerStream> = {
  onData(stream, bytes, endStream) {
    if (endStream) responseTo(stream);
    else stream.consumed(bytes.length);
  },
  onTrailers: responseTo,
  onReset() {},
  onWritable() {},
};

function responseTo(stream: ServerStream): void {
  stream.answer(headers, response, trailers);
}

createServer((socket) => {
  new Http2ServerConnection(new SocketTransport(socket), {
    onStream(stream, _request, endStream) {
      if (endStream) responseTo(stream);
      return handler;
    },
  });
}).listen(Number(process.argv[2]), '127.0.0.1', () => console.log('ready'));
process.stdin.on('end', () => process.exit(0)).resume();
