import { execFileSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { GapRecorder } from './gap-recorder.ts';
import { openLogFile } from './open-log-output.ts';

let folder = '';
let reader: number | undefined;
let recorder: GapRecorder;
const warnings: string[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  folder = mkdtempSync(`${tmpdir()}/quorate-pipe-`);
  execFileSync('mkfifo', [`${folder}/pipe`]);
  recorder = new GapRecorder(openLogFile(`${folder}/pipe`, undefined), {
    lineFor: ({ lines }) => `gap ${lines}\n`,
    warn: (error) => warnings.push(error),
  });
});

afterEach(() => {
  recorder.close();
  closeSync(reader as number);
  [reader, warnings.length] = [undefined, 0];
  rmSync(folder, { recursive: true });
  vi.useRealTimers();
});

/** Reads until nothing more comes. */
function readLines(): string[] {
  reader ??= openSync(`${folder}/pipe`, constants.O_RDWR | constants.O_NONBLOCK);
  const buffer = Buffer.alloc(1024 * 1024);
  for (let text = ''; ;) {
    vi.advanceTimersByTime(50);
    try {
      text += buffer.toString('utf8', 0, readSync(reader, buffer));
    } catch {
      return text.split('\n').slice(0, -1);
    }
  }
}

function write(count: number, length: number): string[] {
  const lines = Array.from({ length: count }, (_, index) => `${index} `.padEnd(length, 'x'));
  for (const line of lines) recorder.write(`${line}\n`);
  return lines;
}

it('lines wait for a reader that has not come yet, also beyond the closing of their log', () => {
  const lines = write(1_000, 200);
  recorder.close();
  expect(readLines()).toEqual(lines);
  expect(recorder.lostLines).toBe(0);
});

it('a response waits until its line is taken, but not for a reader that is stuck', async () => {
  readLines();
  write(1, 10);
  expect(recorder.written()).toBeUndefined();
  const waitsAfter = async (step: () => void) => {
    let isWaiting = true;
    void recorder.written()?.then(() => (isWaiting = false));
    step();
    await vi.advanceTimersByTimeAsync(0);
    return isWaiting;
  };
  write(1_000, 200);
  expect(await waitsAfter(() => vi.advanceTimersByTime(500))).toBe(true);
  expect(await waitsAfter(readLines)).toBe(false);
  write(1_000, 200);
  expect(await waitsAfter(() => vi.advanceTimersByTime(1_100))).toBe(false);
  expect([recorder.written(), recorder.isLosing]).toEqual([undefined, true]);
  expect(readLines()).toHaveLength(1_000);
  expect(recorder.isLosing).toBe(false);
});

it('beyond a limit, the oldest lines that wait give way to a line that counts them', () => {
  readLines();
  const lines = write(1_000, 10_000);
  const read = readLines();
  const at = read.findIndex((line) => line.startsWith('gap'));
  expect(recorder.lostLines).toBeGreaterThan(100);
  expect(read).toEqual(lines.toSpliced(at, recorder.lostLines, `gap ${recorder.lostLines}`));
  expect(warnings).toEqual(['its reader does not keep up']);
});
