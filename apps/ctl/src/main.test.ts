import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { version } from './version.ts';

it('the version is that of the package', () => {
  const manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'));
  expect(version).toBe(manifest.version);
});

it('an old Node.js is told which one is needed', () => {
  const pretend = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.21.0' })";
  const program = join(import.meta.dirname, 'main.ts');
  const words = ['--conditions=@quorate/source', '--import', pretend, program, 'version'];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  expect(stderr).toBe('quoratectl needs Node 26 or newer; this is Node 24.21.0\n');
  expect(status).toBe(1);
});

it('the refusal of an argument whose bytes are lost reaches a reader that is behind', () => {
  // As on a system without /proc. More than a pipe holds is then still waiting to be read.
  const pretend = `
    import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    const { readFileSync } = fs;
    fs.readFileSync = (path, options) => {
      if (path !== '/proc/self/cmdline') return readFileSync(path, options);
      process.stderr.write(' '.repeat(2 ** 23));
      throw new Error('no such file');
    };
    syncBuiltinESMExports();`;
  const program = join(import.meta.dirname, 'main.ts');
  const words = [
    '--conditions=@quorate/source',
    '--import',
    `data:text/javascript,${pretend}`,
    program,
    'help',
    '\ufffd',
  ];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', maxBuffer: 2 ** 24 });
  expect(stderr.trim()).toMatch(/^Error: an argument is not valid UTF-8.*standard input$/);
  expect(status).toBe(128);
});
