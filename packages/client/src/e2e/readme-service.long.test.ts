import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { freePort } from '@quorate/real-etcd';
import { expect, it, onTestFinished } from 'vitest';
import { EtcdClient } from '../client.ts';
import { ServerProcess } from './server-process.ts';

it('the service in the README is registered while it runs, and no longer', async () => {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const code = readme.split(/^```\w*$/m).find((block) => block.includes('createServer(')) ?? '';
  await using server = await ServerProcess.start('quorate');
  await using client = new EtcdClient({ endpoints: server.endpoint });
  const local = code.replace('http://127.0.0.1:2379', server.endpoint).replaceAll('8080', String(await freePort()));
  const program = `${local}\nsetImmediate(() => console.log('ended'));`;
  const args = ['--conditions=@quorate/source', '--input-type=module', '--eval', program];
  const service = spawn(process.execPath, args, { cwd: import.meta.dirname, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void service.kill('SIGKILL'));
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
