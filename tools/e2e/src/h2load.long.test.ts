import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PutRequest, RangeRequest } from '@quorate/protocol';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { call } from './scenarios/suite/gateway.ts';

const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), 'quorate-h2load-'));
const key = Buffer.from('k');

const hasH2load = () => spawnSync('h2load', ['--version']).status === 0;

/** Installs h2load from Debian's `nghttp2-client` if it is missing and the test may install packages. */
beforeAll(() => {
  if (hasH2load()) return;
  spawnSync('apt-get', ['update', '-q'], { stdio: 'ignore' });
  spawnSync('apt-get', ['install', '-y', '-q', 'nghttp2-client'], { stdio: 'ignore' });
  if (!hasH2load()) throw new Error('h2load is not installed and could not be: install the package nghttp2-client');
}, 120_000);

afterAll(() => rmSync(folder, { recursive: true }));

/**
 * Sends the same call `requests` times over 20 connections, with 50 calls at a time on each. Resolves with how many
 * succeeded.
 */
async function load(
  endpoint: string,
  path: string,
  message: Uint8Array,
  requests: number,
): Promise<string | undefined> {
  const body = join(folder, 'body.bin');
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  writeFileSync(body, Buffer.concat([prefix, message]));
  const headers = ['-H', 'content-type: application/grpc', '-H', 'te: trailers'];
  const shape = ['-n', String(requests), '-c', '20', '-m', '50'];
  const { stdout } = await run('h2load', [...shape, '-d', body, ...headers, `${endpoint}${path}`]);
  return /requests: .*/.exec(stdout)?.[0];
}

/** How many puts the member executed. An overloaded one rejects some, which h2load cannot see. */
async function executedPuts(endpoint: string): Promise<number> {
  const metrics = await (await fetch(`${endpoint}/metrics`)).text();
  return Number(/^grpc_server_handled_total\{grpc_code="OK",grpc_method="Put",.*\} (\d+)$/m.exec(metrics)?.[1]);
}

it('a thousand calls at a time over twenty connections are all answered, and every put counted once', async () => {
  await using member = await MemberProcess.single();
  const requests = 20_000;
  const all = `${requests} succeeded, 0 failed, 0 errored, 0 timeout`;
  const put = PutRequest.encode(PutRequest.create({ key, value: Buffer.alloc(256, 'v') }));
  expect(await load(member.endpoint, '/etcdserverpb.KV/Put', put, requests)).toContain(all);
  const range = RangeRequest.encode(RangeRequest.create({ key }));
  expect(await load(member.endpoint, '/etcdserverpb.KV/Range', range, requests)).toContain(all);
  const response = await call(member, 'kv/range', { key: key.toString('base64') });
  const puts = await executedPuts(member.endpoint);
  expect(puts).toBeGreaterThan(requests / 2);
  expect(response).toMatchObject({ kvs: [{ version: String(puts), mod_revision: String(puts + 1) }] });
  member.assertCleanLog();
});
