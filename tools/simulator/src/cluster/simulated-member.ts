import { type Damage, Member, type MemberEnd, type MemberOptions } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { type SeededRandom, SimulatedDisk, type Survival, type VirtualClock } from '@quorate/simulated-ports';
import type { DiskCheck } from '../checks/disk-check.ts';
import type { Violations } from '../checks/violation.ts';
import type { Trace } from '../trace/trace.ts';
import { DiskTrouble } from './disk-trouble.ts';
import { between } from './link-weather.ts';
import type { Life } from './member-life.ts';
import { ProcessClock, type Skew } from './process-clock.ts';
import type { SimulatedNetwork } from './simulated-network.ts';

/** If a member takes longer than this to stop, its process is killed. */
const stopMsMax = 10_000;

/** The error of a call whose process died. Nobody knows whether the call took effect. */
export class ConnectionLost extends Error {
  override readonly name = 'ConnectionLost';
}

export type OpenMember = (options: MemberOptions) => Promise<Member>;

/** What a machine needs from the cluster that it belongs to. */
export interface MachineHost {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  /** Decides how long clients' calls take. */
  readonly clientRandom: SeededRandom;
  readonly trace: Trace;
  readonly violations: Violations;
  readonly network: SimulatedNetwork;
  readonly disks: Pick<DiskCheck, 'operates'>;
  /** The machine whose process ran last. */
  acting: SimulatedMember | undefined;
  /** Decides with which identity a member opens its files, if it may replace itself. */
  readonly autoReplace:
    | { open(machine: SimulatedMember, life: Life, options: MemberOptions, open: OpenMember): Promise<Member> }
    | undefined;
  optionsOf(machine: SimulatedMember, life: Life): MemberOptions;
  /** Called when a member has opened its files. */
  opened(machine: SimulatedMember, life: Life, member: Member): void;
  lifeEnded(life: Life): void;
}

/** A machine of the cluster: a disk that survives crashes, clocks, and a process that may or may not be running. */
export class SimulatedMember {
  /** It changes when the member replaces itself. */
  id: bigint;
  readonly name: string;
  readonly url: string;
  readonly disk: SimulatedDisk;
  readonly trouble: DiskTrouble;
  skew: Skew = { rate: 1, offsetMs: 0, wallOffsetMs: 0 };
  /** Whether it was removed from the cluster or lost its data. If so, it never starts again. */
  isGone = false;
  /** Whether the operator has asked to remove it. */
  isLeaving = false;
  /** Whether the operator has asked to promote it. */
  isPromoted = false;
  /** Whether bits in its files were flipped, so that it may refuse to start. */
  isDamaged = false;
  /** Whether pages of its database were damaged, which it must repair by itself. */
  hasDamagedPages = false;
  /** Whether its disk was emptied or taken away, or its log damaged, and it has not come back from that. */
  hasLostDisk = false;
  /** What it was last started with. */
  options: MemberOptions | undefined;
  /** Makes its process busy; see `ProcessClock.lateMs`. */
  lateMs: (() => number) | undefined;
  /** Whether it runs an old version, which announces no newer kinds of entries and cannot apply them. */
  isOld = false;
  /** Its `--leader-priority`. */
  priority = 0;
  /** How often its database was replaced by a leader's. */
  snapshotsInstalled = 0;
  /** How many faults currently prevent it from starting. */
  heldDown = 0;
  readonly #cluster: MachineHost;
  #life: Life | undefined;
  #lives = 0;

