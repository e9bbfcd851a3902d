import { keyText } from '@quorate/mvcc-store/structures';
import type {
  ActivityCaller,
  ActivityHolder,
  ActivityLag,
  ActivityPrefix,
  ActivityStatusResponse,
} from '@quorate/protocol';
import { prefixLength, weightOf } from '@quorate/protocol/conventions';
import type { Computation } from '@quorate/scheduler';
import type { Activity } from './activity.ts';
import { ClientSums, largest, loadOf, sliceLength } from './client-sums.ts';
import { clientOf, type MeteredConnection } from './client-table.ts';
import type { Load } from './load.ts';
import type { PrefixTable } from './prefix-table.ts';
import { keyBytesMax } from './request-keys.ts';

/** Entries of each list in a report, and of each list within an entry. More than anybody reads. */
const entriesMax = 50;
const partsMax = 5;

/** A connection with this many leases and watches is listed by itself. */
const heldByConnectionMin = 100;

export type ActivityReport = Omit<ActivityStatusResponse, 'header' | 'name'>;

type Connections = Map<MeteredConnection, Load>;

/** Adds up the last two periods, and looks at the watches that are open. */
export function* activityReport(activity: Activity): Computation<ActivityReport> {
  const periods = [activity.previous, activity.current];
  const windowMs = Math.max(1, Math.round(activity.windowMs));
  const prefixes = busiestPrefixes(
    periods.map((period) => period.prefixes),
    periods.map((period) => period.innerPrefixes),
  );
  const sums = new ClientSums();
  const connections: Connections = new Map();
  for (const { clients } of periods) sums.addTable(clients, connections);
  const lagging = yield* addWatches(activity, connections);
  yield* sums.addConnections(connections);
  sums.keepTop(entriesMax, partsMax);
  return {
    windowMs,
    endMs: 0,
    total: sums.total.toMessage(),
    clients: sums.toMessages(),
    prefixes,
    lagging: largest(lagging, entriesMax, ({ revisions }) => revisions),
    slowRequests: activity.slowRequests.map(({ request }) => request),
    holders: yield* holdersOf(activity, connections),
  };
}

/** The clients of the minute that was `agoMs` ago, or of all minutes since. */
export function pastReport({ clock, history }: Activity, agoMs: number, untilNow: boolean): Partial<ActivityReport> {
  const [nowMs, wallMs] = [clock.monotonicMs(), clock.wallMs()];
  const past = history.at(nowMs - agoMs, untilNow);
  if (past === undefined) return { endMs: Math.round(wallMs) };
  const { startMs, endMs, sums } = past;
  sums.keepTop(entriesMax, partsMax);
  return {
    windowMs: Math.max(1, Math.round(endMs - startMs)),
    endMs: Math.round(wallMs - (nowMs - endMs)),
    total: sums.total.toMessage(),
    clients: sums.toMessages(),
  };
}

function* holdersOf(activity: Activity, connections: Connections): Computation<ActivityHolder[]> {
  const none = { leases: 0, emptyLeases: 0, watches: 0 };
  const byConnection = new Map<ActivityCaller, typeof none>();
  const countsOf = (caller: ActivityCaller) => {
    const counts = byConnection.get(caller) ?? { ...none };
    byConnection.set(caller, counts);
    return counts;
  };
  for (const [{ caller }, { watches }] of connections) if (watches > 0) countsOf(caller).watches += watches;
  yield* activity.leases.each((caller, isEmpty) => {
    const counts = countsOf(caller);
    counts.leases++;
    if (isEmpty) counts.emptyLeases++;
  });
  const holders = new Map<unknown, ActivityHolder>();
  let handled = 0;
  for (const [connection, counts] of byConnection) {
    const isLarge = counts.leases + counts.watches >= heldByConnectionMin;
    const { id, caller } = isLarge ? { id: connection, caller: connection } : clientOf(connection);
    const { leases, emptyLeases, watches } = holders.get(id) ?? none;
    holders.set(id, {
      caller,
      leases: leases + counts.leases,
      emptyLeases: emptyLeases + counts.emptyLeases,
      watches: watches + counts.watches,
    });
    if (++handled % sliceLength.max === 0) yield;
  }
  return largest(holders.values(), entriesMax, ({ leases, emptyLeases, watches }) => leases + emptyLeases + watches);
}

function* addWatches(activity: Activity, connections: Connections): Computation<ActivityLag[]> {
  const lagging: ActivityLag[] = [];
  let handled = 0;
  for (const [call, source] of [...activity.watchStreams]) {
    if (++handled % sliceLength.max === 0) yield;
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
