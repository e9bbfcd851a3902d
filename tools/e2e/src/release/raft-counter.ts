import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync } from 'node:fs';
import { freePort } from '@quorate/real-etcd';
import { expect } from 'vitest';
import { bareEnvironment } from '../programs/bare-environment.ts';
import { inRepository } from '../programs/repository.ts';
import type { EmptyProject } from './empty-project.ts';

const patience = { timeout: 60_000, interval: 50 };

/** Kills the process after its nth step of storing, counted from when it begins to store a snapshot. */
const crashAfterStep = `import { NodeDisk } from '@quorate/node-ports';
import { Wal } from '@quorate/wal';

let steps = 0;
for (const [owner, name] of [[NodeDisk, 'rename'], [NodeDisk, 'remove'], [Wal, 'saveSnapshot'], [Wal, 'append'], [Wal, 'purge']]) {
  const step = owner.prototype[name];
  owner.prototype[name] = async function (...args) {
    const result = await step.apply(this, args);
    const isEmpty = name === 'append' && !args[0] && args[1].length === 0;
    if (!isEmpty && (steps > 0 || String(args[1]).endsWith('.snap'))) steps++;
    if (steps === Number(process.env.CRASH_AFTER)) process.kill(process.pid, 'SIGKILL');
    return result;
  };
}
`;

class CounterNode {
  readonly id: number;
  readonly #port: number;
  readonly #project: EmptyProject;
  #child: ChildProcess | undefined;

  constructor(project: EmptyProject, id: number, port: number) {
    this.#project = project;
    this.id = id;
    this.#port = port;
  }

  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  get wasKilled(): boolean {
    return this.#child?.signalCode === 'SIGKILL';
  }

  start(founders: readonly CounterNode[], crashAfter = -1): void {
    const args = [`data-${this.id}`, this.#port, this.id, ...founders.map(({ id }) => id)].map(String);
    this.#child = spawn(process.execPath, ['--import=./crash.mjs', 'raft-counter/node.ts', ...args], {
      cwd: this.#project.path(),
      env: { ...bareEnvironment(), CRASH_AFTER: String(crashAfter) },
      stdio: 'inherit',
    });
  }

  async kill(): Promise<void> {
    if (this.isRunning && this.#child?.kill('SIGKILL')) await once(this.#child, 'exit');
  }

  /** Asks until the node responds. */
  async ask(method = 'GET', path = ''): Promise<unknown> {
    let state: unknown;
    const attempt = async () => {
      state = await (await fetch(`http://127.0.0.1:${this.#port}/${path}`, { method })).json();
      return true;
    };
    await expect.poll(attempt, patience).toBe(true);
    return state;
  }
}

/** Copies `examples/raft-counter` into a project that has the libraries, and puts it through crashes and new nodes. */
export async function tryRaftCounter(project: EmptyProject): Promise<void> {
  cpSync(inRepository('examples/raft-counter'), project.path('raft-counter'), { recursive: true });
  project.write('crash.mjs', crashAfterStep);
  const create = async () => new CounterNode(project, await freePort(), await freePort());
  const [first, second, victim, added] = [await create(), await create(), await create(), await create()];
  const founders = [first, second, victim];
  let count = 0;
  const countOn = async (times: number) => {
    for (let time = 0; time < times; time++) await first.ask('POST', `visitor-${++count}`);
  };
  const crashAndRecover = async () => {
    for (const endMs = performance.now() + patience.timeout; victim.isRunning && performance.now() < endMs;) {
      await countOn(1);
    }
    expect(victim.wasKilled).toBe(true);
    victim.start(founders);
    expect(await victim.ask()).toMatchObject({ count });
  };
  try {
    for (const node of founders) node.start(founders);
    await victim.ask();
    // A leader's snapshot takes three steps, and a node's own takes four.
    for (const missed of [20, 0]) {
      for (let step = 1; step <= 4; step++) {
        await victim.kill();
        await countOn(missed);
        victim.start(founders, step);
        await crashAndRecover();
      }
    }
    await first.ask('PUT', `nodes/${added.id}`);
    added.start([]);
    expect(await added.ask()).toMatchObject({ count });
    await first.ask('DELETE', `nodes/${second.id}`);
    await countOn(10);
    for (const node of [...founders, added]) await node.kill();
    victim.start(founders);
    added.start([]);
    const voters = [first.id, victim.id, added.id].sort((one, other) => one - other);
    expect(await added.ask('POST', 'last')).toMatchObject({ count: count + 1, voters });
    expect(readdirSync(project.path(`data-${first.id}`)).filter((name) => name.endsWith('.snap')).length).toBeLessThan(
      3,
    );
  } finally {
    for (const node of [...founders, added]) await node.kill();
  }
}
