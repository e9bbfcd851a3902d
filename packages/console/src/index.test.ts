import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('every member loads the console, and that loads no HTTP client and only a few files', () => {
  const entry = new URL('./index.ts', import.meta.url).href;
  const script = `const files = [];
    (await import('node:module')).registerHooks({ load: (url, _, next) => (files.push(url), next(url)) });
    await import('${entry}');
    console.log(process.moduleLoadList.filter((name) => / http|undici/.test(name)).length, ...files.slice(20))`;
  const words = ['--conditions=@quorate/source', '--input-type=module', '--eval', script];
  expect(execFileSync(process.execPath, words, { encoding: 'utf8' })).toBe('0\n');
});
