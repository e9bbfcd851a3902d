import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdClient } from '@quorate/client';
import { afterEach, expect, it } from 'vitest';
import { inRepository } from './programs/repository.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-local-cluster-'));
const long = 'x'.repeat(2000);
const running = new Set<ChildProcess>();

afterEach(async () => {
  for (const child of running) child.kill('SIGTERM');
  await Promise.all([...running].map((child) => once(child, 'exit')));
  rmSync(folder, { recursive: true, force: true });
});

/** Starts `quorate` with these arguments, and resolves once it has printed a text that matches. */
async function quorate(args: readonly string[], pattern: RegExp): Promise<{ child: ChildProcess; text: () => string }> {
  const child = spawn(inRepository('bin/quorate'), args, { stdio: ['ignore', 'pipe', 'pipe'] });
  running.add(child);
  child.once('exit', () => running.delete(child));
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
    });
  }
  await expect.poll(() => text, { timeout: 90_000 }).toMatch(pattern);
  return { child, text: () => text };
}

async function stop(child: ChildProcess): Promise<unknown> {
  child.kill('SIGINT');
  const [, signal] = await once(child, 'exit');
  return signal;
}

it('three members run until Ctrl-C and keep their data, but not their flags; one that is killed can be started again', async () => {
  const data = join(folder, 'data');
  const { child, text } = await quorate(['dev', '--data-dir', data, '--max-request-bytes', '1000'], /stop +Ctrl-C/);
  expect(text()).toMatch(/console +http:\S+\/console\n/);
  const members = [...text().matchAll(/member\d +(http:\S+) \(process (\d+)\)/g)];
  expect(members).toHaveLength(3);
  const client = new EtcdClient({ endpoints: members.map(([, url = '']) => url) });
  await client.kv.put('greeting', 'hello');

  process.kill(Number(members[1]?.[2]), 'SIGKILL');
  await expect.poll(text).toMatch(/member2 has ended \(SIGKILL\).*\n .*quorate --config-file \S+\n/);
  const [, file = ''] = /--config-file (\S+)/.exec(text()) ?? [];
  expect(await client.kv.getText('greeting')).toBe('hello');
  const again = await quorate(['--config-file', file], /ready to serve client requests/);
  for (const [, endpoint] of members) {
    await expect(client.kv.put('k', long, { endpoint })).rejects.toMatchObject({ code: 'request-too-large' });
  }
  await client.close();
  expect(await stop(again.child)).toBe('SIGINT');
  expect(await stop(child)).toBe('SIGINT');

  const next = await quorate(['dev', `--data-dir=${data}`], /stop +Ctrl-C/);
  const reader = new EtcdClient({ endpoints: members[0]?.[1] ?? '' });
  expect(await reader.kv.getText('greeting')).toBe('hello');
  await reader.kv.put('k', long);
  await reader.close();
  expect(await stop(next.child)).toBe('SIGINT');
});

it('without a folder, the data is deleted at the end', async () => {
  const { child, text } = await quorate(['dev', '--members=1'], /stop +Ctrl-C/);
  const [, data = ''] = /data +(\S+) \(deleted at the end/.exec(text()) ?? [];
  expect(existsSync(data)).toBe(true);
  expect(await stop(child)).toBe('SIGINT');
  expect(existsSync(data)).toBe(false);
});

it.each(['answers', 'hangs'])('a program that %s at the address of a member is not taken for it', async (kind) => {
  await using other = createServer((_, response) => kind === 'answers' && response.end('ok')).listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  mkdirSync(folder, { recursive: true });
  // Only ports of 127.0.0.1 are checked beforehand, so this is like a port that is taken just after that check.
  const settings = {
    name: 'member1',
    'data-dir': join(folder, 'member1.etcd'),
    'listen-client-urls': `http://0.0.0.0:${port}`,
    'advertise-client-urls': `http://127.0.0.1:${port}`,
    'listen-peer-urls': 'http://127.0.0.1:0',
  };
  writeFileSync(join(folder, 'member1.yml'), JSON.stringify(settings));
  const { child, text } = await quorate(['dev', '--members=1', '--data-dir', folder], /could not start|has ended/);
  await expect.poll(() => child.exitCode, { timeout: 30_000 }).toBe(1);
  expect(text()).toMatch(/^member1 could not start .*in use/);
});