  constructor(cluster: MachineHost, id: bigint) {
    this.#cluster = cluster;
    this.id = id;
    this.name = `m${id}`;
    this.url = `http://${this.name}:2380`;
    this.trouble = new DiskTrouble(cluster.random.fork(`disk of ${this.name}`));
    this.trouble.onCrash = (survival) => this.#crashInOperation(survival);
    this.trouble.onOperation = (operation) => cluster.disks.operates(this, operation);
    const device: Clock = {
      monotonicMs: () => cluster.clock.monotonicMs(),
      wallMs: () => cluster.clock.wallMs(),
      setTimer: (delayMs, callback) => (this.#life?.clock ?? cluster.clock).setTimer(delayMs, callback),
      nextTurn: (callback) => (this.#life?.clock ?? cluster.clock).nextTurn(callback),
    };
    this.disk = new SimulatedDisk({ clock: device, latencyMs: this.trouble.latencyMs });
    this.disk.hangs = (operation) => {
      const hung = this.trouble.hangs(operation);
      const life = this.#life;
      // An operation that was hanging when its process died must not complete in the next process.
      return hung && new Promise((resolve) => void hung.then(() => this.#life === life && resolve()));
    };
  }

  get life(): Life | undefined {
    return this.#life;
  }

  /** The member, if its process has finished starting and is not stopped. */
  get member(): Member | undefined {
    return this.#life?.member;
  }

  /** Whether a fault may have taken data from its disk that it had synced. */
  get mayLackData(): boolean {
    return this.isDamaged || this.hasDamagedPages || this.hasLostDisk;
  }

  get isRunning(): boolean {
    return this.#life?.member !== undefined && this.#life.clock.isRunning;
  }

  /** Starts the process. It either joins the cluster after some time, or refuses to start. */
  start(damage?: Damage): void {
    if (this.isGone || this.#life || this.heldDown > 0) return;
    const clock = new ProcessClock(this.#cluster.clock, this.skew);
    clock.lateMs = () => this.lateMs?.() ?? 0;
    clock.onRun = () => {
      this.#cluster.acting = this;
    };
    const life: Life = {
      clock,
      number: ++this.#lives,
      startedMs: this.#cluster.clock.monotonicMs(),
      member: undefined,
      endpoint: undefined,
      callers: new Set(),
      damage,
      hadDiskFault: this.trouble.isFull || this.trouble.syncsFail || this.trouble.readsFail,
    };
    this.#life = life;
    this.disk.faults = this.trouble.faults;
    this.#cluster.trace.tell(this.name, () => `starts (life ${life.number})`);
    const options = this.#cluster.optionsOf(this, life);
    this.options = options;
    clock.nextTurn(() => {
      const open: OpenMember = (given) => Member.open(given, (end) => this.#ended(life, end));
      (this.#cluster.autoReplace?.open(this, life, options, open) ?? open(options)).then(
        (member) => this.#opened(life, member),
        (error) => this.#refused(life, error),
      );
    });
  }

  /**
   * Ends the process immediately. If `all` unsynced data survives, it was killed and that data stays unsynced. Otherwise
   * the power fails, which also hits what an earlier process has left.
   */
  crash(survival: Survival, why: string): void {
    const life = this.#life;
    if (!life && survival === 'all') return;
    this.#cluster.trace.tell(this.name, () => `crashes: ${why} (unsynced data: ${survival})`);
    if (life) this.#end(life);
    this.#crashDisk(survival);
  }

  /** Ends the process as SIGTERM does. */
  stop(): void {
    const life = this.#life;
    if (life?.member) this.#stopEmbedded(life, life.member);
  }

  /** Causes a disk problem after which the process may end by itself. */
  spoilDisk(spoil: (trouble: DiskTrouble) => void): void {
    if (this.#life) this.#life.hadDiskFault = true;
    spoil(this.trouble);
  }

  /** Makes its wall clock jump. The change persists across restarts. */
  jumpWall(byMs: number): void {
    this.skew = { ...this.skew, wallOffsetMs: this.skew.wallOffsetMs + byMs };
    this.#life?.clock.jumpWall(byMs);
  }

  pause(): void {
    this.#life?.clock.pause();
  }

  resume(): void {
    this.#life?.clock.resume();
  }

  /** A client's call to this member, over the network and back. Rejects if the process is down or dies. */
  async call<T>(action: (member: Member) => T | Promise<T>): Promise<T> {
    const { clock, clientRandom } = this.#cluster;
    const there = between(clientRandom, 0.05, 1);
    const back = between(clientRandom, 0.05, 1);
    await new Promise<void>((resolve) => clock.setTimer(there, resolve));
    const life = this.#life;
    const member = life?.member;
    if (!life || !member) throw new ConnectionLost('not running');
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    life.callers.add(reject);
    life.clock.run(() => {
      Promise.resolve()
        .then(() => action(member))
        .then(resolve, reject);
    });
    const result = await promise.finally(() => life.callers.delete(reject));
    await new Promise<void>((done) => clock.setTimer(back, done));
    return result;
  }

  /** The process ends in a disk operation. Nothing in it continues, and the machine can start again a turn later. */
  #crashInOperation(survival: Survival): void {
    const life = this.#life;
    this.#cluster.trace.tell(this.name, () => `crashes in a disk operation (unsynced data: ${survival})`);
    if (life) this.#end(life);
    this.#cluster.clock.nextTurn(() => this.#crashDisk(survival));
  }

  #crashDisk(survival: Survival): void {
    if (survival === 'all') this.disk.kill();
    else this.disk.crash(survival, this.#cluster.random.fork(`crash ${this.name} ${this.disk.operationCount}`));
  }

  #opened(life: Life, member: Member): void {
    if (this.#life !== life) return;
    life.member = member;
    this.#cluster.opened(this, life, member);
    member.start();
    void member.publish();
  }

  #refused(life: Life, error: unknown): void {
    if (this.#life !== life) return;
    this.#cluster.trace.tell(this.name, () => `does not start: ${String(error)}`);
    this.#end(life);
    this.disk.kill();
    if (this.isDamaged) this.isGone = true;
    else if (this.hasDamagedPages && String(error).includes('no other member has sent its own')) return;
    else if (!life.hadDiskFault) this.#cluster.violations.addError('a member starts again', error);
  }

  #ended(life: Life, end: MemberEnd): void {
    if (this.#life !== life) return;
    this.#cluster.trace.tell(this.name, () => `ends: ${end.kind === 'removed' ? 'removed' : String(end.error)}`);
    if (end.kind === 'damaged' && life.member) {
      this.#stopEmbedded(life, life.member, () => this.start(end.damage));
      return;
    }
    if (end.kind === 'failed' && life.member && life.number % 2 === 0) this.#stopEmbedded(life, life.member);
    else this.#endProcess(life);
    if (end.kind === 'removed') {
      this.isGone = true;
      if (!this.isLeaving) this.#cluster.violations.add('a member goes on', `${this.name} ends, but nobody removed it`);
    } else if (!life.hadDiskFault && !this.isDamaged) this.#cluster.violations.addError('a member goes on', end.error);
  }

  #endProcess(life: Life): void {
    if (this.#life !== life) return;
    this.#end(life);
    this.disk.kill();
  }

  /** The member is part of a larger process, which stops it and later starts a new one. */
  #stopEmbedded(life: Life, member: Member, onStopped?: () => void): void {
    life.member = undefined;
    life.stopping = member;
    this.#cluster.trace.tell(this.name, () => 'is stopped by the process that it is part of');
    this.#cluster.clock.setTimer(stopMsMax, () => this.#endProcess(life));
    const stopped = () => {
      if (this.#life !== life) return;
      this.#end(life);
      onStopped?.();
    };
    life.clock.nextTurn(() => void member.stop().then(stopped, stopped));
  }

  #end(life: Life): void {
    this.#life = undefined;
    life.clock.kill();
    this.#cluster.lifeEnded(life);
    if (life.endpoint) this.#cluster.network.detach(life.endpoint);
    for (const caller of [...life.callers]) caller(new ConnectionLost('the member died'));
  }
}
