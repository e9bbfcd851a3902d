import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { inRepository } from './programs/repository.ts';

/** Pretends to be Node 24, and writes more than a pipe holds, so that the program's own message has to wait. */
const before = `data:text/javascript,
  Object.defineProperty(process.versions, 'node', { value: '24.21.0' });
  process.stderr.write(' '.repeat(2 ** 24));`;

it.each([
  ['quorate', 'apps/server/src/main.ts'],
  ['quoratectl', 'apps/ctl/src/main.ts'],
])('%s tells an old Node.js which one it needs, also through a full pipe', async (name, main) => {
  const child = spawn(process.execPath, ['--import', before, inRepository(main), '--help']);
  const [output, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  expect(output.trimStart()).toBe(`${name} needs Node 26 or newer; this is Node 24.21.0\n`);
  expect(status).toBe(1);
});
