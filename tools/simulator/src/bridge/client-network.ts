import type { GrpcServer } from '@quorate/grpc-server';
import { openHttp2 } from '@quorate/grpc-server/client';
import type { ClientHandler, ConnectionOptions, Http2ClientConnection, Transport } from '@quorate/http2';
import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import { between } from '../cluster/link-weather.ts';
import { ProcessClock } from '../cluster/process-clock.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { serverOf } from './member-server.ts';
import { type Route, SimulatedSocket } from './simulated-socket.ts';

/** The longest time for which a connection delivers nothing, or stays silent after its server has died. */
const silenceMsMax = 6_000;

/** A process that is not a member: an application or a proxy. */
export interface ClientProcess {
  readonly name: string;
  readonly clock: ProcessClock;
  readonly random: SeededRandom;
  /** In a partition, the process is on this member's side. If undefined, it reaches all members. */
  readonly beside: SimulatedMember | undefined;
}

/** A gRPC server in a process. */
export interface Listener {
  readonly clock: ProcessClock;
  readonly grpc: GrpcServer;
  /** Its connections add themselves. Call them when the process dies. */
  readonly callers: Set<(error: Error) => void>;
}

interface Connection {
  readonly from: string;
  readonly to: string;
  readonly client: SimulatedSocket;
}

/**
 * The connections of clients to gRPC servers. Partitions block them, and they break when a server dies. Until `heal`,
 * they also stall and break by themselves.
 */
export class ClientNetwork {
  /** Servers other than members, by host name. */
  readonly listeners: Map<string, Listener> = new Map();
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  readonly #open = new Set<Connection>();
  #isHealed = false;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('client connections');
    this.#troubleLater([500, 2_000, 10_000][this.#random.below(3)] as number);
  }

  /** Whether the faults have ended. */
  get isHealed(): boolean {
    return this.#isHealed;
  }

  /** Creates a process. Its clock has the true rate. */
  process(name: string): ClientProcess {
    const { clock, members } = this.#cluster;
    const random = this.#cluster.random.fork(`process ${name}`);
    const skew = { rate: 1, offsetMs: random.below(1_000_000), wallOffsetMs: 0 };
    return { name, clock: new ProcessClock(clock, skew), random, beside: members[random.below(2 * members.length)] };
  }

  /** Closes the connections of a process, as the kernel does when it dies. */
  disconnect({ name }: ClientProcess): void {
    for (const { from, client } of [...this.#open]) if (from === name) client.destroy();
  }

  /** Connects to a member such as `m1`, or to one of `listeners`. Rejects if it is down or cannot be reached. */
  async connect(from: ClientProcess, host: string): Promise<Transport> {
    const { clock, members, network } = this.#cluster;
    const machine = members.find(({ name }) => name === host);
    const { beside } = from;
    const route: Route = {
      clock,
      delayMs: () => between(this.#random, 0.05, 1),
      isBlocked: () => beside !== undefined && machine !== undefined && !network.isOpen(beside.id, machine.id),
    };
    await pause(from.clock, route.isBlocked() ? 1_000 : 2 * route.delayMs());
    if (route.isBlocked()) throw new Error(`connect EHOSTUNREACH ${host}`);
    const listener = machine ? listenerOf(machine) : this.listeners.get(host);
    if (!listener) throw new Error(`connect ECONNREFUSED ${host}`);
    const client = new SimulatedSocket(from.clock, route, () => this.#open.delete(connection));
    const server = new SimulatedSocket(listener.clock, route, () => listener.callers.delete(onDeath));
    const connection = { from: from.name, to: host, client };
    // After a power failure, the client hears nothing until the machine is back.
    const onDeath = () => {
      if (!this.#isHealed && this.#random.oneIn(3)) this.#stall(client);
      server.destroy();
    };
    client.peer = server;
    server.peer = client;
    this.#open.add(connection);
    listener.callers.add(onDeath);
    listener.clock.run(() =>
      listener.grpc.serve(server, { peer: { address: from.name, commonName: undefined, viaGateway: false } }),
    );
    return client;
  }

  /** Connects, and resolves when the server's HTTP/2 settings have arrived. */
  async dial(
    from: ClientProcess,
    host: string,
    handler: Omit<ClientHandler, 'onReady'> = {},
    options: ConnectionOptions = {},
  ): Promise<Http2ClientConnection> {
    const transport = await this.connect(from, host);
    return await openHttp2(transport, handler, { ...options, clock: from.clock });
  }

  heal(): void {
    this.#isHealed = true;
  }

  #troubleLater(intervalMsMax: number): void {
    const random = this.#random;
    this.#cluster.clock.setTimer(random.below(intervalMsMax), () => {
      if (this.#isHealed) return;
      this.#troubleLater(intervalMsMax);
      const connection = [...this.#open][random.below(Math.max(1, this.#open.size))];
      if (!connection) return;
      const { from, to, client } = connection;
      const ends = [[client], [client.peer], [client, client.peer]][random.below(3)] ?? [];
      const breaks = random.oneIn(2);
      this.#cluster.trace.tell(from, () => `its connection to ${to} ${breaks ? 'breaks' : 'stalls'}`);
      if (breaks) for (const end of [client, client.peer]) end.reset();
      else for (const end of ends) this.#stall(end);
    });
  }

  #stall(end: SimulatedSocket): void {
    end.stalledUntilMs = this.#cluster.clock.monotonicMs() + this.#random.below(silenceMsMax);
  }
}

function listenerOf({ life }: SimulatedMember): Listener | undefined {
  const server = life && serverOf(life);
  return life && server && { clock: life.clock, grpc: server.grpc, callers: life.callers };
}
