// Three processes agree on a counter over TCP, each with its log and snapshots on disk. The leader is killed halfway,
// and no count is lost. node.ts says how to run nodes by hand, and how to add and remove them.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

interface State {
  readonly count: number;
  readonly leader: number;
}

const folder = mkdtempSync(join(tmpdir(), 'raft-counter-'));
const ids = [await freePort(), await freePort(), await freePort()];
const clientPorts = new Map<number, number>();
for (const id of ids) clientPorts.set(id, await freePort());
const processes = new Map<number, ChildProcess>();

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return address.port;
}

function start(id: number): void {
  const program = fileURLToPath(new URL('node.ts', import.meta.url));
  const args = [...process.execArgv, program, join(folder, `node-${id}`), clientPorts.get(id), id, ...ids].map(String);
  processes.set(id, spawn(process.execPath, args, { stdio: 'inherit' }));
}

async function kill(id: number): Promise<void> {
  const child = processes.get(id);
  processes.delete(id);
  if (child === undefined) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}

/** Asks a node repeatedly until it responds. */
async function ask(id: number, path = ''): Promise<State> {
  for (;;) {
    try {
      const url = `http://127.0.0.1:${clientPorts.get(id)}/${path}`;
      const response = await fetch(url, { method: path === '' ? 'GET' : 'POST', signal: AbortSignal.timeout(5_000) });
      if (response.ok) return (await response.json()) as State;
    } catch {
      // The node is still starting, or there is no leader at the moment.
    }
    await sleep(50);
  }
}

/** Counts through one node. Each id counts only once, so it is safe to send it again. */
async function count(id: number, from: number, to: number): Promise<void> {
  for (let number = from; number <= to; number++) await ask(id, `visitor-${number}`);
}

try {
  for (const id of ids) start(id);
  const [first = 0] = ids;
  await count(first, 1, 5);
  const { leader } = await ask(first);
  console.log('counted to 5; killing the leader');
  await kill(leader);

  const survivor = ids.find((id) => id !== leader) ?? first;
  await count(survivor, 6, 10);
  console.log('counted to 10 without it; starting it again');

  start(leader);
  const { count: caughtUp } = await ask(leader);
  console.log(`the node that was killed has ${caughtUp}, too`);
} finally {
  await Promise.all(ids.map(kill));
  rmSync(folder, { recursive: true });
}
