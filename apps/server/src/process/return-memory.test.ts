import { execFileSync } from 'node:child_process';
import { expect, it, vi } from 'vitest';
import { unusedMemoryWatch } from './return-memory.ts';

it.each([
  ['stays unused', [50, 90, 90, 90, 60, 60, 60, 60], 1],
  ['is used again and again', [50, 90, 90, 55, 90, 90, 55], 0],
  ['is very little', [50, ...Array(100).fill(53)], 0],
  ['is little', [50, ...Array(19).fill(60)], 0],
  ['is little, but stays unused', [50, ...Array(20).fill(60)], 1],
  ['is left by two bursts', [50, 90, 90, 90, 60, 100, 100, 100], 2],
])('memory that %s: looks at %j MiB return it %i times', (_, looks, expected) => {
  const trim = vi.fn(() => 60 * 1024 ** 2);
  const note = unusedMemoryWatch(trim);
  for (const mebibytes of looks) note(mebibytes * 1024 ** 2);
  expect(trim).toHaveBeenCalledTimes(expected);
});

it.runIf(process.platform === 'linux')('huge pages are switched off for the process', () => {
  const program = `import { readFileSync } from 'node:fs';
    import { forbidHugePages } from '${import.meta.resolve('./return-memory.ts')}';
    forbidHugePages();
    console.log(readFileSync('/proc/self/status', 'utf8'));`;
  const words = ['--conditions=@quorate/source', '--input-type=module', '--eval', program];
  expect(execFileSync(process.execPath, words, { encoding: 'utf8' })).toMatch(/^THP_enabled:\s0$/m);
});
