import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { SrvRecord } from 'node:dns';

/** Codes of RFC 1035, section 4.1.1. */
export const noError = 0;
export const serverFailure = 2;
export const noSuchName = 3;

export interface DnsAnswer {
  readonly code: number;
  readonly records?: readonly SrvRecord[];
}

/**
 * A DNS server on the loopback address that can return any answer, including invalid ones. If `answer` returns
 * `undefined`, it does not respond.
 */
export class DnsServer implements AsyncDisposable {
  readonly #socket = createSocket('udp4');

  static async start(answer: (name: string) => DnsAnswer | undefined): Promise<DnsServer> {
    const server = new DnsServer();
    server.#socket.on('message', (query, from) => {
      const found = answer(questionName(query));
      if (found !== undefined) server.#socket.send(encodeAnswer(query, found), from.port, from.address);
    });
    server.#socket.bind(0, '127.0.0.1');
    await once(server.#socket, 'listening');
    return server;
  }

  get address(): string {
    return `127.0.0.1:${this.#socket.address().port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#socket.close();
    await once(this.#socket, 'close');
  }
}

const headerBytes = 12;

export function questionName(query: Buffer): string {
  const labels: string[] = [];
  for (let at = headerBytes; query[at]; at += 1 + (query[at] ?? 0)) {
    labels.push(query.toString('latin1', at + 1, at + 1 + (query[at] ?? 0)));
  }
  return labels.join('.');
}

function encodeAnswer(query: Buffer, { code, records = [] }: DnsAnswer): Buffer {
  const questionEnd = query.indexOf(0, headerBytes) + 5;
  const header = Buffer.from(query.subarray(0, headerBytes));
  header.writeUInt16BE(0x8180 | code, 2);
  header.writeUInt16BE(records.length, 6);
  header.writeUInt32BE(0, 8);
  return Buffer.concat([header, query.subarray(headerBytes, questionEnd), ...records.map(encodeRecord)]);
}

function encodeRecord({ name, port, priority, weight }: SrvRecord): Buffer {
  const labels = name === '' ? [] : name.split('.').map((label) => Buffer.from(`${String.fromCharCode(label.length)}${label}`));
  const target = Buffer.concat([...labels, Buffer.of(0)]);
  const fixed = Buffer.alloc(18);
  // The question's name, type SRV, class IN, a TTL of 0 s.
  [0xc00c, 33, 1, 0, 0, 6 + target.length, priority, weight, port].forEach((word, index) => {
    fixed.writeUInt16BE(word, 2 * index);
  });
  return Buffer.concat([fixed, target]);
}
