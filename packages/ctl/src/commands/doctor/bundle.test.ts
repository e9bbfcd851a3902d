import { mkdtempDisposable, readFile, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ClusterSource, MemberView } from '@quorate/diagnosis';
import { expect, it } from 'vitest';
import { memberFiles, writePrivately } from './bundle.ts';

const member = { id: '1', name: 'm1', status: {} } as MemberView;

function filesIfHistoryFails(message: string) {
  const source: ClusterSource = {
    call: async <Printout>() => ({ settings: '{}', log: '' }) as Printout,
    fetchText: () => Promise.reject(new Error(message)),
    keyText: String,
  };
  return memberFiles(source, member);
}

it('a member without a console has no history of metrics, and the bundle lacks nothing', async () => {
  const { files, findings } = await filesIfHistoryFails('404 Not Found for /metrics/history');
  expect(files.map(([path]) => path)).toEqual(['1/status.json', '1/settings.json', '1/log.jsonl']);
  expect(findings).toEqual([]);
});

it('a history that cannot be read is named as what is missing', async () => {
  const text = 'The bundle lacks the history of the metrics of m1: timed out.';
  expect((await filesIfHistoryFails('timed out')).findings).toEqual([
    { level: 'unchecked', text, seen: text, steps: [] },
  ]);
});

it('a file that is overwritten becomes private', async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'bundle-'));
  const path = join(folder.path, 'bundle.tar.gz');
  await writeFile(path, 'older and longer', { mode: 0o644 });
  await writePrivately(path, Buffer.from('new'));
  expect([(await stat(path)).mode & 0o777, await readFile(path, 'utf8')]).toEqual([0o600, 'new']);
});
