import { keyText } from '@quorate/mvcc-store/internal';
import {
  type ActivityClient,
  type ActivityLag,
  type ActivityPrefix,
  type ActivityStatusResponse,
  prefixLength,
  weightOf,
} from '@quorate/protocol/internal';
import type { Slices } from '@quorate/sharing';
import type { Activity } from './activity.ts';
import { type ClientLoad, clientOf, type MeteredConnection } from './client-table.ts';
import { Load } from './load.ts';
import type { PrefixTable } from './prefix-table.ts';
import { keyBytesMax } from './request-keys.ts';

/** Entries of each list in a report, and of each list within an entry. More than anybody reads. */
const entriesMax = 50;
const partsMax = 5;

/** Connections or watch streams that are handled in about a millisecond. */
const sliceLength = 200;

export type ActivityReport = Omit<ActivityStatusResponse, 'header' | 'name'>;

type Connections = Map<MeteredConnection, Load>;

interface Client extends ClientLoad {
  readonly byKind: Map<string, SimilarConnections>;
}

/** Connections of a client that mainly do the same, and the address and cost of the busiest one. */
interface SimilarConnections {
  readonly load: Load;
  count: number;
  address: string;
  costMax: number;
}

/** Adds up the last two periods, and looks at the watches that are open. */
export function* activityReport(activity: Activity): Slices<ActivityReport> {
  const periods = [activity.previous, activity.current];
  const windowMs = Math.max(1, Math.round(activity.windowMs));
  const prefixes = busiestPrefixes(
    periods.map((period) => period.prefixes),
    periods.map((period) => period.innerPrefixes),
  );
  const total = new Load();
  const connections: Connections = new Map();
  const clients = new Map<string, Client>();
  // The counts are copied before the first pause, because they keep changing.
  for (const { clients: table } of periods) {
    total.add(table.others);
    for (const [connection, load] of table.connections) loadOf(connections, connection).add(load);
    for (const [id, { caller, load, connectionCount }] of table.clients) {
      const client = clientIn(clients, { id, caller });
      client.load.add(load);
      client.connectionCount = Math.max(client.connectionCount, connectionCount);
    }
  }
  const lagging = yield* addWatches(activity, connections);
  let handled = 0;
  for (const [{ caller }, load] of connections) {
    addConnection(clientIn(clients, clientOf(caller)), caller.address, load);
    if (++handled % sliceLength === 0) yield;
  }
  for (const { load } of clients.values()) total.add(load);
  return {
    windowMs,
    total: total.toMessage(),
    clients: largest(clients.values(), entriesMax, ({ load }) => load.cost).map(clientMessage),
    prefixes,
    lagging: largest(lagging, entriesMax, ({ revisions }) => revisions),
    slowRequests: activity.slowRequests.map(({ request }) => request),
  };
}

function* addWatches(activity: Activity, connections: Connections): Slices<ActivityLag[]> {
  const lagging: ActivityLag[] = [];
  let handled = 0;
  for (const [call, source] of [...activity.watchStreams]) {
    if (++handled % sliceLength === 0) yield;
    const meter = activity.meterOf(call);
    const lag = source.lag?.();
    if (meter === undefined || lag === undefined || lag.watchers === 0) continue;
    const { watchers, revisions } = lag;
    const key = Buffer.from(lag.key.slice(0, keyBytesMax), 'latin1');
    const { length } = key;
    const watched = { operation: 'watch', key, length, prefixLength: prefixLength(key, 0, length, 0) };
    loadOf(connections, meter).addWatches(watchers, revisions, watched);
    const unsentBytes = call.queuedBytes;
    const isStuck = unsentBytes > 0 && call.peer.account?.isStalled === true;
    if (revisions > 0 || isStuck) lagging.push({ caller: meter.caller, key, revisions, unsentBytes });
  }
  return lagging;
}

function loadOf(connections: Connections, connection: MeteredConnection): Load {
  const load = connections.get(connection) ?? new Load();
  connections.set(connection, load);
  return load;
}

function clientIn(clients: Map<string, Client>, { id, caller }: ReturnType<typeof clientOf>): Client {
  const client = clients.get(id) ?? { caller, load: new Load(), connectionCount: 0, byKind: new Map() };
  clients.set(id, client);
  return client;
}

function addConnection(client: Client, address: string, load: Load): void {
  client.load.add(load);
  client.connectionCount++;
  const { cost } = load;
  // Otherwise, the lag would be shown beside the address of a connection that keeps up.
  const kind = `${load.lagRevisions > 0} ${load.kind}`;
  const similar = client.byKind.get(kind) ?? { load: new Load(), count: 0, address, costMax: cost };
  client.byKind.set(kind, similar);
  similar.load.add(load);
  similar.count++;
  if (cost <= similar.costMax) return;
  similar.address = address;
  similar.costMax = cost;
}

function clientMessage({ caller, load, connectionCount, byKind }: Client): ActivityClient {
  const busiest = largest(byKind.values(), partsMax, (each) => each.load.cost);
  return {
    caller,
    load: load.toMessage(),
    connectionCount,
    connections: busiest.map((each) => ({ address: each.address, load: each.load.toMessage(), count: each.count })),
  };
}

function busiestPrefixes(outer: readonly PrefixTable[], inner: readonly PrefixTable[]): ActivityPrefix[] {
  const weight = (each: ActivityPrefix) => weightOf(each.reads + each.writes, each.receivedBytes + each.sentBytes);
  const parts = Map.groupBy(summed(inner), ({ prefix }) =>
    keyText(prefix).slice(0, prefixLength(prefix, 0, prefix.length, 0)),
  );
  return largest(summed(outer), entriesMax, weight).map((each) => ({
    ...each,
    parts: largest(parts.get(keyText(each.prefix)) ?? [], partsMax, weight),
  }));
}

function summed(tables: readonly PrefixTable[]): Iterable<ActivityPrefix> {
  const sums = new Map<string, ActivityPrefix>();
  for (const entry of tables.flatMap((table) => [...table.entries()])) {
    const name = keyText(entry.prefix);
    const other = sums.get(name);
    sums.set(name, {
      ...entry,
      reads: entry.reads + (other?.reads ?? 0),
      writes: entry.writes + (other?.writes ?? 0),
      receivedBytes: entry.receivedBytes + (other?.receivedBytes ?? 0),
      sentBytes: entry.sentBytes + (other?.sentBytes ?? 0),
    });
  }
  return sums.values();
}

function largest<Item>(items: Iterable<Item>, count: number, sizeOf: (item: Item) => number): Item[] {
  return [...items].sort((a, b) => sizeOf(b) - sizeOf(a)).slice(0, count);
}
