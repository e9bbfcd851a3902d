import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { runCtl } from '../../run-ctl.ts';
import { loadTool } from '../../tools/load-tool.ts';

/** What is said on standard error where there are no backups. */
async function recover(...words: readonly string[]): Promise<string> {
  const said: string[] = [];
  const output = { isTerminal: false, columns: 80, write: (text: string | Uint8Array) => void said.push(`${text}`) };
  const io = { stdin: Readable.from([]), stdout: output, stderr: output, env: {} };
  const from = join(import.meta.dirname, 'no-backups-here');
  const typed = ['backup', 'recover', '--from', from, ...words];
  await runCtl(await loadTool('quoratectl'), typed, { ...io, interrupted: new AbortController().signal });
  return said.join('');
}

it('recovers all keys only if that is said with an empty prefix', async () => {
  const question = 'say which keys to recover';
  expect(await recover()).toContain(question);
  expect(await recover('--namespace', '')).toContain(question);
  expect(await recover('--prefix', '')).toContain('no backup has the newest state');
});
