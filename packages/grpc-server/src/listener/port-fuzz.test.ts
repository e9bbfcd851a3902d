import { connect } from 'node:net';
import { SeededRandom } from '@quorate/ports/simulated';
import { PutRequest, services } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { GrpcJsClient } from '../testdata/grpc-js-client.ts';
import { callFrames as call, frame, preface } from '../testdata/raw-frames.ts';
import { TestServer } from '../testdata/test-server.ts';

const port = 22_080;
const { MemberList } = services['etcdserverpb.Cluster'];

/** Number of connections to try. Set the variable for a longer run, and `QUORATE_SEED` for another. */
const connections = Number(process.env.PORT_FUZZ_CONNECTIONS ?? 400);

const put = PutRequest.encode(PutRequest.create({ key: Buffer.from('k'), value: Buffer.alloc(40, 'v') }));
const conversations = [
  Buffer.concat([
    preface,
    call(1, '/etcdserverpb.KV/Put', put),
    call(3, '/etcdserverpb.KV/Txn', Buffer.from('0a0a1a016122030a0131', 'hex')),
    call(5, '/etcdserverpb.Watch/Watch', Buffer.from('0a030a0161', 'hex')),
    call(7, '/etcdserverpb.Maintenance/Snapshot', Buffer.alloc(0)),
    call(9, '/version', Buffer.alloc(0)),
    frame(6, 0, 0, Buffer.alloc(8)),
    frame(3, 0, 5, Buffer.from([0, 0, 0, 8])),
  ]),
  Buffer.from(
    'POST /v3/kv/put HTTP/1.1\r\nhost: a\r\ncontent-length: 14\r\n\r\n{"key":"Zm9v"}GET /health HTTP/1.1\r\nhost: a\r\n\r\n',
  ),
  Buffer.from('POST /v3/watch HTTP/1.1\r\nhost: a\r\ncontent-length: 33\r\n\r\n{"create_request":{"key":"Zm9v"}}'),
  Buffer.from(
    'GET /v3/watch HTTP/1.1\r\nhost: a\r\nconnection: Upgrade\r\nupgrade: websocket\r\nsec-websocket-key: abc\r\n\r\n' +
      '\x81\x82\x01\x02\x03\x04zx',
    'latin1',
  ),
];

/** Changes, drops or repeats some bytes of a conversation. */
function damage(original: Buffer, random: SeededRandom): Buffer {
  let bytes = Buffer.from(original);
  for (let changes = random.below(6); changes > 0; changes--) {
    const at = random.below(bytes.length || 1);
    const until = Math.min(bytes.length, at + 1 + random.below(30));
    const kind = random.below(10);
    if (kind < 6) bytes[at] = random.below(256);
    else if (kind < 8) bytes = Buffer.concat([bytes.subarray(0, at), bytes.subarray(until)]);
    else bytes = Buffer.concat([bytes.subarray(0, until), bytes.subarray(at)]);
  }
  return bytes;
}

/** Sends bytes in pieces, then closes the connection, cleanly or not. */
function talk(bytes: Buffer, random: SeededRandom): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    socket.on('error', () => {}).on('close', () => resolve());
    socket.resume();
    const cut = random.below(bytes.length || 1);
    socket.write(bytes.subarray(0, cut));
    setImmediate(() => {
      if (socket.destroyed) return;
      socket.write(bytes.subarray(cut));
      setTimeout(() => socket.destroy(), random.below(10));
    });
  });
}

it('the server survives any input and keeps nothing of it', async () => {
  const seed = Number(process.env.QUORATE_SEED || 1);
  console.log(`port fuzz: seed ${seed}, ${connections} connections`);
  const random = new SeededRandom(seed);
  await using server = await TestServer.start({ address: { host: '127.0.0.1', port } });
  for (let done = 0; done < connections; done += 20) {
    const batch = Array.from({ length: 20 }, () => talk(damage(random.pick(conversations), random), random));
    await Promise.all(batch);
  }
  using client = new GrpcJsClient(`127.0.0.1:${port}`);
  const { members } = MemberList.response.decode(await client.call(MemberList.path, new Uint8Array(0)));
  expect(members.length, `seed ${seed}`).toBeGreaterThan(0);
  // Half-closed connections are dropped after five seconds, those closed for an error after one.
  await expect.poll(() => server.backend.watch.openStreams).toBe(0);
  await expect.poll(() => server.grpc.metrics().openConnections).toBe(1);
});
