import { connect } from 'node:net';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { services } from '@quorate/protocol';
import { Cluster } from '../../../e2e/src/process/cluster.ts';
import { MemberProcess } from '../../../e2e/src/process/member-process.ts';
import { leaderOf } from '../servers/cluster.ts';
import { Connection } from './connection.ts';
import type { LongestTurn } from './turn-probe.ts';

const { LeaseGrant, LeaseKeepAlive } = services['etcdserverpb.Lease'];

/** As short as the leases of Patroni and of Kubernetes' controllers get, in seconds. They are renewed every second. */
const leaseSeconds = 5;

/** How long the members may take to elect a leader, in milliseconds. */
const leaderMsMax = 120_000;

/** What the cluster and its other clients went through during a case. */
export interface Suffering extends LongestTurn {
  readonly elections: number;
  readonly lostLeases: number;
  /** The longest turn of the benchmark itself, in which it renews no lease. */
  readonly ownTurnMs: number;
  readonly slowestPutMs: number;
  readonly seconds: number;
  /** What the members have logged about the stall with the most CPU time. */
  readonly stall: object | undefined;
}

/** Three members with default timeouts, whose turns are measured. */
export class ProbedCluster implements AsyncDisposable {
  readonly members: readonly MemberProcess[];
  readonly connections: readonly Connection[];

  private constructor(members: readonly MemberProcess[]) {
    this.members = members;
    this.connections = members.map(({ endpoint }) => new Connection(endpoint));
  }

  /** `prepare` may add files to a member's folder, and returns more flags for it. */
  static async start(program: string, prepare: (member: MemberProcess) => Promise<string[]> | string[]) {
    const environment = { NODE_OPTIONS: `--import=${new URL('turn-probe.ts', import.meta.url)}` };
    const members: MemberProcess[] = [];
    for (const name of ['m1', 'm2', 'm3']) {
      const flags: string[] = [];
      const member = await MemberProcess.prepare({ kind: 'quorate', name, program: [program], environment, flags });
      flags.push(...(await prepare(member)));
      members.push(member);
    }
    await Cluster.of(members, () => leaderOf(members, leaderMsMax));
    return new ProbedCluster(members);
  }

  /** A connection to the leader. */
  async leader(): Promise<Connection> {
    const { endpoint } = await leaderOf(this.members, leaderMsMax);
    return this.connections[this.members.findIndex((member) => member.endpoint === endpoint)] as Connection;
  }

  /** Runs a case while each member has a client that renews a lease, and the leader has one that puts. */
  async measure(run: () => Promise<void>): Promise<Suffering> {
    const before = await leaderOf(this.members, leaderMsMax);
    using putter = new Connection(before.endpoint);
    let isRunning = true;
    const ownTurns = monitorEventLoopDelay();
    ownTurns.enable();
    const ids: bigint[] = [];
    for (const _ of this.members) ids.push((await putter.call(LeaseGrant, { ttl: leaseSeconds })).id);
    const holders = this.members.map(({ endpoint }, at) => isLeaseKept(endpoint, ids[at] ?? 0n, () => isRunning));
    const putting = slowestPutMs(putter, () => isRunning);
    const logged = this.members.map(({ log }) => log.raw.length);
    await Promise.all(this.members.map(longestTurnOf));
    const startedMs = performance.now();
    try {
      await run();
    } catch (error) {
      isRunning = false;
      throw error;
    }
    const seconds = (performance.now() - startedMs) / 1_000;
    // The database is committed afterwards, and a lease that was not renewed in time expires.
    await sleep(2_000);
    isRunning = false;
    const lostLeases = (await Promise.all(holders)).filter((isKept) => !isKept).length;
    ownTurns.disable();
    const turns = await Promise.all(this.members.map(longestTurnOf));
    const stalls = this.members
      .flatMap(({ log }, at) => log.parsed().slice(logged[at]))
      .filter(({ msg }) => /event loop|not scheduled/.test(msg));
    const msOf = ({ 'cpu-time': took }: Record<string, unknown>) =>
      Number.parseFloat(`${took}`) * (/ms/.test(`${took}`) ? 1 : 1e3);
    return {
      cpuMs: Math.max(...turns.map(({ cpuMs }) => cpuMs)),
      tookMs: Math.max(...turns.map(({ tookMs }) => tookMs)),
      elections: (await leaderOf(this.members, leaderMsMax)).term - before.term,
      lostLeases,
      ownTurnMs: ownTurns.max / 1e6,
      slowestPutMs: await putting,
      seconds,
      stall: stalls.sort((a, b) => msOf(b) - msOf(a))[0],
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const connection of this.connections) connection[Symbol.dispose]();
    await Promise.all(this.members.map((member) => member[Symbol.asyncDispose]()));
  }
}

function longestTurnOf({ folder }: MemberProcess): Promise<LongestTurn> {
  return json(connect(`${folder}/turn-probe`)) as Promise<LongestTurn>;
}

/** Like etcd's client, this also gives a lease up if no renewal is confirmed for as long as it lasts. */
async function isLeaseKept(endpoint: string, id: bigint, isRunning: () => boolean): Promise<boolean> {
  using connection = new Connection(endpoint);
  let confirmedMs = performance.now();
  for (let isLast = false; !isLast; await sleep(1_000)) {
    isLast = !isRunning();
    const sentMs = performance.now();
    const renewal = connection.call(LeaseKeepAlive, { id }).catch(() => undefined);
    const response = await Promise.race([renewal, sleep(confirmedMs + leaseSeconds * 1_000 - sentMs, undefined)]);
    if (response?.ttl === 0 || performance.now() - confirmedMs >= leaseSeconds * 1_000) return false;
    if (response !== undefined) confirmedMs = performance.now();
  }
  return true;
}

async function slowestPutMs(connection: Connection, isRunning: () => boolean): Promise<number> {
  let [slowestMs, sinceMs] = [0, performance.now()];
  while (isRunning()) {
    const put = connection.call(services['etcdserverpb.KV'].Put, { key: Buffer.from('bystander') });
    const hasSucceeded = await put.then(Boolean, () => false);
    slowestMs = Math.max(slowestMs, performance.now() - sinceMs);
    await sleep(100);
    if (hasSucceeded) sinceMs = performance.now();
  }
  return slowestMs;
}
