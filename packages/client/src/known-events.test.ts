import { once } from 'node:events';
import { afterAll, expect, it } from 'vitest';
import { text } from './kv/bytes.ts';
import { prefix } from './kv/key-range.ts';
import { register } from './registration/registration.ts';
import { startTestServer } from './testing/start-test-server.ts';

const server = await startTestServer();
const client = server.client();

afterAll(async () => {
  await client.close();
  await server.stop();
});

it('a cache emits put and delete', async () => {
  await using cache = client.cache(prefix('a/'));
  await cache.ready;
  const heard: string[] = [];
  cache.on('put', ({ kv }) => heard.push(`put ${text(kv.value)}`));
  cache.on('delete', ({ key }) => heard.push(`delete ${text(key)}`));
  await client.kv.put('a/1', 'one');
  await cache.waitFor((await client.kv.delete('a/1')).revision);
  expect(heard).toEqual(['put one', 'delete a/1']);
});

it('a listener for an event that never comes is refused', async () => {
  await using cache = client.cache('k');
  await using watcher = client.watch('k');
  await using lease = await client.leases.grant(60);
  await using registration = await register(client, 'r', 'v');
  const refusal = expect.objectContaining({ code: 'invalid-argument', message: expect.stringContaining('it emits') });
  for (const emitter of [cache, watcher, lease, registration] as NodeJS.EventEmitter[]) {
    for (const method of ['on', 'once', 'addListener', 'prependListener', 'prependOnceListener'] as const)
      expect(() => emitter[method]('data', () => {})).toThrow(refusal);
  }
  // This listens for `error` too, which a lease does not emit.
  await expect(once(lease, 'lost', { signal: AbortSignal.timeout(0) })).rejects.toThrow('aborted');
});
