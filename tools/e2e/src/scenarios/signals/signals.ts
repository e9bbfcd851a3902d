import assert from 'node:assert/strict';
import { type ConditionName, conditions } from '@quorate/diagnosis';
import type { CommandResult } from '../../etcdctl/etcdctl.ts';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import { eventually } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';
import { Prometheus } from './prometheus.ts';

/** Backups pause for up to a minute after a failure. Each look is costly, and alerts change only once a second. */
const poll = <T>(what: string, look: () => Promise<T>) => eventually(what, look, 150_000, 800);

interface Finding {
  readonly level: string;
  readonly condition?: string;
  readonly text: string;
  readonly command?: string;
}

/** What is expected of a fault. */
export interface Expected {
  readonly condition: ConditionName;
  readonly alerts: readonly string[];
  /** How many seconds a minute of the rules takes. Default: 2. */
  readonly minuteSeconds?: number;
}

/** The two things that an operator looks at: `doctor`, and the alerts. For etcd, only `doctor` counts. */
export class Signals {
  /** The members whose endpoints `doctor` gets. */
  members: readonly MemberProcess[] = [];
  /** The member on whose machine `quoratectl` runs. By default, it has one of its own. */
  host: MemberProcess | undefined;
  /** More flags of `quoratectl`. */
  flags: readonly string[] = [];
  /** Whether `doctor` has named the fault. */
  wasNamed = false;
  /** Whether its alerts have fired. */
  hasFired = false;
  readonly #world: World;
  readonly #expected: Expected;
  #prometheus: Prometheus | undefined;

  constructor(world: World, expected: Expected) {
    this.#world = world;
    this.#expected = expected;
  }

  /** Undefined for etcd. */
  get prometheus(): Prometheus | undefined {
    return this.#prometheus;
  }

  /** Begins to watch healthy members, and waits until both signals are quiet. */
  async watch<const Members extends readonly MemberProcess[]>(members: Members): Promise<Members> {
    this.members = members;
    if (this.#world.kind === 'quorate') {
      this.#prometheus = await Prometheus.start(this.#world, members, this.#expected.minuteSeconds ?? 2);
    }
    await this.quiet();
    return members;
  }

  /** Runs `quoratectl`, also against etcd. */
  ctl(...words: string[]): Promise<CommandResult> {
    const endpoints = `--endpoints=${this.members.map(({ endpoint }) => endpoint)}`;
    const there = this.host ? this.#world.on(this.host) : [];
    return this.#world.run([...there, inRepository('bin/quoratectl'), endpoints, ...this.flags, ...words]);
  }

  /** Runs the commands that a finding suggests, as they are. Each must succeed. */
  async follow({ command = '' }: Finding): Promise<void> {
    assert.notEqual(command, '', 'the finding has a command');
    const { status, stderr } = await this.#world.run(['sh', '-ec', `PATH=${inRepository('bin')}:$PATH; ${command}`]);
    assert.equal(status, 0, `${command}: ${stderr}`);
  }

  /** Waits until the alerts fire, and `doctor` names the condition with this text. Returns that finding. */
  async raised(text: RegExp): Promise<Finding> {
    await this.fired();
    return this.named(text);
  }

  /** The half of `raised` that concerns the alerts. */
  async fired(): Promise<void> {
    const { condition, alerts } = this.#expected;
    const own = conditions[condition].alerts;
    const missing = new Set(alerts.map((name) => `${typeof own === 'string' ? own : condition}/${name}`));
    const look = async () => {
      for (const alert of (await this.#prometheus?.firing()) ?? missing) missing.delete(alert);
      assert.deepEqual([...missing], []);
    };
    await poll('alert', look);
    this.hasFired = true;
  }

  /** The half of `raised` that concerns `doctor`. */
  async named(text: RegExp): Promise<Finding> {
    const look = async () => {
      const { status, findings } = await this.#doctor();
      const finding = findings.find((each) => each.condition === this.#expected.condition && text.test(each.text));
      assert.ok(finding, JSON.stringify(findings));
      if (finding.level !== 'note') assert.equal(status, 1);
      return finding;
    };
    const finding = await poll(`finding ${text}`, look);
    this.wasNamed = true;
    return finding;
  }

  /** Waits until no alert fires, and `doctor` has found no problems. */
  async quiet(): Promise<void> {
    const noAlert = async () => assert.deepEqual((await this.#prometheus?.firing()) ?? [], []);
    await poll('end of the alerts', noAlert);
    await this.well();
  }

  /** The half of `quiet` that concerns `doctor`. */
  async well(): Promise<void> {
    const isWell = async () => {
      const { status, findings } = await this.#doctor();
      // Before a fault, a note may warn of it.
      const isNamed = this.wasNamed && findings.some(({ condition }) => condition === this.#expected.condition);
      assert.ok(status === 0 && !isNamed, JSON.stringify(findings));
    };
    await poll('clean bill from doctor', isWell);
  }

  /** Expects `doctor --can-stop` to say yes only for these members, and no for the others. */
  canStopOnly(...allowed: readonly MemberProcess[]): Promise<void> {
    return this.answers((member) => (allowed.includes(member) ? 0 : 1));
  }

  /**
   * Expects these exit statuses of `doctor --can-stop`, which cannot tell for etcd's leader. Then each member that got
   * a yes is stopped and started again, as soon as it gets one after the previous restart.
   */
  async answers(statusOf: (member: MemberProcess) => number, asked = this.members): Promise<void> {
    const isYes = async (member: MemberProcess) => {
      const { status, stdout, stderr } = await this.ctl('doctor', `--can-stop=${member.name}`);
      const isUnseen = this.#world.kind === 'etcd' && stdout.includes('move the leadership');
      assert.equal(status, isUnseen && statusOf(member) !== 1 ? 2 : statusOf(member), stdout + stderr);
      return status === 0;
    };
    const responses = await Promise.all(asked.map(isYes));
    for (const [at, member] of asked.filter((_, at) => responses[at]).entries()) {
      if (at > 0) await poll(`yes for ${member.name}`, () => isYes(member));
      await this.#world.drills.drill(member, this.members);
    }
  }

  async #doctor(): Promise<{ status: number | null; findings: Finding[] }> {
    const { status, stdout } = await this.ctl('doctor', '-w', 'json');
    return { status, findings: JSON.parse(stdout).findings };
  }
}
