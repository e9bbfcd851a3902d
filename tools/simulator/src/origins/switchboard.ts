import type { Network, PeerAddress, PeerGate } from '@quorate/member';
import { announcedEntryKinds, type Member, type PeerTransport } from '@quorate/member';
import { type Clock, Periodic, pause } from '@quorate/ports';
import { RaftMessage } from '@quorate/protocol';
import type { PeerHandler } from '@quorate/protocol/conventions';
import { noNetwork } from '../cluster/run-alone.ts';

/** As in the real transport, in milliseconds. */
const redialMs = 100;
const callsMs = 350;
const silentMsMax = 5000;

/** One start of a member, as the others see it. */
export class Station {
  member: Member | undefined;
  isServing = false;
  isFounding = false;
  handler: PeerHandler | undefined;
  identity: { memberId: bigint; clusterId: bigint; fingerprint?: string | undefined; gate: PeerGate } | undefined;
  /** The stations that read a stream from this one. */
  readonly readers = new Set<Station>();
  readonly peers = new Map<bigint, string>();
  readonly strangers = new Map<bigint, string>();
  readonly refusedIds = new Set<bigint>();
  readonly callers = new Map<bigint, PeerAddress & { readonly atMs: number }>();
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  /** Whether it takes a request or a response from that station. */
  admits({ identity: theirs }: Station): boolean {
    if (!theirs || !this.handler || this.identity?.clusterId !== theirs.clusterId) return false;
    const shown = { fingerprint: theirs.fingerprint, origin: theirs.gate.shown };
    const isRefused = this.identity.gate.refusal(theirs.memberId, shown) !== undefined;
    this.refusedIds[isRefused ? 'add' : 'delete'](theirs.memberId);
    return !isRefused;
  }
}

/**
 * A network in which members are found by their URL, and not by their id, and are admitted when they connect. So two
 * clusters can have the same ids. It loses nothing.
 */
export class Switchboard {
  readonly stations = new Map<string, Station>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Binds a peer URL. */
  open(url: string): Network {
    const [clock, own] = [this.#clock, new Station(url)];
    const [periodic, openedMs] = [new Periodic(clock), clock.monotonicMs()];
    this.stations.set(url, own);
    periodic.every(redialMs, () => this.#dial(own));
    const ask = <T>(urls: readonly string[], timeoutMs: number, question: (member: Member) => Promise<T>) => {
      const { member, handler } = this.stations.get(urls[0] ?? '') ?? {};
      const late = pause(clock, member && handler ? timeoutMs : 1).then(() => Promise.reject(new Error('no response')));
      return member && handler ? Promise.race([pause(clock, 1).then(() => question(member)), late]) : late;
    };
    return {
      ...noNetwork,
      createTransport: (identity) => {
        own.identity = identity;
        return this.#transport(own);
      },
      remote: {
        ...noNetwork.remote,
        serverVersion: (urls) => ask(urls, 1000, async (it) => it.version.offeredVersion),
      },
      peers: {
        ...noNetwork.peers,
        view: async (urls, timeoutMs) => {
          const { isFounding, handler, identity } = this.stations.get(urls[0] ?? '') ?? {};
          if (isFounding && !handler) return 'founding';
          return ask(urls, timeoutMs, async ({ clusterId, state, gate }) => ({
            clusterId,
            members: state.membership.list(),
            fingerprint: identity?.fingerprint,
            origin: gate.shown,
          }));
        },
        catchUp: (urls, timeoutMs) => ask(urls, timeoutMs, (member) => member.linearizableBarrier()),
      },
      callers: {
        list: () => [...own.callers.values()].filter(({ atMs }) => clock.monotonicMs() - atMs < silentMsMax),
        arrived: () => pause(clock, openedMs + callsMs - clock.monotonicMs()),
      },
      onFounding: (isFounding) => void Object.assign(own, { isFounding }),
      listen: async ({ member }) => void Object.assign(own, { member }),
      serveClients: () => void Object.assign(own, { isServing: true }),
      close: async () => {
        periodic.stop();
        own.handler = undefined;
        this.stations.delete(url);
      },
    };
  }

  /** Asks each peer for a stream, unless it has one. Both sides must admit the other. */
  #dial(own: Station): void {
    for (const [id, url] of own.handler ? own.peers : []) {
      const callee = this.stations.get(url);
      if (!callee || callee.readers.has(own) || !own.identity) continue;
      const { memberId } = own.identity;
      const isAdmitted = this.#request(own, callee);
      const isConnected = own.admits(callee) && isAdmitted && callee.peers.has(memberId);
      if (isConnected && callee.identity?.memberId === id) {
        callee.readers.add(own);
        callee.callers.delete(memberId);
      } else callee.callers.set(memberId, { id: memberId, urls: [own.url], atMs: this.#clock.monotonicMs() });
    }
  }

  #request(from: Station, to: Station): boolean {
    if (!to.admits(from) || !from.identity || !to.identity) return false;
    const { memberId } = from.identity;
    if (!to.handler?.isRemoved(memberId)) return !!to.strangers.set(memberId, from.url);
    from.handler?.removedFromCluster(to.identity.memberId);
    return false;
  }

  #transport(own: Station): PeerTransport {
    const stationOf = (id: bigint) => {
      const station = this.stations.get(own.peers.get(id) ?? own.strangers.get(id) ?? '');
      return station?.handler && station.identity?.memberId === id ? station : undefined;
    };
    const receiverOf = ({ to }: RaftMessage) => {
      const station = own.refusedIds.has(to) ? undefined : stationOf(to);
      return station && (own.readers.has(station) || this.#request(own, station)) ? station : undefined;
    };
    const isConnected = (id: bigint) => own.readers.has(stationOf(id) as Station);
    return {
      setHandler: (handler) => void Object.assign(own, { handler }),
      send: (messages) => {
        for (const message of messages) {
          const [receiver, bytes] = [receiverOf(message), RaftMessage.encode(message)];
          if (receiver) this.#clock.setTimer(1, () => receiver.handler?.receive(RaftMessage.decode(bytes)));
        }
      },
      sendSnapshot(message, body) {
        const received = receiverOf(message)?.handler?.receiveSnapshot(
          RaftMessage.decode(RaftMessage.encode(message)),
          body.chunks,
        );
        void Promise.allSettled([received ?? Promise.reject()]).then(([{ status }]) => {
          body.close();
          own.handler?.reportSnapshot(message.to, status === 'fulfilled');
        });
      },
      addPeer: (id, [url = '']) => void own.peers.set(id, url),
      updatePeer: (id, [url = '']) => void own.peers.set(id, url),
      removePeer: (id) => void own.peers.delete(id),
      activeSinceMs: (id) => (isConnected(id) ? 0 : undefined),
      entryKindsOf: (id) => (isConnected(id) ? new Set(announcedEntryKinds) : undefined),
      urlsOf: (id) => [own.peers.get(id) ?? own.strangers.get(id) ?? ''],
      stop: async () => void Object.assign(own, { handler: undefined }),
    };
  }
}
