import {
  formatBytes,
  formatCount,
  formatDuration,
  formatMs,
  formatTime,
  heldMany,
  laggingRevisions,
} from '@quorate/diagnosis';
import type { ActivityCaller, ActivityLoad, ActivityPrefix, ActivityStatusResponse } from '@quorate/protocol';
import { weightOf } from '@quorate/protocol/conventions';

export type MemberActivity = Omit<ActivityStatusResponse, 'header'>;

export interface ActivityColumn {
  readonly heading: string;
  readonly isNumber: boolean;
}

export interface ActivityRow {
  readonly cells: readonly string[];
  /** Whether it is a part of the row above: some connections of a client, or a prefix one level down. */
  readonly isPart: boolean;
  /** Whether it needs attention. */
  readonly standsOut: boolean;
  /** For a client that has leases without keys: where they were granted, and to whom. */
  readonly emptyLeases?: { readonly member: MemberActivity; readonly caller: ActivityCaller; readonly count: number };
}

export interface ActivityTable {
  readonly title: string;
  readonly columns: readonly ActivityColumn[];
  readonly rows: readonly ActivityRow[];
}

export interface ActivityTableOptions {
  /** Makes a name or key safe to show in one line. */
  readonly text: (data: string | Uint8Array) => string;
  readonly nowMs: number;
  /** The most parts below a row. */
  readonly partsMax: number;
}

/** A client stands out if it takes this share of a member's time, or this many bytes a second. */
const busyShare = 0.1;
const busyBytesPerSecond = 10 * 1024 ** 2;

/** Parts that are smaller than this share of their whole are left out. */
const partShareMin = 0.1;

/** Only this many of the latest slow requests are shown, of all members together. */
const slowRequestsMax = 10;

/** Fewer watches are only shown among the clients. */
const heldShownMin = 100;

const callerHeadings = ['Member', 'User', 'Certificate', 'Address'];

/** What `quoratectl top` and the console show of some members. Empty tables and columns are left out. */
export function activityTables(members: readonly MemberActivity[], options: ActivityTableOptions): ActivityTable[] {
  const { text, nowMs } = options;
  const who: Who = ({ name }, { user = '', commonName = '', address = '' } = {}) => [
    members.length > 1 ? text(name) : '',
    text(user),
    text(commonName),
    address === '' ? 'unix socket' : text(address),
  ];
  const lagging = ranked(members, 'lagging', (lag) => lag.revisions).map(([member, lag]) =>
    row(
      [...who(member, lag.caller), formatCount(lag.revisions), formatBytes(lag.unsentBytes), text(lag.key)],
      lag.revisions >= laggingRevisions,
    ),
  );
  const slow = ranked(members, 'slowRequests', (request) => request.atMs).map(([member, request]) =>
    row([
      ...who(member, request.caller),
      formatDuration((nowMs - request.atMs) / 1000),
      formatMs(request.durationMs),
      request.failed ? 'failed' : formatBytes(request.sentBytes),
      subjectText(request, options),
    ]),
  );
  const holders = ranked(members, 'holders', (each) => each.leases + each.emptyLeases + each.watches)
    .filter(([, { leases, watches }]) => leases > 0 || watches >= heldShownMin)
    .map(([member, { caller, leases, emptyLeases: count, watches }]) => ({
      ...row(
        [...who(member, caller), ...[leases, count, watches].map((each) => (each === 0 ? '' : formatCount(each)))],
        Math.max(count, watches) >= heldMany,
      ),
      ...(caller && count > 0 && { emptyLeases: { member, caller, count } }),
    }));
  const loadNumbers = ['Conns', 'Time', 'Req/s', 'In/s', 'Out/s', 'Watches', 'Lag'];
  return [
    table('Clients', callerHeadings, loadNumbers, 'Mainly', clientRows(members, who, options)),
    table('Lagging watches', callerHeadings, ['Revisions', 'Unsent'], 'Key', lagging),
    table('Leases and watches', callerHeadings, ['Leases', 'Without keys', 'Watches'], '', holders),
    table('Busiest prefixes', ['Prefix'], ['Reads/s', 'Writes/s', 'In/s', 'Out/s'], '', prefixRows(members, options)),
    table('Slow requests', callerHeadings, ['Ago', 'Took', 'Sent'], 'Request', slow.slice(0, slowRequestsMax)),
  ].filter(({ rows }) => rows.length > 0);
}

/** One line about all clients of a member. */
export function activitySummary({ total, windowMs, endMs = 0 }: MemberActivity): string {
  if (windowMs === 0) return 'nothing is known of that time. A member remembers the last six hours, until it restarts';
  const { requests = 0, receivedBytes = 0, sentBytes = 0, timeUs = 0, watches = 0 } = total ?? {};
  const seconds = windowMs / 1000;
  return [
    `${percent(timeUs / 1e6 / seconds)} time`,
    `${rate(requests / seconds)} req/s`,
    `${formatBytes(receivedBytes / seconds)}/s in`,
    `${formatBytes(sentBytes / seconds)}/s out`,
    endMs > 0
      ? `in the ${formatDuration(windowMs / 1000)} until ${formatTime(new Date(endMs))}`
      : `${formatCount(watches)} ${watches === 1 ? 'watch' : 'watches'}`,
  ].join(', ');
}

/** Milliseconds that a load costs a member. Sending is not timed, and takes about one for 500 kB. */
function costOf({ timeUs, receivedBytes, sentBytes }: ActivityLoad): number {
  return timeUs / 1000 + (receivedBytes + sentBytes) / 500_000;
}

