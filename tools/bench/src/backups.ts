// What continuous backups cost: puts at full load with and without them, and restoring from them beside restoring a
// plain snapshot.
//
//   node --conditions=@quorate/source tools/bench/src/backups.ts [--keys 1000000] [--rounds 5] [--seconds 20]
//     [--backups-in PLACE]    // another disk than the data's: an existing folder, or s3://bucket/prefix?endpoint=URL
//
// Credentials for S3 come from the environment (AWS_…). What is stored there remains.

import { randomUUID } from 'node:crypto';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runGenerator } from './load/generator.ts';
import { removeAtEnd } from './process/clean-up.ts';
import { runProcess } from './process/run-process.ts';
import { Cluster } from './servers/cluster.ts';
import { median } from './statistics/median.ts';

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '1000000' },
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '20' },
    dir: { type: 'string', default: tmpdir() },
    'backups-in': { type: 'string' },
  },
});
const [keys, rounds, seconds] = [values.keys, values.rounds, values.seconds].map(Number) as [number, number, number];

const quorate = fileURLToPath(new URL('../../../bin/quorate', import.meta.url));
const quoratectl = fileURLToPath(new URL('../../../bin/quoratectl', import.meta.url));
const work = mkdtempSync(join(values.dir, 'quorate-bench-backups-'));
removeAtEnd(work);

/** A place without backups. */
function emptyPlace(): string {
  const within = values['backups-in'] ?? work;
  if (within.startsWith('s3:')) {
    const url = new URL(within);
    url.pathname = `${url.pathname}/${randomUUID()}`;
    return url.href;
  }
  const folder = mkdtempSync(join(within, 'backups-'));
  removeAtEnd(folder);
  return folder;
}

/** A program that starts the server with more flags. */
function serverWith(name: string, flags: string): string {
  const path = join(work, name);
  writeFileSync(path, `#!/bin/sh\nexec ${quorate} ${flags} "$@"\n`);
  chmodSync(path, 0o755);
  return path;
}
const plain = serverWith('plain', '');
const backedUp = (place: string) => serverWith('with-backups', `--backup-to='${place}' --backup-verify=0`);
const options = { members: 1, tls: false, cpus: undefined, directory: work };
const start = (program: string, index = 0) =>
  Cluster.start({ side: 'quorate', program, version: '' }, { ...options, firstPort: 22_500 + 2 * index });

/** Waits for the copy of the whole database with which backups begin. It comes once a day, and would count in full. */
async function firstCopy(endpoint = ''): Promise<void> {
  for (;;) {
    const metrics = await (await fetch(`${endpoint}/metrics`)).text();
    if (/^quorate_backup_copied_timestamp_seconds [1-9]/m.test(metrics)) return;
    await setTimeout(100);
  }
}

/** How long each of two servers runs while the other one is stopped, in milliseconds. */
const turnMs = 250;

/**
 * Puts per second of 256 bytes to random keys, over 100 connections with 10 streams each, for each program. A
 * machine's speed changes by more from one second to the next than backups cost, so the servers take short turns.
 */
async function putsPerSecond(programs: readonly string[], seed: number): Promise<number[]> {
  const clusters = await Promise.all(programs.map(start));
  for (const { program, endpoints } of clusters) if (program.program !== plain) await firstCopy(endpoints[0]);
  const { length } = clusters;
  const shape = { connections: 100, streams: 10, warmUpSeconds: 4 * length, seconds: seconds * length };
  const runOnly = (running: readonly (Cluster | undefined)[]) => {
    for (const cluster of clusters) {
      for (const pid of cluster.pids) process.kill(pid, running.includes(cluster) ? 'SIGCONT' : 'SIGSTOP');
    }
  };
  let turn = 0;
  // A server that is stopped before it has warmed up finds itself overloaded.
  const fromMs = performance.now() + 3000;
  const turns = setInterval(() => performance.now() > fromMs && runOnly([clusters[turn++ % length]]), turnMs);
  const loads = await Promise.all(
    clusters.map(({ endpoints }) =>
      runGenerator({ kind: 'calls', work: 'put-many', keys: 100_000, seed, endpoints, ...shape }, undefined),
    ),
  );
  clearInterval(turns);
  runOnly(clusters);
  for (const cluster of clusters) await cluster.stop();
  return loads.map(({ requestsPerSecond }) => requestsPerSecond * length);
}

async function run(program: string, ...words: readonly string[]): Promise<number> {
  const startedMs = performance.now();
  const { status, stdout, stderr } = await runProcess(program, words);
  if (status !== 0) throw new Error(`${words.join(' ')}: ${stdout}${stderr}`);
  return (performance.now() - startedMs) / 1000;
}

/** The ratio is taken in each round, because the machine's speed changes from one to the next. */
function report(what: string, unit: string, reference: readonly number[], measured: readonly number[]): void {
  const [before, after] = [median(reference), median(measured)].map((value) => value.toFixed(unit === 's' ? 2 : 0));
  const ratios = measured.map((value, round) => value / (reference[round] ?? Number.NaN)).sort((a, b) => a - b);
  const [least = 0, most = 0] = [ratios[0], ratios.at(-1)];
  const ratio = `${median(ratios).toFixed(3)} (${least.toFixed(2)} to ${most.toFixed(2)})`;
  console.log(`${what}: ${before} ${unit}, ${after} ${unit}, ratio ${ratio}`);
}

const puts = { plain: [] as number[], 'with backups': [] as number[] };
for (let round = 0; round < rounds; round++) {
  const [without = 0, withBackups = 0] = await putsPerSecond([plain, backedUp(emptyPlace())], round);
  puts.plain.push(without);
  puts['with backups'].push(withBackups);
}
report('puts without and with backups', '/s', puts.plain, puts['with backups']);

const place = emptyPlace();
const cluster = await start(backedUp(place));
const { endpoints } = cluster;
const record = { keyBytes: 64, valueBytes: 1024 };
await runGenerator({ kind: 'fill', endpoints, connections: 1, streams: 16, keys, ...record }, undefined);
const file = join(work, 'snapshot.db');
await run(quoratectl, 'backup', 'verify', `--endpoints=${endpoints[0]}`);
await run(quoratectl, 'snapshot', 'save', file, `--endpoints=${endpoints[0]}`);
await cluster.stop();
const restores = { snapshot: [] as number[], backup: [] as number[] };
for (let round = 0; round < rounds; round++) {
  const folder = join(work, 'restored');
  restores.snapshot.push(await run(quoratectl, 'snapshot', 'restore', file, '--data-dir', folder));
  rmSync(folder, { recursive: true });
  restores.backup.push(await run(quoratectl, 'backup', 'restore', '--from', place, '--data-dir', folder));
  rmSync(folder, { recursive: true });
}
report(`restoring ${keys} keys from a snapshot and from backups`, 's', restores.snapshot, restores.backup);
process.exit();
