import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realEtcdProgram } from '@quorate/real-etcd';
import { Authority, tlsFlags } from '../../cluster/certificates.ts';
import type { CommandResult } from '../../etcdctl/etcdctl.ts';
import { type MemberOptions, MemberProcess } from '../../process/member-process.ts';
import { bareEnvironment } from '../../programs/bare-environment.ts';
import { inRepository } from '../../programs/repository.ts';
import type { ServerKind } from '../../programs/server-program.ts';
import { eventually, writes } from './gateway.ts';
import { NameServer } from './name-server.ts';
import type { Setup } from './setups.ts';
import { StopDrills } from './stop-drills.ts';

/** The scenario's own address, where its DNS server listens too. */
export const ownAddress = '10.0.0.254';

/** Makes file permissions count for root as for any other owner. */
const withoutPrivileges = ['setpriv', '--bounding-set=-dac_override,-dac_read_search,-fowner', '--inh-caps=-all'];

const holdVariable = 'ETCD_HOLD_CLUSTER_VERSION';

/** Three of something. */
type Three<T> = [T, T, T];

/**
 * Machines on one switch, with a member on each: m1 at 10.0.0.1 on `eth0`, and so on, with the ports 2379 and 2380.
 * They share the files, including /etc/hosts. Members obey file permissions, and the scenario does not.
 */
export class World {
  readonly kind: ServerKind;
  /** For the scenario's own files. */
  readonly folder = mkdtempSync(join(tmpdir(), 'world-'));
  readonly timesMs: Record<string, number> = {};
  readonly drills = new StopDrills();
  readonly #members: MemberProcess[] = [];
  readonly #setup: Setup | undefined;
  /** The flags that the setup gives to every member. */
  readonly #flags: readonly string[];
  #machines = 0;
  #isFounded = false;

  constructor(kind: ServerKind, setup?: Setup) {
    this.kind = kind;
    this.#setup = setup;
    this.#flags = setup ? this.#flagsOf(setup) : [];
    this.shell(`mount --bind ${this.file('hosts', '127.0.0.1 localhost\n')} /etc/hosts
      mount --bind ${this.file('resolv.conf', `nameserver ${ownAddress}\n`)} /etc/resolv.conf
      mount --bind ${this.file('nsswitch.conf', 'hosts: files dns\n')} /etc/nsswitch.conf
      mount -t tmpfs tmpfs /run
      ip link set lo up
      ip link add switch address 02:00:00:00:00:fe up type bridge
      ip address add ${ownAddress}/16 dev switch`);
  }

