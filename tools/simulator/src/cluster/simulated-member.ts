import type { Member, MemberEnd, MemberOptions } from '@quorate/member';
import { type Machine, type MarkerFile, type MemberSettings, type RunningMember, runMember } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import {
  type DiskOperation,
  type SeededRandom,
  SimulatedDisk,
  type Survival,
  type VirtualClock,
} from '@quorate/ports/simulated';
import { checkAssertions } from '../checks/recovery-invariants.ts';
import type { Violations } from '../checks/violation.ts';
import type { Trace } from '../trace/trace.ts';
import { DiskTrouble } from './disk-trouble.ts';
import { between } from './link-weather.ts';
import type { Life } from './member-life.ts';
import { ProcessClock, type Skew } from './process-clock.ts';
import type { SimulatedNetwork } from './simulated-network.ts';

/** Why a member that was added may refuse to start: the others are down, or do not all know of it yet. */
const tooEarlyToJoin = /cannot fetch cluster info|error validating peerURLs|running cluster has no member with/;

/** A command or a flag for the operator. */
const advice = /`quoratectl | --[a-z]/;

/** The error of a call whose process died. Nobody knows whether the call took effect. */
export class ConnectionLost extends Error {
  override readonly name = 'ConnectionLost';
}

/** A process, in which a member may start several times. */
export interface MemberProcess {
  life: Life;
  /** Returns the life for a start of the member, which ends the one before. */
  beginLife(): Life;
}

/** What a machine needs from the cluster that it belongs to. */
export interface MachineHost {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  /** Decides how long clients' calls take. */
  readonly clientRandom: SeededRandom;
  readonly trace: Trace;
  readonly violations: Violations;
  readonly network: SimulatedNetwork;
  readonly disks: { operates(machine: SimulatedMember, operation: DiskOperation): void };
  readonly mayStop: boolean;
  readonly running: readonly SimulatedMember[];
  /** The machine whose process ran last. */
  acting: SimulatedMember | undefined;
  settingsOf(machine: SimulatedMember): MemberSettings;
  portsOf(machine: SimulatedMember, process: MemberProcess): Machine;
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
  /** Whether its files were damaged, so that it may refuse to start. */
  isDamaged = false;
  /** Whether the damage was that an older log took the place of its own. */
  hasOlderLog = false;
  /** Whether it has rightly found that its keys differ from the others'. */
  wasWrong = false;
  /** Whether reads of its database have failed more than once in a row. */
  hadFailingReads = false;
  /** Whether pages of its database were damaged, which it must repair by itself. */
  hasDamagedPages = false;
  /** The process that ran when that last happened. */
  pagesDamagedIn: Life | undefined;
  /** Whether its disk was emptied or taken away, or its log damaged, and it has not come back from that. */
  hasLostDisk = false;
  /** What its files were last opened with. */
  options: MemberOptions | undefined;
  /** Makes its process busy; see `ProcessClock.lateMs`. */
  lateMs: (() => number) | undefined;
  /** Whether it tells the others that it runs etcd. */
  isEtcd = false;
  /** Its `--leader-priority`. */
  priority = 0;
  /** How often its database was replaced by a leader's. */
  snapshotsInstalled = 0;
  /** `--lost-members` */
  lostMemberIds: readonly bigint[] = [];
  /** How many faults currently prevent it from starting. */
  heldDown = 0;
  /** How many pauses of its work `PauseAims` prolongs. */
  heldPauses = 0;
  /** How many faults currently make its requests to other members fail. */
  failingRequests = 0;
  /** What its member has left outside its data directory. */
  marker: MarkerFile | undefined;
  readonly #cluster: MachineHost;
  #life: Life | undefined;
  #lives = 0;
  #running: RunningMember | undefined;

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
    this.disk.onBlockingRead = () => {
      if (this.disk.hasSlowReads) this.#life?.clock.block(this.trouble.databaseReadMs);
    };
    this.disk.hangs = (operation) => {
      const hung = this.trouble.hangs(operation);
      const clock = this.#life?.clock;
      // An operation that was hanging when its process died must not complete. It goes on in a turn of its own, so that
      // the process cannot die between this check and the operation's timer.
      const goOn = (resolve: () => void) => cluster.clock.nextTurn(() => this.#life?.clock === clock && resolve());
      return hung && new Promise((resolve) => void hung.then(() => goOn(resolve)));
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

  /** The same, or its database could not be read. That is replaced, and the member abstains until it has caught up. */
  get mayNeedRepair(): boolean {
    return this.mayLackData || this.hadFailingReads;
  }

  get isRunning(): boolean {
    return this.#life?.member !== undefined && this.#life.clock.isRunning;
  }

  /** Starts the process. It either joins the cluster after some time, or refuses to start. */
  start(): void {
    if (this.isGone || this.#life || this.heldDown > 0) return;
    const clock = new ProcessClock(this.#cluster.clock, this.skew);
    clock.lateMs = () => this.lateMs?.() ?? 0;
    clock.onRun = () => {
      this.#cluster.acting = this;
    };
    let starts = 0;
    const process: MemberProcess = {
      life: this.#begin(clock),
      beginLife: () => {
        if (starts++ === 0 || clock.isDead) return process.life;
        this.#disconnect(process.life);
        process.life = this.#begin(clock);
        return process.life;
      },
    };
    this.disk.faults = this.trouble.faults;
    const settings = this.#cluster.settingsOf(this);
    clock.nextTurn(() => {
      runMember(settings, this.#cluster.portsOf(this, process), (end) => this.#ended(process.life, end)).then(
        (running) => {
          if (!clock.isDead) this.#running = running;
        },
        (error) => this.#refused(process.life, error),
      );
    });
  }

  #begin(clock: ProcessClock): Life {
    const life: Life = {
      clock,
      number: ++this.#lives,
      startedMs: this.#cluster.clock.monotonicMs(),
      member: undefined,
      endpoint: undefined,
      callers: new Set(),
      hadDiskFault: this.trouble.mayFail,
    };
    this.#life = life;
    this.#cluster.trace.tell(this.name, () => `starts (life ${life.number})`);
    return life;
  }

  /**
   * Ends the process immediately. If `all` unsynced data survives, it was killed and that data stays unsynced.
   * Otherwise the power fails, which also hits what an earlier process has left.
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
    if (life?.member) this.#stopEmbedded(life);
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
    if (!life?.isServing || !member) throw new ConnectionLost('not running');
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
    if (survival === 'all') return void this.disk.kill();
    this.disk.crash(survival, this.#cluster.random.fork(`crash ${this.name} ${this.disk.operationCount}`));
    this.trouble.lostPower();
  }

  #refused(life: Life, error: unknown): void {
    if (this.#life !== life) return;
    this.#cluster.trace.tell(this.name, () => `does not start: ${String(error)}`);
    checkAssertions(this.#cluster.violations, this.name, String(error));
    this.#end(life);
    this.disk.kill();
    const isAdvised = advice.test(String(error));
    if (this.isDamaged && !isAdvised && !life.hadDiskFault && !this.isLeaving && !tooEarlyToJoin.test(String(error))) {
      this.#cluster.violations.addError('a member that stops says what to do', error);
    } else if (this.isDamaged) this.isGone = true;
    else if (this.#cluster.mayStop && isAdvised && (this.hasDamagedPages || this.wasWrong)) return;
    else if (this.#cluster.mayStop && String(error).includes('found data inconsistency')) return;
    else if (this.isLeaving || tooEarlyToJoin.test(String(error))) return;
    else if (this.hasDamagedPages && String(error).includes('no other member has sent its own')) return;
    // A start fetches only once, so it stops if the fetched database is hit too. The next one repairs that.
    else if (this.pagesDamagedIn === life && String(error).includes('repair its database at each start')) return;
    // A read that failed before the process began its repair is still the cause.
    else if (this.hadFailingReads && /cannot read \S+: injected failure/.test(String(error))) return;
    else if (!life.hadDiskFault) this.#cluster.violations.addError('a member starts again', error);
  }

  #ended(life: Life, end: MemberEnd): void {
    if (this.#life !== life) return;
    // A start after a repair has failed.
    if (end.kind === 'failed' && !life.member && !life.stopping) return void this.#refused(life, end.error);
    this.#cluster.trace.tell(this.name, () => `ends: ${end.kind === 'removed' ? 'removed' : String(end.error)}`);
    if (end.kind === 'failed' && this.#running && life.number % 2 === 0) this.#stopEmbedded(life);
    else this.#endProcess(life);
    if (end.kind === 'removed') {
      this.isGone = true;
      // An older log brings back the id that the member gave up when it began to replace itself.
      const isReplaced =
        this.hasOlderLog && this.#cluster.running.some(({ member }) => member?.state.membership.isRemoved(this.id));
      if (this.isLeaving || isReplaced) return;
      this.#cluster.violations.add('a member goes on', `${this.name} ends, but nobody removed it`);
    } else if (this.hasOlderLog && String(end.error).includes('remove this member')) this.isGone = true;
    else if (!life.hadDiskFault && !this.isDamaged) this.#cluster.violations.addError('a member goes on', end.error);
  }

  #endProcess(life: Life): void {
    if (this.#life !== life) return;
    this.#end(life);
    this.disk.kill();
  }

  /** The member is part of a larger process, which stops it and later starts a new one. */
  #stopEmbedded({ clock }: Life): void {
    const running = this.#running;
    if (!running) return;
    this.#cluster.trace.tell(this.name, () => 'is stopped by the process that it is part of');
    const lifeNow = () => (this.#life?.clock === clock ? this.#life : undefined);
    this.#cluster.clock.setTimer(running.stopMsMax, () => {
      const life = lifeNow();
      if (life) this.#endProcess(life);
    });
    const stopped = () => {
      const life = lifeNow();
      if (life) this.#end(life);
    };
    clock.nextTurn(() => void running.stop().then(stopped, stopped));
  }

  #end(life: Life): void {
    this.#life = undefined;
    this.#running = undefined;
    life.clock.kill();
    this.#disconnect(life);
  }

  #disconnect(life: Life): void {
    this.#cluster.lifeEnded(life);
    if (life.endpoint) this.#cluster.network.detach(life.endpoint);
    for (const caller of [...life.callers]) caller(new ConnectionLost('the member died'));
  }
}
