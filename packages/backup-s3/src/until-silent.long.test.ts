import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openS3Target } from './s3-target.ts';
import { MockService } from './testdata/mock-service.ts';

/** 3 Mbit/s. */
const bytesPerMs = 375;

async function* slowly(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) yield await sleep(chunk.length / bytesPerMs, chunk);
}

it('an upload over HTTPS that takes longer than the limit for silence arrives at the first attempt', async () => {
  // Nothing leaves this machine: no settings of its user, no proxy, and no metadata service.
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of Object.keys(process.env)) if (/^AWS_|_PROXY$/i.test(name)) vi.stubEnv(name, undefined);
  for (const name of ['AWS_CONFIG_FILE', 'AWS_SHARED_CREDENTIALS_FILE']) vi.stubEnv(name, '/dev/null');
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'id');
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret');
  vi.stubEnv('AWS_CA_BUNDLE', MockService.authority);
  const service = await MockService.start({ tls: true });
  onTestFinished(() => service.close());
  let connections = 0;
  const link = createServer((socket) => {
    connections++;
    pipeline(socket, slowly, connect(service.port, '127.0.0.1'), socket, () => {});
  });
  await once(link.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void link.close());
  const { port } = link.address() as AddressInfo;
  await openS3Target(`s3://bucket?endpoint=https://127.0.0.1:${port}`).put('part', new Uint8Array(10_000_000));
  expect([service.objects.get('/bucket/part')?.length, connections]).toEqual([10_000_000, 1]);
});
