import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { programWorks } from './program-works.ts';

it('the version is that of the package', () => {
  const manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'));
  expect(programWorks.version).toBe(manifest.version);
});

it('an old Node.js is told which one is needed', () => {
  const pretend = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '20.20.2' })";
  const program = join(import.meta.dirname, 'main.ts');
  const words = ['--conditions=@quorate/source', '--import', pretend, program, 'version'];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  expect(stderr).toBe('quoratectl needs Node 22.15 or newer; this is Node 20.20.2\n');
  expect(status).toBe(1);
});
