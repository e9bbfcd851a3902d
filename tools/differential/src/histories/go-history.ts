import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CertificateFiles } from '@quorate/e2e';
import { Permission, PermissionType, services } from '@quorate/protocol';
import { freePort } from '@quorate/real-etcd';
import type { Cluster } from './cluster.ts';
import { moveLeader, toggleAuth } from './data-changes.ts';
import { type FaultName, type GoPlan, losesQuorum, type Round } from './go-plan.ts';
import { type Connection, GoPrograms } from './go-programs.ts';
import type { Machine } from './machine.ts';
import { restart } from './member-changes.ts';
import { commonSettings } from './plan.ts';
import { etcdProgram, type Program } from './programs.ts';

/** Longer than the 7 s after which a member gives up a request, in milliseconds. */
const outageMs = 9_000;

/** Long enough for a login and a request on a busy machine. */
const tokenSeconds = 7;

/** What both runs of a plan share. */
export interface GoFiles {
  readonly goClient: string;
  /** For the members, and for the user `certified`. */
  readonly certificate: CertificateFiles;
  /** A folder for more files. */
  readonly folder: string;
}

export async function settingsOf({ tokens }: GoPlan, { folder }: GoFiles): Promise<Cluster['settings']> {
  const secret = join(folder, 'secret');
  await writeFile(secret, 'only for this test');
  return {
    ...commonSettings,
    ETCD_AUTH_TOKEN: tokens === 'expiring JWT' ? `jwt,priv-key=${secret},sign-method=HS256,ttl=${tokenSeconds}s` : '',
    ETCD_AUTH_TOKEN_TTL: tokens === 'expiring' ? String(tokenSeconds) : '3600',
  };
}

/** The reference for a plan, and what Quorate takes over from if the version is held. */
export const etcdOf = ({ holdsVersion }: GoPlan): Program => etcdProgram(holdsVersion ? '3.5' : '3.7');

/**
 * Runs a plan's programs on a cluster of three while its faults happen. With etcd, there is no proxy: a program must
 * see through ours what it sees at etcd's first member.
 */
export class GoHistory {
  readonly #cluster: Cluster;
  readonly #plan: GoPlan;
  readonly #program: Program;
  readonly #files: GoFiles;
  readonly #secureUrls: string[] = [];

  constructor(cluster: Cluster, plan: GoPlan, program: Program, files: GoFiles) {
    this.#cluster = cluster;
    this.#plan = plan;
    this.#program = program;
    this.#files = files;
  }

