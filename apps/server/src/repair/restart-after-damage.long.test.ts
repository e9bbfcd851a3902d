import { mkdtemp, open, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { startMember } from '../embed/start-member.ts';

it('an embedded member repairs its database without ending', { timeout: 120_000 }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-repair-'));
  await using _folder = { [Symbol.asyncDispose]: () => rm(folder, { recursive: true }) };
  const peerUrls = [await freePort(), await freePort()].map((port) => `http://127.0.0.1:${port}`);
  const start = (at: number) =>
    startMember({
      dataDir: join(folder, `m${at}`),
      peerUrl: peerUrls[at] as string,
      flags: { name: `m${at}`, 'initial-cluster': `m0=${peerUrls[0]},m1=${peerUrls[1]}` },
    });
  const members = await Promise.all([start(0), start(1)]);
  await using member = members[0];
  await using _other = members[1];
  const post = async (path: string, body: object) =>
    (await fetch(`${member.clientUrl}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })).text();
  const value = Buffer.from('a value '.repeat(1000));
  await post('kv/put', { key: 'YQ==', value: value.toString('base64') });
  // This commits the database.
  await post('maintenance/hash', {});
  const path = join(folder, 'm0/member/snap/db');
  await using file = await open(path, 'r+');
  await file.write('XXXX', (await readFile(path)).lastIndexOf(value) + 100);
  expect(await post('maintenance/snapshot', {})).toContain('is damaged');

  const metrics = async () => (await fetch(`${member.clientUrl}/metrics`)).text();
  await Promise.race([member.ended, expect.poll(metrics, { timeout: 90_000 }).toContain('quorate_database_repairs 1')]);
  expect(await post('kv/range', { key: 'YQ==' })).toContain(value.toString('base64'));
});
