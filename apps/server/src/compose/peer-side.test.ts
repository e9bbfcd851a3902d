import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { NodeClock } from '@quorate/node-ports';
import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { MessageType, RaftMessage, RaftSnapshot, SnapshotMetadata } from '@quorate/protocol';
import type { PeerHandler } from '@quorate/protocol/conventions';
import { Sharing } from '@quorate/scheduler';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parseEtcdUrl } from '../config/etcd-url.ts';
import { PeerHttp } from '../peer/http/peer-request.ts';
import { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import type { PeerRequests } from '../peer/listener/peer-requests.ts';
import { selfSignedFiles } from '../tls/self-signed.ts';
import { ServerTls } from '../tls/server-tls.ts';
import { PeerSide } from './peer-side.ts';

const kib = 1024;
const identity = {
  memberId: 2n,
  clusterId: 0xabcn,
  serverVersion: '3.7.1',
  minClusterVersion: '3.0.0',
  peerUrls: ['http://127.0.0.1:1'],
};
const handler = { isRemoved: () => false } as Partial<PeerHandler> as PeerHandler;
let folder = '';
let side: PeerSide;
let transport: HttpPeerTransport;
let tls: ServerTls | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-peer-side-'));
  const clock = new NodeClock();
  transport = new HttpPeerTransport({ http: new PeerHttp({ clock }), identity, clock, logger: silentLogger });
  transport.setHandler(handler);
});
afterEach(async () => {
  await transport.stop();
  await side.close();
  tls?.close();
  tls = undefined;
  rmSync(folder, { recursive: true });
});

async function listen(
  requests: Partial<PeerRequests> = {},
  sharing = new Sharing({ clock: new NodeClock() }),
): Promise<void> {
  side = new PeerSide(silentLogger, sharing);
  await side.listen([parseEtcdUrl(`${tls ? 'unixs' : 'unix'}://${folder}/peer.sock`)], tls);
  side.serve(transport, requests as PeerRequests, 1.5 * kib * kib);
}

async function stranger(): Promise<Socket> {
  const path = join(folder, 'peer.sock');
  const socket = tls ? connectTls({ path, ca: readFileSync(join(folder, 'cert.pem')) }) : connect(path);
  socket.on('error', () => {});
  await once(socket, tls ? 'secureConnect' : 'connect');
  return socket.resume();
}

function selfSignedTls(): ServerTls {
  const files = selfSignedFiles(folder, ['localhost'], 1);
  return new ServerTls(
    {
      sources: {
        ...files,
        trustedCaFile: '',
        crlFile: '',
        cipherSuites: [],
        minVersion: 'TLS1.2',
        maxVersion: 'TLS1.3',
      },
      policy: { allowedCommonNames: [], allowedHostnames: [], skipSanVerification: false },
      clientCertAuth: false,
      alpnProtocols: ['http/1.1'],
    },
    silentLogger,
  );
}

it('a flood at the peer port is handled in pieces of 4 KiB within the time limit of a turn', async () => {
  const request = 'GET /version HTTP/1.1\r\nHost: b\r\n\r\n';
  const count = Math.floor((60 * kib) / request.length);
  const perTurn: number[] = [0];
  let isOver = false;
  const countTurns = () => {
    perTurn.push(0);
    if (!isOver) setImmediate(countTurns);
  };
  countTurns();
  // Each piece takes up all the time of a turn.
  let nowMs = 0;
  const version = () => {
    perTurn.push((perTurn.pop() as number) + 1);
    return '{}';
  };
  await listen({ version }, new Sharing({ clock: { monotonicMs: () => (nowMs += 10), nextTurn: setImmediate } }));
  const socket = await stranger();
  socket.write(request.repeat(count));
  await expect.poll(() => perTurn.reduce((sum, requests) => sum + requests)).toBe(count);
  isOver = true;
  // One piece when it arrives, and another in the turn's own phase.
  expect(Math.max(...perTurn) * request.length).toBeLessThanOrEqual(9 * kib);
  socket.destroy();
});

it('a stranger has one request under way at a time, however many it has sent', async () => {
  let asked = 0;
  const { promise: end, resolve } = Promise.withResolvers<boolean>();
  await listen({
    downgradeEnabled: () => {
      asked++;
      return end;
    },
  });
  const socket = await stranger();
  let responses = '';
  socket.on('data', (bytes) => {
    responses += bytes.toString();
  });
  socket.write('GET /downgrade/enabled HTTP/1.1\r\nHost: b\r\n\r\n'.repeat(300));
  await expect.poll(() => asked).toBe(1);
  const other = await stranger();
  other.write('GET /downgrade/enabled HTTP/1.1\r\nHost: b\r\n\r\n');
  await expect.poll(() => asked).toBe(2);
  resolve(false);
  await expect.poll(() => responses.match(/HTTP\/1.1 200/g)?.length).toBe(300);
  socket.destroy();
  other.destroy();
});