  /** Resolves with what each program has seen. */
  async run(): Promise<string[][]> {
    const [cluster, { faults, programs, holdsVersion }] = [this.#cluster, this.#plan];
    await this.#found();
    await this.#prepare();
    await using running = await this.#startPrograms();
    for (const [index, fault] of faults.entries()) {
      const phase = (name: keyof Round) => programs.map(({ rounds }) => rounds[index]?.[name] ?? []);
      await running.complete(phase('before'));
      cluster.tell(fault);
      await this.#cause(fault, running, async () => {
        await running.complete(phase('withoutQuorum'));
        running.begin(phase('during'));
        if (losesQuorum(fault)) await sleep(outageMs);
      });
      await cluster.caughtUp();
      cluster.tell('the cluster has recovered');
      await running.complete(phase('after'));
    }
    if (holdsVersion) await cluster.hasVersion('3.5');
    return await running.complete(programs.map(({ end }) => end));
  }

  /** Each member has a second port for clients with a certificate. */
  async #found(): Promise<void> {
    const cluster = this.#cluster;
    const { ca, cert, key } = this.#files.certificate;
    const founder = this.#plan.holdsVersion ? etcdOf(this.#plan) : this.#program;
    for (let count = 0; count < 3; count++) {
      const machine = await cluster.newMachine(founder);
      const url = `https://127.0.0.1:${await freePort()}`;
      machine.flags = [
        ...[`--listen-client-urls=${machine.process.endpoint},${url}`, '--client-cert-auth'],
        ...[`--cert-file=${cert}`, `--key-file=${key}`, `--trusted-ca-file=${ca}`],
      ];
      this.#secureUrls.push(url);
      cluster.machines.push(machine);
    }
    for (const machine of cluster.machines) cluster.start(machine);
    await cluster.caughtUp();
    await cluster.hasVersion(founder.minor);
  }

  /** Compacts the first revisions, and lets two users have the programs' keys. */
  async #prepare(): Promise<void> {
    const cluster = this.#cluster;
    const [kv, auth, leader] = [services['etcdserverpb.KV'], services['etcdserverpb.Auth'], await cluster.leader()];
    for (const key of ['a', 'b']) await cluster.ensure(leader, kv.Put, { key: Buffer.from(key) });
    await cluster.ensure(leader, kv.Compact, { revision: 3 }, /has been compacted/);
    if (this.#plan.tokens !== 'none') {
      await cluster.ensure(leader, auth.RoleAdd, { name: 'app' }, /already exists/);
      for (const [key, end = ''] of [['app/', 'app0'], ...this.#plan.programs.map((_, index) => [`secret/${index}`])]) {
        const keys = { key: Buffer.from(key as string), rangeEnd: Buffer.from(end) };
        const perm = Permission.create({ permType: PermissionType.Readwrite, ...keys });
        await cluster.ensure(leader, auth.RoleGrantPermission, { name: 'app', perm });
      }
      for (const name of ['app', 'certified']) {
        await cluster.ensure(leader, auth.UserAdd, { name, password: name }, /already exists/);
        await cluster.ensure(leader, auth.UserGrantRole, { user: name, role: 'app' });
      }
      await toggleAuth(cluster, leader);
    }
    await cluster.caughtUp();
  }

  async #startPrograms(): Promise<GoPrograms> {
    const { goClient, certificate, folder } = this.#files;
    const plainUrls = this.#cluster.machines.map(({ process }) => process.endpoint);
    const isOurs = this.#program.kind === 'quorate';
    const proxy = { address: `127.0.0.1:${await freePort()}`, endpoints: plainUrls };
    const programs = this.#plan.programs.map(({ route, identity }, index): Connection => {
      const urls = identity === 'certificate' ? this.#secureUrls : plainUrls;
      const endpoints = route === 'all' ? urls : route === 'proxy' && isOurs ? [proxy.address] : urls.slice(0, 1);
      const credentials = { none: {}, password: { user: 'app', password: 'app' }, certificate }[identity];
      return { name: String(index), endpoints, ...credentials };
    });
    return new GoPrograms(goClient, {
      programs,
      root: { endpoints: plainUrls, user: 'root', password: 'root' },
      beginsOnEtcd: !isOurs || this.#plan.holdsVersion,
      endsRevokedWatches: isOurs,
      ...(isOurs && { proxy, proxyProgram: this.#program.server, proxyLog: join(folder, 'proxy.log') }),
    });
  }

  /** Calls `meanwhile` when the fault begins, and ends the fault when that is done. */
  async #cause(fault: FaultName, running: GoPrograms, meanwhile: () => Promise<void>): Promise<void> {
    const cluster = this.#cluster;
    const [first, ...others] = cluster.machines as [Machine, ...Machine[]];
    const down = async (machines: readonly Machine[], action = meanwhile) => {
      await Promise.all(machines.map((machine) => machine.stop('SIGKILL')));
      await action();
      for (const machine of machines) cluster.start(machine);
    };
    switch (fault) {
      case 'handover': {
        const leader = await cluster.leader();
        await meanwhile();
        return moveLeader(cluster, cluster.machines.find((machine) => machine !== leader) ?? first);
      }
      case 'leader killed':
        return down([await cluster.leader()], () => meanwhile().then(async () => void (await cluster.leader())));
      case 'two killed':
        return down(others);
      case 'two frozen':
        for (const machine of others) machine.freeze(true);
        await meanwhile();
        for (const machine of others) machine.freeze(false);
        return;
      case 'two killed, first restarted':
        return down(others, () => down([first], async () => {}).then(meanwhile));
      case 'all killed':
        return down(cluster.machines);
      case 'rolling restart':
        await meanwhile();
        for (const machine of cluster.machines) await restart(cluster, machine, 'SIGTERM', this.#program);
        if (this.#program.kind === 'quorate') running.noteThatEtcdHasLeft();
        return;
      case 'proxy killed':
        await meanwhile();
        return running.restartProxy();
      case 'tokens expire':
        await sleep((tokenSeconds + 2) * 1000);
        return meanwhile();
    }
  }
}
