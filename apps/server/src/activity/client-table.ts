import type { ActivityCaller } from '@quorate/protocol';
import { Load } from './load.ts';

/** Connections that are counted one by one. A control plane has a few hundred; sorting these takes a millisecond. */
const connectionsMax = 2048;

/** Clients that are counted for their lighter connections. Further ones count only for the total. */
const clientsMax = 1024;

/** A connection while one user makes its calls. */
export interface MeteredConnection {
  readonly caller: ActivityCaller;
  /** Where it counts in the current period. */
  load: Load;
}

/** The connections with the same user, certificate name and host. */
export interface ClientLoad {
  readonly caller: ActivityCaller;
  readonly load: Load;
  connectionCount: number;
}

/** The client that a connection belongs to, and a text that identifies it. */
export function clientOf({ user, commonName, address }: ActivityCaller): { id: string; caller: ActivityCaller } {
  const host = address.slice(0, Math.max(0, address.lastIndexOf(':')));
  return { id: `${host} ${user.length} ${user}${commonName}`, caller: { user, commonName, address: host } };
}

/**
 * The load of one period, by connection. When there are too many, the lighter half are merged into their clients, so
 * a client that connects for each request adds up like any other.
 */
export class ClientTable {
  readonly connections = new Map<MeteredConnection, Load>();
  readonly clients = new Map<string, ClientLoad>();
  readonly others: Load = new Load();

  /** Gives a connection its load for this period. */
  add(connection: MeteredConnection): void {
    if (this.connections.size >= connectionsMax) this.#mergeLighterHalf();
    connection.load = new Load();
    this.connections.set(connection, connection.load);
  }

  #mergeLighterHalf(): void {
    const sorted = [...this.connections].sort(([, a], [, b]) => a.cost - b.cost);
    for (const [connection, load] of sorted.slice(0, connectionsMax / 2)) {
      this.connections.delete(connection);
      connection.load = this.#sharedLoadOf(connection);
      connection.load.add(load);
    }
  }

  #sharedLoadOf(connection: MeteredConnection): Load {
    const { id, caller } = clientOf(connection.caller);
    const client = this.clients.get(id) ?? { caller, load: new Load(), connectionCount: 0 };
    if (client.connectionCount === 0 && this.clients.size >= clientsMax) return this.others;
    this.clients.set(id, client);
    client.connectionCount++;
    return client.load;
  }
}
