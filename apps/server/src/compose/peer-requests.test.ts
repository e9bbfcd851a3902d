import { once } from 'node:events';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { startMember } from '../embed/start-member.ts';

async function ask(url: string, question: object): Promise<string> {
  const body = JSON.stringify(question);
  const sent = request(url, { method: 'GET', headers: { 'content-length': body.length }, agent: false }).end(body);
  const [response] = await once(sent, 'response');
  return `${response.statusCode} ${await text(response)}`;
}

it('a comparison that a compaction has overtaken is refused without a warning', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-peer-requests-'));
  const log = join(folder.path, 'log');
  {
    await using member = await startMember({ inMemory: true, log: 'stderr', flags: { 'log-outputs': log } });
    const call = (path: string, body: object) =>
      fetch(`${member.clientUrl}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
    for (let count = 0; count < 3; count++) await call('put', { key: 'aw==' });
    await call('compaction', { revision: 4, physical: true });
    const members = `${member.peerUrl}/members`;
    expect(await ask(`${members}/hashrange`, { to: 2 })).toMatch(/^400 .*compacted/);
    expect(await ask(`${members}/hashkv`, { revision: 2 })).toMatch(/^400 .*compacted/);
    expect(await ask(`${members}/hashrange`, { to: -1 })).toMatch(/^400 error unmarshalling/);
  }
  const lines = readFileSync(log, 'utf8').split('\n');
  expect(lines.filter((line) => line.includes('rejected a request of a peer'))).toEqual([
    expect.stringContaining('error unmarshalling'),
  ]);
});
