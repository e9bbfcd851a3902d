import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const types = { a: 1, ptr: 12, srv: 33 };
const headerBytes = 12;

/** A DNS server (RFC 1035) for IPv4 addresses, their names and services. It can be told to misbehave. */
export class NameServer {
  /** The address of each name. Reverse lookups use it too. Other names do not exist. */
  readonly addresses = new Map<string, string>();
  /** The host and port of each SRV name. */
  readonly services = new Map<string, readonly [host: string, port: number]>();
  /** If set, every response has this code: 2 is SERVFAIL, and 5 is REFUSED. */
  failureCode: number | undefined;
  /** How long each response takes, in milliseconds. */
  delayMs = 0;
  /** Queries for matching names get no response. Reverse lookups ask for names that end in `.arpa`. */
  silentFor: RegExp | undefined;
  /** The names that were asked for, and the address that each query came from. */
  readonly asked: { name: string; by: string }[] = [];

  static async listen(address: string): Promise<NameServer> {
    const server = new NameServer();
    const socket = createSocket('udp4', (query, from) => {
      const response = server.#respond(query, from.address);
      if (response) setTimeout(() => socket.send(response, from.port, from.address), server.delayMs);
    });
    await once(socket.bind(53, address), 'listening');
    return server;
  }

  #respond(query: Buffer, by: string): Buffer | undefined {
    const labels: string[] = [];
    let at = headerBytes;
    for (let length = query.readUInt8(at++); length > 0; length = query.readUInt8(at++)) {
      labels.push(query.toString('latin1', at, at + length).toLowerCase());
      at += length;
    }
    const name = labels.join('.');
    this.asked.push({ name, by });
    if (this.silentFor?.test(name)) return undefined;
    const record = this.failureCode === undefined ? this.#record(name) : undefined;
    const data = record?.type === query.readUInt16BE(at) ? record.data : undefined;
    const header = [
      ...query.subarray(0, 2),
      0x85,
      record ? 0x80 : 0x80 | (this.failureCode ?? 3),
      0,
      1,
      0,
      data ? 1 : 0,
      0,
      0,
      0,
      0,
    ];
    // The owner is a pointer to the question, and the time to live is zero.
    const response =
      record && data ? [0xc0, headerBytes, 0, record.type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data] : [];
    return Buffer.from([...header, ...query.subarray(headerBytes, at + 4), ...response]);
  }

  #record(name: string): { type: number; data: number[] } | undefined {
    const address = this.addresses.get(name);
    if (address !== undefined) return { type: types.a, data: address.split('.').map(Number) };
    const [host, port = 0] = this.services.get(name) ?? [];
    if (host !== undefined) return { type: types.srv, data: [0, 0, 0, 0, port >> 8, port & 0xff, ...encodeName(host)] };
    const reversed = (each: string) => `${each.split('.').reverse().join('.')}.in-addr.arpa`;
    const [owner] = [...this.addresses].find(([, each]) => reversed(each) === name) ?? [];
    return owner === undefined ? undefined : { type: types.ptr, data: encodeName(owner) };
  }
}

function encodeName(name: string): number[] {
  return [...name.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]), 0];
}
