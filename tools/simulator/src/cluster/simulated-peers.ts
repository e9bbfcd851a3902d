import {
  type ClusterView,
  type DatabaseRequest,
  type Member,
  MemberError,
  type Peers,
  type RemoteMembers,
  refusalOf,
} from '@quorate/member';
import { pause } from '@quorate/ports';
import type { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { checkDonor } from '../checks/recovery-invariants.ts';
import type { Violations } from '../checks/violation.ts';
import type { Trace } from '../trace/trace.ts';
import { arrivals } from './link-weather.ts';
import type { Life } from './member-life.ts';
import type { Repairs } from './repairs.ts';
import type { SimulatedMember } from './simulated-member.ts';
import type { SimulatedNetwork } from './simulated-network.ts';

/** How long a member waits for another one's database, in milliseconds. */
const databaseMsMax = 5_000;
const chunkMs = 0.5;

/** Long enough for a running member to acknowledge entries that the database lacks. */
const transferMsMax = 500;

/** How long a member waits for the leader or for a version, in milliseconds. */
const remoteMsMax = 1500;

/** After this many milliseconds without a response, the connection counts as broken, whatever the request allows. */
const silenceMsMax = 8_000;

export interface PeerCluster {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly trace: Trace;
  readonly repairs: Repairs;
  readonly violations: Violations;
  readonly rules: { asks(id: bigint): void };
  byUrls(urls: readonly string[]): SimulatedMember | undefined;
}

/** Carries a member's requests to the others, except raft messages. They may be lost, late or duplicated. */
export class SimulatedPeers implements Peers {
  readonly #cluster: PeerCluster;
  readonly #machine: SimulatedMember;
  readonly #life: Life;
  readonly #random: SeededRandom;

  constructor(cluster: PeerCluster, machine: SimulatedMember, life: Life) {
    this.#cluster = cluster;
    this.#machine = machine;
    this.#life = life;
    this.#random = cluster.random.fork(`requests of ${machine.name} ${life.number}`);
  }

  readonly remote: RemoteMembers = {
    serverVersion: (urls) => this.#ask(urls, remoteMsMax, async ({ version }) => version.offeredVersion),
    renewLease: (urls, id, timeoutMs = remoteMsMax) =>
      this.#ask(urls(), timeoutMs, ({ leases }) => leases.renewHere(id)),
    renewLeases: (urls, ids, timeoutMs) => this.#ask(urls, timeoutMs, ({ leases }) => leases.renewAllHere(ids)),
    leaseTimes: (urls, ids, timeoutMs, asker) => {
      this.#cluster.rules.asks(this.#machine.id);
      return this.#ask(urls, timeoutMs, ({ leases }) => leases.timesHere(ids, asker));
    },
    leaseTimeToLive: (urls, id, keys, timeoutMs = remoteMsMax, asker = undefined) => {
      this.#cluster.rules.asks(this.#machine.id);
      return this.#ask(urls(), timeoutMs, async ({ leases }) => (await leases.timeToLiveHere(id, keys, asker)).lease);
    },
    promote: (urls, id) => this.#ask(urls, remoteMsMax, (member) => member.membershipRequests.promoteHere(id)),
  };

  view(urls: readonly string[], timeoutMs: number): Promise<ClusterView | 'founding'> {
    return this.#call(urls, timeoutMs, false, async (callee) => {
      if (callee.isFounding && !callee.endpoint) return 'founding';
      const { clusterId, state, agreement, positions } = servingIn(callee);
      return {
        clusterId,
        members: state.membership.list(),
        fingerprint: callee.fingerprint,
        origin: callee.gate?.shown,
        digests: agreement.digests,
        positions,
      };
    });
  }

  catchUp(urls: readonly string[], timeoutMs: number): Promise<void> {
    return this.#ask(urls, timeoutMs, (member) => member.linearizableBarrier());
  }

  readonly replace: Peers['replace'] = (urls, lost, timeoutMs) =>
    this.#call(urls, timeoutMs, true, async (callee) =>
      servingIn(callee)
        .replacements.replace(lost)
        .then(
          () => undefined,
          (error) => (error instanceof MemberError && refusalOf(error)) || Promise.reject(error),
        ),
    );

  readonly stamps: Peers['stamps'] = (urls, timeoutMs) =>
    this.#call(urls, timeoutMs, false, async (callee) => (servingIn(callee) && callee.backups?.stamps) ?? {});

  readonly backupTarget: Peers['backupTarget'] = (urls, probe, timeoutMs) =>
    this.#call(urls, timeoutMs, false, async (callee) => {
      if (!servingIn(callee) || callee.backups === undefined) throw new Error('no backups');
      return callee.backups.report(probe);
    });

  readonly hashOf: Peers['hashOf'] = (urls, _asker, question, timeoutMs) =>
    this.#ask(urls, timeoutMs, (member) =>
      typeof question === 'number' ? member.hashForPeer(question) : member.agreement.respond(question),
    );

  async *fetchDatabase(urls: readonly string[], request: DatabaseRequest, signal: AbortSignal) {
    const { network, trace, repairs, violations } = this.#cluster;
    const { clock } = this.#life;
    const source = this.#cluster.byUrls(urls);
    const give = (donor: Member) => checkDonor(violations, donor, () => chunksOf(donor, request));
    const chunks = await this.#ask(urls, databaseMsMax, give);
    await pause(clock, this.#random.below(transferMsMax));
    trace.tell(this.#machine.name, () => `fetches the database of ${source?.name}`);
    repairs.mayCutPower(this.#machine);
    for (const chunk of chunks) {
      await pause(clock, chunkMs);
      signal.throwIfAborted();
      const isOpen = source && network.isOpen(this.#machine.id, source.id) && this.#machine.failingRequests === 0;
      if (!isOpen) throw new Error('connection lost');
      yield chunk;
    }
  }

  #ask<T>(urls: readonly string[], timeoutMs: number, question: (member: Member) => Promise<T>): Promise<T> {
    return this.#call(urls, timeoutMs, false, async (callee) => question(servingIn(callee)));
  }

  #call<T>(urls: readonly string[], timeoutMs: number, mayRepeat: boolean, respond: (callee: Life) => Promise<T>) {
    const { network, clock } = this.#cluster;
    const [from, to, own] = [this.#machine, this.#cluster.byUrls(urls), this.#life.clock];
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    // Where no process listens, the connection is refused at once.
    const timer = own.setTimer(to?.life ? Math.min(timeoutMs, silenceMsMax) : 1, () => reject(new Error('no answer')));
    const travel = (a: SimulatedMember, b: SimulatedMember, arrive: () => void) => {
      if (network.isBlocked(a.id, b.id)) return;
      for (const delayMs of arrivals(network.weather, this.#random, mayRepeat))
        clock.setTimer(network.distanceMs + delayMs, arrive);
    };
    if (to) {
      travel(from, to, () => {
        const callee = to.life;
        callee?.clock.run(() => {
          const answered = respond(callee);
          const end = () => (from.failingRequests > 0 ? reject(new Error('connection lost')) : resolve(answered));
          const back = () => travel(to, from, () => own.run(end));
          answered.then(back, back);
        });
      });
    }
    return promise.finally(() => timer.cancel());
  }
}

function servingIn({ member, stopping, endpoint }: Life): Member {
  const serving = member ?? stopping;
  if (!serving || !endpoint) throw new Error('the member is starting');
  return serving;
}

async function chunksOf(member: Member, request: DatabaseRequest): Promise<Uint8Array[]> {
  const body = await member.databaseFor(request);
  try {
    const chunks: Uint8Array[] = [];
    for await (const chunk of body.chunks) chunks.push(chunk.slice());
    return chunks;
  } finally {
    body.close();
  }
}
