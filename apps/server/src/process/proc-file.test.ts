import { closeSync, existsSync, openSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readProcessFacts } from './proc-file.ts';

it.runIf(existsSync('/proc/self/fd'))('open files are counted', () => {
  const before = readProcessFacts().openFiles;
  const opened = Array.from({ length: 50 }, () => openSync('/dev/null', 'r'));
  try {
    // Others may open and close some at the same time.
    expect(Math.abs(readProcessFacts().openFiles - before - opened.length)).toBeLessThan(20);
  } finally {
    for (const file of opened) closeSync(file);
  }
});