type Who = (member: MemberActivity, caller?: Partial<ActivityCaller>) => string[];

function clientRows(members: readonly MemberActivity[], who: Who, options: ActivityTableOptions): ActivityRow[] {
  const clients = ranked(members, 'clients', ({ load }, { windowMs }) => (load ? costOf(load) / windowMs : 0));
  return clients.flatMap(([member, { caller, load, connectionCount, connections }]) => {
    if (load === undefined) return [];
    const seconds = member.windowMs / 1000;
    const rowOf = (first: readonly string[], each: ActivityLoad, isPart: boolean): ActivityRow => {
      const share = each.timeUs / 1e6 / seconds;
      const [received, sent] = [each.receivedBytes / seconds, each.sentBytes / seconds];
      const traffic = [percent(share), rate(each.requests / seconds), formatBytes(received), formatBytes(sent)];
      const watches = [each.watches, each.lagRevisions].map((count) => (count === 0 ? '' : formatCount(count)));
      const standsOut =
        share >= busyShare || received + sent >= busyBytesPerSecond || each.lagRevisions >= laggingRevisions;
      return { cells: [...first, ...traffic, ...watches, subjectText(each, options)], isPart, standsOut };
    };
    const [only] = connectionCount === 1 ? connections : [];
    if (only) return [rowOf([...who(member, { ...caller, address: only.address }), ''], load, false)];
    // If all connections do the same, the client's own row says it all.
    const parts = connections.flatMap(({ address, load: part, count }) => {
      if (!part || count === connectionCount || costOf(part) < partShareMin * costOf(load)) return [];
      const port = address.slice(Math.max(0, address.lastIndexOf(':')));
      return [rowOf(['', '', '', `└ ${port}${count > 1 ? ' …' : ''}`, formatCount(count)], part, true)];
    });
    const whole = rowOf([...who(member, caller), formatCount(connectionCount)], load, false);
    return [whole, ...parts.slice(0, options.partsMax)];
  });
}

/** A prefix's traffic per second, on all members together. */
interface PrefixRates {
  readonly rates: [reads: number, writes: number, receivedBytes: number, sentBytes: number];
  readonly parts: Map<string, PrefixRates>;
}

function prefixRows(members: readonly MemberActivity[], { text, partsMax }: ActivityTableOptions): ActivityRow[] {
  const add = (sums: Map<string, PrefixRates>, prefixes: readonly ActivityPrefix[], seconds: number) => {
    for (const { prefix, reads, writes, receivedBytes, sentBytes, parts } of prefixes) {
      const name = prefix.length === 0 ? '(no prefix)' : text(prefix);
      const sum = sums.get(name) ?? { rates: [0, 0, 0, 0], parts: new Map() };
      sums.set(name, sum);
      for (const [at, count] of [reads, writes, receivedBytes, sentBytes].entries()) {
        sum.rates[at] = (sum.rates[at] ?? 0) + count / seconds;
      }
      add(sum.parts, parts, seconds);
    }
  };
  const all = new Map<string, PrefixRates>();
  for (const { prefixes, windowMs } of members) add(all, prefixes, windowMs / 1000);
  const weight = ({ rates: [reads, writes, received, sent] }: PrefixRates) => weightOf(reads + writes, received + sent);
  const sorted = (sums: Map<string, PrefixRates>) => [...sums].sort(([, a], [, b]) => weight(b) - weight(a));
  const cells = (name: string, { rates: [reads, writes, received, sent] }: PrefixRates) => [
    name,
    ...[reads, writes].map(rate),
    ...[received, sent].map(formatBytes),
  ];
  return sorted(all).flatMap(([name, whole]) => [
    row(cells(name, whole)),
    ...sorted(whole.parts)
      .filter(([, part]) => weight(part) >= partShareMin * weight(whole))
      .slice(0, partsMax)
      .map(([partName, part]) => ({ ...row(cells(`└ ${partName}`, part)), isPart: true })),
  ]);
}

/** The entries of one list of all members, the highest rank first. */
function ranked<List extends 'clients' | 'holders' | 'lagging' | 'slowRequests'>(
  members: readonly MemberActivity[],
  list: List,
  rankOf: (entry: Required<MemberActivity>[List][number], member: MemberActivity) => number,
): (readonly [MemberActivity, Required<MemberActivity>[List][number]])[] {
  return members
    .flatMap((member) => (member[list] ?? []).map((entry) => [member, entry] as const))
    .sort((a, b) => rankOf(b[1], b[0]) - rankOf(a[1], a[0]));
}

function table(title: string, names: string[], numbers: string[], last: string, rows: ActivityRow[]): ActivityTable {
  const columns = [...names, ...numbers, last].map((heading) => ({ heading, isNumber: numbers.includes(heading) }));
  const used = columns.map((_, at) => rows.some(({ cells }) => cells[at]));
  const isUsed = (_: unknown, at: number) => used[at];
  return {
    title,
    columns: columns.filter(isUsed),
    rows: rows.map((each) => ({ ...each, cells: each.cells.filter(isUsed) })),
  };
}

function row(cells: readonly string[], standsOut = false): ActivityRow {
  return { cells, isPart: false, standsOut };
}

function subjectText({ operation, key }: Pick<ActivityLoad, 'operation' | 'key'>, { text }: ActivityTableOptions) {
  return key.length === 0 ? text(operation) : `${text(operation)} ${text(key)}`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(share < 0.0995 ? 1 : 0)}%`;
}

function rate(perSecond: number): string {
  return perSecond > 0 && perSecond < 9.95 ? perSecond.toFixed(1) : formatCount(Math.round(perSecond));
}
