import { knob } from '@quorate/ports';
import type { ActivityClient } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { type ClientLoad, type ClientTable, clientOf, type MeteredConnection } from './client-table.ts';
import { Load } from './load.ts';

/** Connections or watch streams that are handled in about a millisecond. */
export const sliceLength = knob('activitySliceLength', 200, 1);

interface Client extends ClientLoad {
  byKind: Map<string, SimilarConnections>;
}

/** Connections of a client that mainly do the same, and the address and cost of the busiest one. */
interface SimilarConnections {
  readonly load: Load;
  count: number;
  address: string;
  costMax: number;
}

/** What each client did in some time, with its connections grouped by what they do. */
export class ClientSums {
  /** Of all clients, including those that are not kept. */
  readonly total: Load = new Load();
  #clients = new Map<string, Client>();

  /**
   * Adds the connections that a table has merged, and copies the others to `connections`, because they keep changing.
   */
  addTable(table: ClientTable, connections: Map<MeteredConnection, Load>): void {
    this.total.add(table.others);
    for (const [connection, load] of table.connections) loadOf(connections, connection).add(load);
    for (const [id, each] of table.clients) {
      this.total.add(each.load);
      this.#addClient(id, each);
    }
  }

  *addConnections(connections: ReadonlyMap<MeteredConnection, Load>): Computation<void> {
    let handled = 0;
    for (const [{ caller }, load] of connections) {
      this.total.add(load);
      const { id, caller: ofClient } = clientOf(caller);
      const client = this.#addClient(id, { caller: ofClient, load, connectionCount: 0 });
      client.connectionCount++;
      // Otherwise, the lag would be shown beside the address of a connection that keeps up.
      const kind = `${load.lagRevisions > 0} ${load.kind}`;
      addSimilar(client, kind, { load, count: 0, address: caller.address, costMax: load.cost }).count++;
      if (++handled % sliceLength.max === 0) yield;
    }
  }

  /** Adds another time. Most of its connections are the same ones, so the larger number of them counts. */
  add(other: ClientSums): void {
    this.total.add(other.total);
    for (const [id, each] of other.#clients) {
      const client = this.#addClient(id, each);
      for (const [kind, similar] of each.byKind) addSimilar(client, kind, similar);
    }
  }

  /** Forgets all but the busiest clients, and the busiest kinds of their connections. */
  keepTop(clientsMax: number, kindsMax: number): void {
    const costOf = ([, { load }]: readonly [string, { readonly load: Load }]) => load.cost;
    this.#clients = new Map(largest(this.#clients, clientsMax, costOf));
    for (const client of this.#clients.values()) client.byKind = new Map(largest(client.byKind, kindsMax, costOf));
  }

  /** The busiest first, after `keepTop`. */
  toMessages(): ActivityClient[] {
    return [...this.#clients.values()].map(({ caller, load, connectionCount, byKind }) => ({
      caller,
      load: load.toMessage(),
      connectionCount,
      connections: [...byKind.values()].map(({ address, load, count }) => ({ address, load: load.toMessage(), count })),
    }));
  }

  #addClient(id: string, { caller, load, connectionCount }: ClientLoad): Client {
    const client = this.#clients.get(id) ?? { caller, load: new Load(), connectionCount: 0, byKind: new Map() };
    this.#clients.set(id, client);
    client.load.add(load);
    client.connectionCount = Math.max(client.connectionCount, connectionCount);
    return client;
  }
}

function addSimilar({ byKind }: Client, kind: string, more: SimilarConnections): SimilarConnections {
  const similar = byKind.get(kind) ?? { ...more, load: new Load() };
  byKind.set(kind, similar);
  similar.load.add(more.load);
  similar.count = Math.max(similar.count, more.count);
  if (more.costMax > similar.costMax) {
    similar.address = more.address;
    similar.costMax = more.costMax;
  }
  return similar;
}

export function loadOf(connections: Map<MeteredConnection, Load>, connection: MeteredConnection): Load {
  const load = connections.get(connection) ?? new Load();
  connections.set(connection, load);
  return load;
}

export function largest<Item>(items: Iterable<Item>, count: number, sizeOf: (item: Item) => number): Item[] {
  return [...items].sort((a, b) => sizeOf(b) - sizeOf(a)).slice(0, count);
}
