import assert from 'node:assert/strict';
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import { LeaseGrantRequest, LeaseKeepAliveRequest, LeaseKeepAliveResponse, services } from '@quorate/protocol';
import { call, eventually, type Target } from './gateway.ts';

const { LeaseGrant, LeaseKeepAlive } = services['etcdserverpb.Lease'];
const prefixBytes = 5;
const roundMs = 500;
const clientsPerConnection = 20;

/** Few enough that a busy machine responds long before the lease has run out. */
const grantsAtOnce = 100;

/**
 * Clients that keep leases alive as etcd's client for Go does, each on a stream of its own. A lease is due a third of
 * its TTL after the last response, and is then renewed every half second until the next one.
 */
export class LeaseHolders implements Disposable {
  static #lastId = 0n;
  readonly #sessions: ClientHttp2Session[];
  readonly #clients: Holder[];
  readonly #ids: bigint[] = [];

  constructor({ endpoint }: Target, clients: number) {
    const length = Math.ceil(clients / clientsPerConnection);
    this.#sessions = Array.from({ length }, () => connect(endpoint).on('error', () => {}));
    this.#clients = Array.from({ length: clients }, (_, at) => new Holder(this.#sessionOf(at)));
  }

  /** Grants leases, and deals them out to the clients. */
  async grant(count: number, ttl: number): Promise<void> {
    let next = 0;
    const work = async () => {
      for (let at = next++; at < count; at = next++) {
        const id = ++LeaseHolders.#lastId;
        const stream = open(this.#sessionOf(at), LeaseGrant.path).end(framed(LeaseGrantRequest.encode({ id, ttl })));
        assert.notEqual((await stream.toArray()).length, 0, `lease ${id} was not granted`);
        this.#ids.push(id);
        this.#clients[at % this.#clients.length]?.keep(id);
      }
    };
    await Promise.all(Array.from({ length: grantsAtOnce }, work));
  }

  /** Expects the member to have all the leases. */
  async expectAliveAt(member: Target): Promise<void> {
    const { leases = [] } = await eventually('leases', () =>
      call<{ leases?: { ID: string }[] }>(member, 'lease/leases'),
    );
    const alive = new Set(leases.map(({ ID }) => BigInt(ID)));
    const lost = this.#ids.filter((id) => !alive.has(id)).length;
    assert.equal(lost, 0, `${lost} of ${this.#ids.length} leases were lost while their clients renewed them`);
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients) client.stop();
    for (const session of this.#sessions) session.destroy();
  }

  #sessionOf(at: number): ClientHttp2Session {
    return this.#sessions[at % this.#sessions.length] as ClientHttp2Session;
  }
}

class Holder {
  readonly #session: ClientHttp2Session;
  readonly #dueMs = new Map<bigint, number>();
  #stream: ClientHttp2Stream | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(session: ClientHttp2Session) {
    this.#session = session;
  }

  keep(id: bigint): void {
    this.#dueMs.set(id, 0);
    this.#timer ??= setInterval(() => this.#renew(), roundMs);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #renew(): void {
    if (this.#session.destroyed) return;
    if (!this.#stream?.writable || this.#stream.readableEnded) this.#stream = this.#open();
    const due = [...this.#dueMs].filter(([, dueMs]) => dueMs <= performance.now());
    if (due.length > 0)
      this.#stream.write(Buffer.concat(due.map(([id]) => framed(LeaseKeepAliveRequest.encode({ id })))));
  }

  #open(): ClientHttp2Stream {
    let unread = Buffer.alloc(0);
    return open(this.#session, LeaseKeepAlive.path).on('data', (bytes: Buffer) => {
      unread = Buffer.concat([unread, bytes]);
      while (unread.length >= prefixBytes && unread.length >= prefixBytes + unread.readUInt32BE(1)) {
        const end = prefixBytes + unread.readUInt32BE(1);
        const { id, ttl } = LeaseKeepAliveResponse.decode(unread.subarray(prefixBytes, end));
        unread = unread.subarray(end);
        if (ttl > 0) this.#dueMs.set(id, performance.now() + (ttl * 1000) / 3);
        else this.#dueMs.delete(id);
      }
    });
  }
}

function open(session: ClientHttp2Session, path: string): ClientHttp2Stream {
  const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' };
  return session.request(headers).on('error', () => {});
}

function framed(message: Uint8Array): Buffer {
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}
