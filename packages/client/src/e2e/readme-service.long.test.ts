import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { freePort } from '@quorate/real-etcd';
import { expect, it, onTestFinished } from 'vitest';
import { EtcdClient } from '../client.ts';
import { prefix } from '../index.ts';
import { ServerProcess } from './server-process.ts';

/** Runs the README's example that has this text, as a process of its own. */
function runExample(text: string, endpoint: string, edit = (code: string) => code) {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const code = readme.split(/^```\w*$/m).find((block) => block.includes(text)) ?? '';
  const program = edit(code.replace('http://127.0.0.1:2379', endpoint));
  const args = ['--conditions=@quorate/source', '--input-type=module-typescript', '--eval', program];
  const service = spawn(process.execPath, args, { cwd: import.meta.dirname, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void service.kill('SIGKILL'));
  return service;
}

it('the service in the README is registered while it runs, and no longer', async () => {
  await using server = await ServerProcess.start('quorate');
  await using client = new EtcdClient({ endpoints: server.endpoint });
  const port = String(await freePort());
  const edit = (code: string) => `${code.replaceAll('8080', port)}\nsetImmediate(() => console.log('ended'));`;
  const service = runExample('createServer(', server.endpoint, edit);
  await once(service.stdout, 'data');

  // It comes back only if the registration has outlived the module.
  const key = 'services/web/1';
  await client.kv.delete(key);
  await expect.poll(() => client.kv.getText(key), { timeout: 30_000 }).toBeDefined();
  expect(await (await fetch(`http://${await client.kv.getText(key)}`)).text()).toBe('hello');

  service.kill('SIGTERM');
  expect(await once(service, 'exit')).toEqual([0, null]);
  expect(await client.kv.get(key)).toBeUndefined();
}, 120_000);

it('the leader in the README campaigns again after a loss, and resigns when it is stopped', async () => {
  await using server = await ServerProcess.start('quorate');
  await using client = new EtcdClient({ endpoints: server.endpoint });
  const election = client.election('scheduler');
  const worker = () => expect.poll(() => client.kv.getText('jobs/last-run'), { timeout: 30_000 });
  const first = runExample('.campaign(', server.endpoint);
  await worker().toBe(`process ${first.pid}`);
  const second = runExample('.campaign(', server.endpoint);
  await expect.poll(async () => (await client.kv.range(prefix('scheduler/'))).count, { timeout: 30_000 }).toBe(2);

  await client.leases.revoke((await election.leader())?.leaseId ?? 0n);
  await worker().toBe(`process ${second.pid}`);

  second.kill('SIGTERM');
  expect(await once(second, 'exit')).toEqual([0, null]);
  await worker().toBe(`process ${first.pid}`);
  first.kill('SIGTERM');
  expect(await once(first, 'exit')).toEqual([0, null]);
  expect(await election.leader()).toBeUndefined();
}, 120_000);
