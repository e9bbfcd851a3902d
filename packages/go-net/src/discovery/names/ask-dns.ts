import { domainToASCII } from 'node:url';
import { completeName } from '../search-domains.ts';
import { askServer } from './ask-server.ts';
import { isDomainName, type Question, type RecordData, type RecordType, type Reply } from './dns-message.ts';
import { LookupError } from './lookup-error.ts';
import type { DnsSettings } from './system-files.ts';

/**
 * After this many milliseconds without a response, the next server or search domain is tried as well. Go waits for the
 * whole timeout, so that a dead first server uses up the time for a connection.
 */
const patienceMs = 1_000;

/** How long IPv4 addresses wait for those of IPv6 at least, in milliseconds. Some routers ignore IPv6 queries. */
const otherFamilyMsMin = 200;

const missing = { kind: 'missing' } as const;

/** The servers that have let a query time out, and have not responded since. */
const silentServers = new Set<string>();

/** The addresses of the first completion of a name that has any, IPv4 first. Rejects with a `LookupError`. */
export async function addressesInDns(host: string, settings: DnsSettings): Promise<readonly string[]> {
  const ascii = /^[ -~]*$/.test(host) ? host : domainToASCII(host);
  const ask = (name: string, signal: AbortSignal) => askForAddresses(name, settings, signal);
  return recordsOf(host, await search(completeName(ascii, settings), ask));
}

/** The names in the PTR records of an address. Rejects with a `LookupError`. */
export async function namesInDns(address: string, settings: DnsSettings): Promise<readonly string[]> {
  const reply = await search([reverseName(address)], (name, signal) => askAll({ name, type: 'PTR' }, settings, signal));
  return recordsOf(address, reply).filter(isDomainName);
}

/** The SRV records of the first completion of a name that has any. */
export function servicesInDns(
  service: string,
  settings: DnsSettings,
  limit?: AbortSignal,
): Promise<Reply<RecordData['SRV']>> {
  const ask = (name: string, signal: AbortSignal) => askAll({ name, type: 'SRV' }, settings, signal);
  return search(completeName(service, settings), ask, limit);
}

function recordsOf<T>(asked: string, reply: Reply<T>): readonly T[] {
  if (reply.kind === 'found') return reply.records;
  throw new LookupError(asked, reply.kind === 'failed' ? reply.reason : undefined);
}

/** The records of the first of the names that has any. A later name may be another machine's, so it has to wait. */
function search<T>(
  names: readonly string[],
  ask: (name: string, signal: AbortSignal) => Promise<Reply<T>>,
  signal: AbortSignal = new AbortController().signal,
): Promise<Reply<T>> {
  const valid = names.map((name) => name.replace(/\.$/, '')).filter(isDomainName);
  return inTurn(valid, ask, signal, (replies) => {
    const first = replies.findIndex((reply) => reply === undefined || reply.kind === 'found');
    return first < 0 ? worstOf(replies) : replies[first];
  });
}

/** A name is only missing if nothing has failed. */
function worstOf<T>(replies: readonly (Reply<T> | undefined)[]): Reply<T> {
  const failures = replies.filter((reply) => reply?.kind === 'failed');
  return failures.find(({ reason }) => reason === 'i/o timeout') ?? failures[0] ?? replies.at(-1) ?? missing;
}

async function askForAddresses(name: string, settings: DnsSettings, signal: AbortSignal): Promise<Reply<string>> {
  const beganMs = performance.now();
  const enough = new AbortController();
  const [asking4, asking6] = [
    askAll({ name, type: 'A' }, settings, signal),
    askAll({ name, type: 'AAAA' }, settings, AbortSignal.any([signal, enough.signal])),
  ];
  const ipv4 = await asking4;
  const waitMs = Math.max(otherFamilyMsMin, patienceMs - (performance.now() - beganMs));
  const timer = ipv4.kind === 'found' ? setTimeout(() => enough.abort(), Math.min(waitMs, patienceMs)) : undefined;
  const replies = [ipv4, await asking6];
  clearTimeout(timer);
  const records = replies.flatMap((reply) => (reply.kind === 'found' ? reply.records : []));
  return records.length > 0 ? { kind: 'found', records } : worstOf(replies);
}

