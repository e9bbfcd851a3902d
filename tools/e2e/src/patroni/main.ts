// Runs three PostgreSQL databases under Patroni on a cluster of three members. Each member in turn is killed, and
// frozen for longer than Patroni waits for a response. The databases must accept writes again every time.
//
//   node --conditions=@quorate/source tools/e2e/src/patroni/main.ts PROGRAMS WORK     called by tools/e2e/patroni.sh

import { setTimeout as wait } from 'node:timers/promises';
import { ClusterView } from '../cluster/cluster-view.ts';
import { Cluster } from '../process/cluster.ts';
import type { MemberProcess } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { Database, execute } from './database.ts';

/** Several times Patroni's TTL (20 s), its retries and a promotion together. */
const writableMsMax = 120_000;
const frozenMs = 20_000;
const startSecondsMax = 180;
/** How many writes in a row must succeed, a second apart. A primary that is about to be demoted still accepts one. */
const writesInARow = 5;

const [programs = '', work = ''] = process.argv.slice(2);

/**
 * Waits for the first primary. On a busy machine, the response to Patroni's claim to set up the databases can arrive
 * too late. Patroni then takes its own claim for someone else's, and nothing happens until the claim is removed.
 */
async function started(databases: readonly Database[], cluster: Cluster): Promise<void> {
  for (let second = 1; second < startSecondsMax; second++) {
    try {
      await execute(databases, programs, 'create table if not exists written (at timestamptz default now())');
      return;
    } catch (error) {
      if (second === startSecondsMax - 1) throw new Error('the databases did not start', { cause: error });
    }
    if (second % 60 === 0 && databases.every((database) => !database.exists)) {
      const body = JSON.stringify({ key: Buffer.from('/service/quorate/initialize').toString('base64') });
      await fetch(`${cluster.endpoints[0]}/v3/kv/deleterange`, { method: 'POST', body });
    }
    await wait(1000);
  }
}

/** Resolves once the databases accept several writes in a row. */
async function writable(databases: readonly Database[]): Promise<void> {
  const giveUpMs = performance.now() + writableMsMax;
  for (let inARow = 0; inARow < writesInARow;) {
    try {
      await execute(databases, programs, 'insert into written default values');
      inARow++;
    } catch (error) {
      inARow = 0;
      if (performance.now() > giveUpMs) throw new Error('no database accepts writes', { cause: error });
    }
    await wait(1000);
  }
}

async function kill(member: MemberProcess, databases: readonly Database[]): Promise<void> {
  await member.stop('SIGKILL');
  await writable(databases);
  member.restart();
}

async function freeze(member: MemberProcess): Promise<void> {
  member.signal('SIGSTOP');
  await wait(frozenMs);
  member.signal('SIGCONT');
}

await using cluster = await Cluster.start([{}, {}, {}]);
using view = new ClusterView();
const databases: Database[] = [];
try {
  const members = cluster.members.map(({ clientPort }) => `127.0.0.1:${clientPort}`);
  for (const name of ['pg1', 'pg2', 'pg3']) databases.push(await Database.start(name, programs, work, members));
  await started(databases, cluster);
  await writable(databases);
  say('the databases accept writes');
  for (const member of cluster.members) {
    // Make this member the leader first, since losing the leader has the most impact, and a new one makes Patroni
    // distrust what it has watched.
    await view.leader(cluster.members, writableMsMax);
    await view.moveLeader(cluster.members, member);
    await kill(member, databases);
    say(`${member.name} was killed and is back, and the databases accept writes`);
    await view.leader(cluster.members, writableMsMax);
    await view.moveLeader(cluster.members, member);
    await freeze(member);
    await writable(databases);
    say(`${member.name} was frozen for ${frozenMs / 1000} s, and the databases accept writes`);
  }
} catch (error) {
  console.error(error);
  for (const database of databases) console.error(`--- PostgreSQL at port ${database.port}\n${database.logTail}`);
  process.exitCode = 1;
} finally {
  await Promise.all(databases.map((database) => database.stop()));
}
