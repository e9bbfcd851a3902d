import { setTimeout as sleep } from 'node:timers/promises';
import type { UnaryMethod } from '@quorate/e2e';
import { services } from '@quorate/protocol';
import { Ledger } from './ledger.ts';
import { Machine } from './machine.ts';
import type { Program } from './programs.ts';

/** How long a cluster may take to get into a wanted state, in milliseconds. It needs a second on a quiet machine. */
const waitMsMax = 90_000;

/** The pause between attempts grows by this many milliseconds. */
const pollStepMs = 50;

/** Something that waiting cannot cure. */
export class Fault extends Error {}

/** The machines of a history, and what their operator and clients know. */
export class Cluster {
  /** The current members. */
  machines: Machine[] = [];
  /** These include the removed ones. */
  readonly everyMachine: Machine[] = [];
  readonly ledger = new Ledger();
  /** Members that are listed, but do not run. */
  absent: Machine[] = [];
  /** The variables of every member. */
  readonly settings: Readonly<Record<string, string>>;
  /** Records an action for people to read. */
  readonly tell: (line: string) => void;
  /** Changes with each restore, so that the members get new ids. */
  generation = 0;
  hasRunQuorate = false;
  #token: Promise<string> | undefined;

  constructor(settings: Cluster['settings'], tell: Cluster['tell']) {
    this.settings = settings;
    this.tell = tell;
  }

  get voters(): Machine[] {
    return this.machines.filter(({ isLearner }) => !isLearner);
  }

  /** The voters that are meant to be running. */
  get servers(): Machine[] {
    return this.voters.filter(({ isUp }) => isUp);
  }

  get quorum(): number {
    return Math.floor(this.voters.length / 2) + 1;
  }

  /** Prepares a machine that is no member yet. */
  async newMachine(program: Program): Promise<Machine> {
    const machine = await Machine.prepare(`m${this.everyMachine.length + 1}`, program);
    this.everyMachine.push(machine);
    return machine;
  }

  /** The flags that tell a member without data who the others are. */
  get initialFlags(): string[] {
    const members = [...this.machines, ...this.absent].map(({ name, peerUrl }) => `${name}=${peerUrl}`);
    return [`--initial-cluster=${members.join(',')}`, `--initial-cluster-token=generation-${this.generation}`];
  }

  start(machine: Machine, flags: readonly string[] = []): void {
    this.hasRunQuorate ||= machine.program.kind === 'quorate';
    machine.start(this.settings, [...this.initialFlags, ...flags]);
  }

  /** Repeats an attempt until it succeeds. Throws a Fault if that takes too long, or if a member exits. */
  async until<T>(what: string, attempt: () => Promise<T>): Promise<T> {
    const end = Date.now() + waitMsMax;
    for (let attempts = 1; ; await sleep(pollStepMs * attempts++)) {
      const ended = this.machines.find(({ isUp, process }) => isUp && !process.isRunning);
      if (ended !== undefined) {
        const { code, signal } = await ended.process.ended();
        const lines = ended.process.log.raw.slice(-60);
        const reason = lines.findLast((line) => /"level":"(fatal|panic)"|^panic: | C \| /.test(line)) ?? lines.at(-1);
        throw new Fault(`${ended} has exited (${signal ?? code}): ${reason?.slice(0, 700)}`);
      }
      try {
        return await attempt();
      } catch (error) {
        if (error instanceof Fault) throw error;
        if (Date.now() > end) throw new Fault(`waited in vain until ${what}: ${(error as Error).message}`);
      }
    }
  }

  /** Uses root's token, if there must be one. Members forget tokens when they restart. */
  async asRoot<T>(machine: Machine, action: (token: string | undefined) => Promise<T>): Promise<T> {
    if (!this.ledger.isAuthEnabled) return action(undefined);
    const issuer = machine.isLearner ? (this.servers[0] ?? machine) : machine;
    const shift = (text: string, by: number) => text.replace(/\d+$/, (index) => String(Number(index) + by));
    this.#token ??= issuer
      .call(services['etcdserverpb.Auth'].Authenticate, { name: 'root', password: 'root' })
      .then(({ token }) => shift(token, -issuer.program.tokenOffset));
    const token = this.#token;
    let isValid = false;
    try {
      const text = await token;
      isValid = true;
      return await action(shift(text, machine.program.tokenOffset));
    } catch (error) {
      // etcd does not respond to a token from before a restore: it waits for the entry that the token names.
      const isRefused = /auth token|auth store|name is empty|DEADLINE|CANCELLED/.test((error as Error).message);
      if (this.#token === token && (isRefused || !isValid)) this.#token = undefined;
      throw error;
    }
  }

  /** Calls a member once. */
  call<Request, Response>(
    machine: Machine,
    method: UnaryMethod<Request, Response>,
    request: Partial<Request>,
    timeoutMs?: number,
  ): Promise<Response> {
    return this.asRoot(machine, (token) => machine.call(method, request, token, timeoutMs));
  }

  /** Repeats a call until it succeeds, or until its error shows that an earlier attempt has taken effect. */
  async ensure<Request, Response>(
    target: Machine | (() => Promise<Machine>),
    method: UnaryMethod<Request, Response>,
    request: Partial<Request>,
    done?: RegExp,
  ): Promise<void> {
    let isRepeated = false;
    await this.until(`${method.path} succeeds`, async () => {
      const machine = typeof target === 'function' ? await target() : target;
      await this.call(machine, method, request).catch(({ message }: Error) => {
        const isDone = done?.test(message) ?? false;
        if (isDone && isRepeated) return;
        isRepeated = true;
        throw new (isDone ? Fault : Error)(`${machine} responds ${message}`);
      });
    });
  }

  /** Waits until a running voter says that it leads. */
  leader(): Promise<Machine> {
    return this.until('a member leads', async () => {
      for (const machine of this.servers) {
        const { leader } = await this.call(machine, services['etcdserverpb.Maintenance'].Status, {});
        if (leader === machine.id) return machine;
      }
      throw new Error('none does');
    });
  }

  /** Waits until every running member has applied all that is committed, and has published its name. */
  async caughtUp(): Promise<void> {
    const status = (machine: Machine) => this.call(machine, services['etcdserverpb.Maintenance'].Status, {});
    let committed = 0;
    for (const machine of this.servers) {
      await this.ensure(machine, services['etcdserverpb.KV'].Range, { key: Buffer.from('health') });
    }
    for (const machine of [...this.servers, ...this.machines.filter(({ isUp, isLearner }) => isUp && isLearner)]) {
      await this.until(`${machine} has caught up`, async () => {
        const { header, raftIndex, raftAppliedIndex } = await status(machine);
        committed ||= raftIndex;
        if (raftAppliedIndex < committed) throw new Error(`it has applied ${raftAppliedIndex} of ${committed} entries`);
        machine.id ||= header?.memberId ?? 0n;
      });
    }
  }

  /** Waits until the running members report a cluster version. */
  async hasVersion(minor: string): Promise<void> {
    for (const machine of this.servers) {
      await this.until(`the cluster version is ${minor}`, async () => {
        const version = await machine.clusterVersion();
        if (version !== minor) throw new Error(`${machine} has ${version}`);
      });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.everyMachine.map((machine) => machine[Symbol.asyncDispose]()));
  }
}