it('unfinished messages from members and clients share one memory limit', async () => {
  const sharing = new Sharing({ clock: new NodeClock() });
  await listen({}, sharing);
  transport.addPeer(1n, ['http://127.0.0.1:1']);
  const socket = await stranger();
  socket.write(
    'POST /raft HTTP/1.1\r\nHost: b\r\nX-Server-From: 1\r\nX-Etcd-Cluster-ID: abc\r\nX-Server-Version: 3.7.1\r\n' +
      `X-Min-Cluster-Version: 3.0.0\r\nContent-Length: ${9000 * kib}\r\n\r\n`,
  );
  socket.write(new Uint8Array(8000 * kib));
  await expect.poll(() => sharing.requests.bytes).toBe(8000 * kib);
  socket.destroy();
  await expect.poll(() => sharing.requests.bytes).toBe(0);
});

describe.each(['without', 'with'])("a member's snapshot %s TLS", (kind) => {
  beforeEach(() => {
    if (kind === 'with') tls = selfSignedTls();
  });

  const data = randomBytes(9000);
  const database = randomBytes(3000 * kib + 7);
  const snapshot = RaftSnapshot.create({ data, metadata: SnapshotMetadata.create({ index: 9, term: 1 }) });
  const message = RaftMessage.encode(
    RaftMessage.create({ type: MessageType.MsgSnap, from: 1n, to: 2n, term: 1, snapshot }),
  );
  const length = Buffer.alloc(8);
  length.writeUint32BE(message.length, 4);
  const head =
    'POST /raft/snapshot HTTP/1.1\r\nHost: b\r\nX-Server-From: 1\r\nX-Etcd-Cluster-ID: abc\r\nX-Server-Version: 3.7.1\r\n' +
    `X-Min-Cluster-Version: 3.0.0\r\nContent-Length: ${8 + message.length + database.length}\r\n\r\n`;
  const request = Buffer.concat([Buffer.from(head), length, message, database]);

  /** Resolves with the response, once the connection is closed. */
  async function send(pieces: readonly Uint8Array[], receiveSnapshot: PeerHandler['receiveSnapshot']): Promise<string> {
    await listen();
    transport.setHandler({ ...handler, receiveSnapshot });
    transport.addPeer(1n, ['http://127.0.0.1:1']);
    const socket = await stranger();
    let response = '';
    socket.on('data', (bytes) => {
      response += bytes.toString();
    });
    const closed = new Promise((resolve) => socket.once('close', resolve));
    for (const piece of pieces) await new Promise((resolve) => socket.write(piece, () => setImmediate(resolve)));
    socket.end();
    await closed;
    return response;
  }

  async function collect(body: AsyncIterable<Uint8Array>): Promise<Buffer> {
    const copies: Uint8Array[] = [];
    for await (const chunk of body) {
      // More arrives while a slow disk writes the chunk.
      for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate);
      copies.push(new Uint8Array(chunk));
    }
    return Buffer.concat(copies);
  }

  it.each([1, head.length, head.length + 3, 4096, 5000, 70_000, request.length - 1])(
    'arrives whole, without what follows it, if the sender pauses after %i bytes',
    async (at) => {
      let isWhole = false;
      const pieces = [request.subarray(0, at), Buffer.concat([request.subarray(at), Buffer.from(head)])];
      const response = await send(pieces, async (received, body) => {
        isWhole = (await collect(body)).equals(database) && data.equals(received.snapshot?.data as Uint8Array);
      });
      expect(response).toMatch(/^HTTP\/1.1 204.*Connection: close/s);
      expect(isWhole).toBe(true);
    },
  );

  it('is refused if its last byte is missing', async () => {
    const response = await send([request.subarray(0, -1)], async (_, body) => void (await collect(body)));
    expect(response).toMatch(/^HTTP\/1.1 500.*closed before the end/s);
  });

  it('is given up after a minute of silence', async () => {
    const clock = new VirtualClock();
    transport = new HttpPeerTransport({ http: new PeerHttp({ clock }), identity, clock, logger: silentLogger });
    let [receivedBytes, failure] = [0, ''];
    const receiveSnapshot: PeerHandler['receiveSnapshot'] = async (_, body) => {
      try {
        for await (const chunk of body) receivedBytes += chunk.length;
      } catch (error) {
        failure = String(error);
      }
    };
    transport.setHandler({ ...handler, receiveSnapshot });
    await listen();
    transport.addPeer(1n, ['http://127.0.0.1:1']);
    (await stranger()).write(request.subarray(0, -1));
    await expect.poll(() => receivedBytes).toBe(database.length - 1);
    await clock.advance(60_000);
    await expect.poll(() => failure).toMatch(/nothing arrived for 60 s/);
  });

  it('is acknowledged if the member has it already and reads nothing', async () => {
    expect(await send([request], async () => {})).toMatch(/^HTTP\/1.1 204/);
  });
});
