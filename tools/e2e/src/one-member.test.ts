import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { EtcdClient, op, prefix, text } from '@quorate/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WriteLoad } from './load/write-load.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

let member: MemberProcess;
let client: EtcdClient;

beforeAll(async () => {
  member = await MemberProcess.single();
  client = new EtcdClient({ endpoints: member.endpoint });
});

afterAll(async () => {
  await client.close();
  await member[Symbol.asyncDispose]();
});

it('a client reads, writes, watches, leases and locks', async () => {
  const watcher = client.watch(prefix('jobs/'));
  await watcher.created;
  await using lease = await client.leases.grant(60);
  const { revision } = await client.kv.put('jobs/1', 'leased', { lease });
  const { succeeded } = await client.kv.txn().do(op.put('jobs/2', 'done'), op.delete('jobs/1')).commit();
  expect(succeeded).toBe(true);
  const seen: unknown[] = [];
  for await (const event of watcher) {
    seen.push([event.type, text(event.key), event.revision]);
    if (seen.length === 3) break;
  }
  expect(seen).toEqual([
    ['put', 'jobs/1', revision],
    ['put', 'jobs/2', revision + 1],
    ['delete', 'jobs/1', revision + 1],
  ]);
  const held = await client
    .mutex('lock')
    .with(async (lock) => (await client.kv.txn().if(lock.isHeld()).commit()).succeeded);
  expect(held).toBe(true);
});

it('the command line works with it', async () => {
  const quoratectl = async (...words: string[]) =>
    (await promisify(execFile)(inRepository('bin/quoratectl'), ['--endpoints', member.endpoint, ...words])).stdout;
  expect(await quoratectl('put', 'greeting', 'hello')).toBe('OK\n');
  expect(await quoratectl('get', 'greeting')).toBe('greeting\nhello\n');
});

it('it serves the console with all of its files', async () => {
  const page = await fetch(`${member.endpoint}/console/`);
  const html = await page.text();
  expect(html).toContain('<title>');
  const files = [...html.matchAll(/(?:src|href)="([^"#]+)"/g)].map(([, path = '']) => new URL(path, page.url));
  expect(files.length).toBeGreaterThan(1);
  for (const url of files) {
    const file = await fetch(url);
    expect(file.status, url.pathname).toBe(200);
    expect(await file.text()).not.toBe('');
  }
});

it('it has every acknowledged write after it was killed', async () => {
  await using load = new WriteLoad({ endpoints: [member.endpoint], perSecond: 100 });
  for (let kill = 1; kill <= 3; kill++) {
    await load.more(50);
    await member.bounce('SIGKILL');
  }
  await load.stop();
  expect(await load.lostAt(member.endpoint)).toEqual([]);
  member.assertCleanLog();
});