/**
 * Asks the servers until one knows. Records count as soon as they arrive. That a name is missing counts only when the
 * servers before have failed: a public server does not know the names of a slow private one. A server that
 * is known to be silent gets only `patienceMs`, or each search domain would make a connection wait for its timeout.
 */
async function askAll<T extends RecordType>(
  question: Question<T>,
  { servers, attempts, rotates, timeoutMs, usesTcp }: DnsSettings,
  signal: AbortSignal,
): Promise<Reply<RecordData[T]>> {
  const start = rotates ? Math.floor(Math.random() * servers.length) : 0;
  const order = [...servers.slice(start), ...servers.slice(0, start)];
  const ask = async (server: string, signal: AbortSignal) => {
    const reply = await askServer(question, { server, timeoutMs, usesTcp, signal });
    if (reply.kind !== 'failed' || reply.reason !== 'i/o timeout') silentServers.delete(server);
    else if (!signal.aborted) silentServers.add(server);
    return reply;
  };
  const isAwaited = order.map((server) => !silentServers.has(server));
  for (let attempt = 1; ; attempt++) {
    const reply = await inTurn(order, ask, signal, (replies) => {
      const first = replies.find((each) => each !== undefined && each.kind !== 'failed');
      if (first === undefined) return replies.includes(undefined) ? undefined : worstOf(replies);
      return first.kind === 'found'
        ? first
        : replies.find((each, at) => (each ? each.kind !== 'failed' : isAwaited[at]));
    });
    // One that was passed over may be back, but slow. This query outlasts the lookup to find that out.
    for (const server of reply.kind === 'missing' ? order.slice(0, order.indexOf(reply.server ?? '')) : []) {
      if (!isAwaited[order.indexOf(server)]) ask(server, new AbortController().signal).catch(() => {});
    }
    if (reply.kind !== 'failed' || attempt >= attempts || signal.aborted) return reply;
  }
}

/**
 * Asks about one item after the other, until the replies allow a verdict. The next one begins when the one before has
 * its reply, or after `patienceMs`. Replies that have not arrived are undefined.
 */
async function inTurn<T>(
  items: readonly string[],
  ask: (item: string, signal: AbortSignal) => Promise<Reply<T>>,
  limit: AbortSignal,
  verdictOf: (replies: readonly (Reply<T> | undefined)[]) => Reply<T> | undefined,
): Promise<Reply<T>> {
  const { promise, resolve, reject } = Promise.withResolvers<Reply<T>>();
  const decided = new AbortController();
  const signal = AbortSignal.any([limit, decided.signal]);
  const replies: (Reply<T> | undefined)[] = items.map(() => undefined);
  let begun = 0;
  let timer: NodeJS.Timeout | undefined;
  const beginNext = () => {
    clearTimeout(timer);
    const index = begun++;
    const item = items[index];
    if (item === undefined) return;
    timer = setTimeout(beginNext, patienceMs);
    ask(item, signal).then((reply) => {
      if (decided.signal.aborted) return;
      replies[index] = reply;
      const verdict = verdictOf(replies);
      if (verdict !== undefined) resolve(verdict);
      else if (index === begun - 1) beginNext();
    }, reject);
  };
  beginNext();
  try {
    return items.length === 0 ? missing : await promise;
  } finally {
    decided.abort();
    clearTimeout(timer);
  }
}

/** RFC 1035, section 3.5, and RFC 3596, section 2.5. */
function reverseName(address: string): string {
  if (!address.includes(':')) return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
  const halves = address.replace(/%.*/, '').split('::');
  const [start = '', end = ''] = halves.map((half) =>
    half.replaceAll(/\w+:?/g, (group) => group.replace(':', '').padStart(4, '0')),
  );
  return `${[...(start + end.padStart(32 - start.length, '0'))].reverse().join('.')}.ip6.arpa`;
}
