import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { bareEnvironment } from '../programs/bare-environment.ts';
import type { Pair } from './authority.ts';
import type { Findings } from './port-probes.ts';

/** The first byte of a TLS connection. */
const handshakeRecord = 22;

/**
 * Runs a program against a server that presents `pair`, until its first connection has sent data or has closed. Finds
 * what it offers in its hello, and whether it trusts the server.
 */
export async function probeClient(
  command: (url: string) => Promise<readonly string[]>,
  environment: Readonly<Record<string, string>>,
  pair: Pair,
): Promise<Findings> {
  const hello = Promise.withResolvers<Buffer>();
  const verdict = Promise.withResolvers<string>();
  const tls = createTlsServer({ ...pair, ALPNProtocols: ['h2', 'http/1.1'] }, (socket) => {
    socket.on('error', () => {}).once('data', () => verdict.resolve('trusted'));
    socket.once('close', () => verdict.resolve('refused'));
  }).on('tlsClientError', () => verdict.resolve('refused'));
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => {}));
    socket.once('data', (chunk: Buffer) => {
      hello.resolve(chunk);
      socket.pause().unshift(chunk);
      tls.emit('connection', socket);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const [program = '', ...words] = await command(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const child = spawn(program, words, {
    env: { ...bareEnvironment(), ...environment },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const log = child.stderr.toArray();
  const closed = once(child, 'close');
  try {
    const ended = closed.then(async () => {
      if (sockets.length === 0) throw new Error(`${program} did not connect: ${(await log).join('')}`);
      return hello.promise;
    });
    const first = await Promise.race([hello.promise, ended]);
    return first[0] === handshakeRecord
      ? { ...offersIn(first), server: await verdict.promise }
      : { server: 'plain text' };
  } finally {
    child.kill('SIGKILL');
    await closed;
    for (const socket of sockets) socket.destroy();
    server.close();
  }
}

/** Reads a ClientHello (RFC 8446, section 4.1.2). Lists have the numbers that IANA assigns, in hexadecimal. */
function offersIn(record: Buffer): Findings {
  let position = 43;
  const field = (lengthBytes: number) => {
    const start = position + lengthBytes;
    position = start + record.readUIntBE(position, lengthBytes);
    return record.subarray(start, position);
  };
  const [, suites] = [field(1), field(2), field(1)];
  const extensions = new Map<number, Buffer>();
  for (position += 2; position < record.length;) {
    const type = record.readUInt16BE(position);
    position += 2;
    extensions.set(type, field(2));
  }
  const list = (bytes: Buffer | undefined) => [...(bytes?.toString('hex').match(/..../g) ?? [])].sort();
  return {
    // 00ff is no suite, but announces an extension.
    suites: list(suites)
      .filter((suite) => suite !== '00ff')
      .join(' '),
    versions: list(extensions.get(43)?.subarray(1)).join(' '),
    curves: list(extensions.get(10)?.subarray(2)).join(' '),
    signatures: list(extensions.get(13)?.subarray(2))
      .filter((each) => !/^090[456]/.test(each))
      .join(' '),
    'ML-DSA': String(list(extensions.get(13)?.subarray(2)).includes('0905')),
    'server name for an address': extensions.get(0)?.subarray(5).toString() ?? 'none',
    'asks for a ticket': String(extensions.has(35)),
  };
}
