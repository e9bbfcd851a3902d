import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const types = { a: 1, ptr: 12 };
const headerBytes = 12;

/** A DNS server (RFC 1035) for IPv4 addresses and their names. It can keep silent, which real ones cannot be told. */
export class NameServer {
  /** The address of each name. Reverse lookups use it too. Other names do not exist. */
  readonly addresses = new Map<string, string>();
  /** Queries for matching names get no response. Reverse lookups ask for names that end in `.arpa`. */
  silentFor: RegExp | undefined;
  /** The names that were asked for, in order. */
  readonly asked: string[] = [];

  static async listen(address: string): Promise<NameServer> {
    const server = new NameServer();
    const socket = createSocket('udp4', (query, from) => {
      const response = server.#respond(query);
      if (response) socket.send(response, from.port, from.address);
    });
    await once(socket.bind(53, address), 'listening');
    return server;
  }

  #respond(query: Buffer): Buffer | undefined {
    const labels: string[] = [];
    let at = headerBytes;
    for (let length = query.readUInt8(at++); length > 0; length = query.readUInt8(at++)) {
      labels.push(query.toString('latin1', at, at + length).toLowerCase());
      at += length;
    }
    const name = labels.join('.');
    this.asked.push(name);
    if (this.silentFor?.test(name)) return undefined;
    const record = this.#record(name);
    const data = record?.type === query.readUInt16BE(at) ? record.data : undefined;
    const header = [...query.subarray(0, 2), 0x85, record ? 0x80 : 0x83, 0, 1, 0, data ? 1 : 0, 0, 0, 0, 0];
    // The owner is a pointer to the question, and the time to live is zero.
    const answer = record && data ? [0xc0, headerBytes, 0, record.type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data] : [];
    return Buffer.from([...header, ...query.subarray(headerBytes, at + 4), ...answer]);
  }

  #record(name: string): { type: number; data: number[] } | undefined {
    const address = this.addresses.get(name);
    if (address !== undefined) return { type: types.a, data: address.split('.').map(Number) };
    const reversed = (each: string) => `${each.split('.').reverse().join('.')}.in-addr.arpa`;
    const [owner] = [...this.addresses].find(([, each]) => reversed(each) === name) ?? [];
    const data = owner?.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]);
    return data && { type: types.ptr, data: [...data, 0] };
  }
}
