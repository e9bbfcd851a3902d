import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readdirSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { startMember } from './start-member.ts';

it('embedded members acknowledge writes and begin segments while their host holds all threads of the pool', async () => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-embed-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using first = await startMember({ dataDir: `${folder}/first` });
  await using second = await startMember({ dataDir: `${folder}/second` });
  const put = async ({ clientUrl }: typeof first, bytes: number) => {
    const body = JSON.stringify({ key: 'YQ==', value: Buffer.alloc(bytes).toString('base64') });
    expect(await (await fetch(`${clientUrl}/v3/kv/put`, { method: 'POST', body })).text()).toContain('"revision"');
  };
  // The database is written through the pool, and only so much may wait for that.
  for (let count = 0; count < 62; count++) await put(first, 1_000_000);
  const segments = () => readdirSync(`${folder}/first/member/wal`).filter((name) => name.endsWith('.wal'));
  expect(segments()).toHaveLength(1);

  // Opening a pipe waits for its other end.
  execFileSync('mkfifo', [`${folder}/pipe`]);
  const held = Array.from({ length: Number(process.env.UV_THREADPOOL_SIZE ?? 4) }, () => open(`${folder}/pipe`));
  try {
    for (let count = 0; count < 30; count++) await Promise.all([put(first, 100_000), put(second, 10)]);
    expect(segments()).toHaveLength(2);
  } finally {
    const otherEnd = openSync(`${folder}/pipe`, 'r+');
    for (const file of await Promise.all(held)) await file.close();
    closeSync(otherEnd);
  }
});