  #flagsOf(setup: Setup): string[] {
    const backups = join(this.folder, 'backups');
    mkdirSync(backups);
    const { ours, common } = setup.flags(backups);
    const names = [0, 1, 2].flatMap((net) => [1, 2, 3, 4, 5, 6].map((host) => `IP:10.0.${net}.${host}`));
    const tls = tlsFlags(new Authority().issue('member', names.join())).filter((flag) => flag.startsWith('--peer-'));
    return [...tls, ...common, ...(this.kind === 'quorate' ? ours : [])];
  }

  /** Whether its members replace themselves when they have lost data. */
  get replacesMembers(): boolean {
    return this.#flags.includes('--auto-replace');
  }

  /** The program under test, its etcdctl or its etcdutl. */
  program(name: 'etcd' | 'etcdctl' | 'etcdutl'): string {
    if (this.kind === 'etcd') return realEtcdProgram(name, '3.7');
    return inRepository(name === 'etcd' ? 'bin/quorate' : 'bin/quoratectl');
  }

  /** Adds a machine with a member that is not started yet. */
  async member(options: MemberOptions = {}): Promise<MemberProcess> {
    const number = ++this.#machines;
    const [name, address] = [options.name ?? `m${number}`, `10.0.0.${number}`];
    this.shell(`ip netns add ${name}
      ip link add ${name} up master switch type veth peer name eth0 netns ${name}
      printf 'link set lo up\nlink set eth0 up\naddress add ${address}/16 dev eth0\n' | ip -n ${name} -batch -`);
    const defaults = { kind: this.kind, program: [this.program('etcd')], host: address, ports: [2379, 2380] } as const;
    const deployed =
      this.#setup && ({ peerScheme: 'https', flags: [...this.#flags, ...(options.flags ?? [])] } as const);
    const member = await MemberProcess.prepare({ ...defaults, ...options, ...deployed, name });
    if (this.#setup?.hasVolumes) this.shell(`mkdir volume-${name}; mount --bind volume-${name} ${member.folder}`);
    member.startThrough(this.on(member));
    if (this.#isHeld && !this.#isFounded) member.setEnvironment(holdVariable, 'true');
    this.#members.push(member);
    return member;
  }

  /** Adds three machines with members that are not started yet. */
  async three(options: MemberOptions = {}): Promise<Three<MemberProcess>> {
    return [await this.member(options), await this.member(options), await this.member(options)];
  }

  /** Starts a cluster of three, and waits until each member has acknowledged a write. */
  async cluster(options: MemberOptions = {}): Promise<Three<MemberProcess>> {
    const members = await this.three(options);
    for (const member of members) member.start(members);
    await this.#founded(members);
    return members;
  }

  /** Starts a cluster of one, and waits until it has acknowledged a write. */
  async single(options: MemberOptions = {}): Promise<MemberProcess> {
    const member = await this.member(options);
    member.start([member]);
    await this.#founded([member]);
    return member;
  }

  /** Only the founders of a held cluster are told to hold. Later starts must find that out from the data. */
  async #founded(members: readonly MemberProcess[]): Promise<void> {
    await writes(members);
    if (!this.#isHeld) return;
    this.#isFounded = true;
    await this.requireHeld();
    for (const member of members) member.setEnvironment(holdVariable, '');
  }

  get #isHeld(): boolean {
    return this.#setup?.isHeld === true && this.kind === 'quorate';
  }

  /** Throws if a cluster was founded with a held version, and a running member has another one or would let it rise. */
  async requireHeld(): Promise<void> {
    for (const member of this.#isFounded ? this.#members : []) {
      await eventually(`the held version at ${member.name}`, async () => {
        if (!member.isRunning) return;
        const metrics = await (await fetch(`${member.endpoint}/metrics`, { signal: AbortSignal.timeout(5000) })).text();
        assert.ok(metrics.includes('etcd_cluster_version{cluster_version="3.5"} 1'), 'the version is not 3.5');
        assert.ok(metrics.includes('quorate_holds_cluster_version 1'), 'it does not hold the version');
      });
    }
  }

  /** The command that starts a program on a member's machine. */
  on(member: MemberProcess): string[] {
    return ['nsenter', `--net=/run/netns/${member.name}`, ...withoutPrivileges];
  }

  /** Pulls or plugs in the cable of a member's machine. */
  setCable(member: MemberProcess, state: 'up' | 'down'): void {
    this.shell(`ip link set ${member.name} ${state}`);
  }

  /** Runs a script that must succeed, on a member's machine or on the scenario's own. Returns its output. */
  shell(script: string, member?: MemberProcess): string {
    const [program = '', ...words] = [...(member ? this.on(member) : []), 'sh', '-ec', script];
    return execFileSync(program, words, { encoding: 'utf8', stdio: 'pipe', cwd: this.folder });
  }

  /** Runs a program to its end. */
  run([program = '', ...words]: readonly string[]): Promise<CommandResult> {
    const options = { cwd: this.folder, env: bareEnvironment(), timeout: 90_000 };
    return new Promise((resolve) => {
      const child = execFile(program, words, options, (_, stdout, stderr) => {
        const asked = /--can-stop[= ](\S+)/.exec(words.join(' '))?.[1];
        const allowed = child.exitCode === 0 && this.#members.find(({ name }) => name === asked);
        if (allowed) this.drills.noteYes(allowed);
        resolve({ status: child.exitCode, stdout, stderr });
      });
      child.stdin?.end();
    });
  }

  /** Runs the program's etcdctl or etcdutl, which must succeed. Returns its output. */
  async tool(name: 'etcdctl' | 'etcdutl', ...words: string[]): Promise<string> {
    const patience = name === 'etcdctl' ? ['--dial-timeout=20s', '--command-timeout=20s'] : [];
    const { status, stdout, stderr } = await this.run([this.program(name), ...patience, ...words]);
    if (status !== 0) throw new Error(`${name} ${words.join(' ')} ended with ${status}: ${stderr}${stdout}`);
    return stdout;
  }

  /** Writes a file in the scenario's folder, and returns its path. `hosts` and `resolv.conf` are those in /etc. */
  file(name: string, content: string | Uint8Array): string {
    const path = join(this.folder, name);
    writeFileSync(path, content);
    return path;
  }

  /** Starts the DNS server of all machines. Until then, queries are refused. */
  nameServer(): Promise<NameServer> {
    return NameServer.listen(ownAddress);
  }

  /** Measures a step, such as an outage. The time is shown beside etcd's, and not judged. */
  async timed(step: string, action: () => Promise<unknown>): Promise<void> {
    const beganMs = performance.now();
    await action();
    this.timesMs[step] = Math.round(performance.now() - beganMs);
  }

  /** Fails unless every yes of `doctor --can-stop` has come true. */
  verifyStops(): Promise<void> {
    return this.drills.verify(this.#members);
  }

  /** The last lines of each member's log. */
  logs(): string {
    const state = (member: MemberProcess) => (member.isRunning ? 'runs' : 'does not run');
    return this.#members.map((member) => `${member.name} ${state(member)}:\n${member.log.tail(8)}`).join('\n');
  }
}
