import { spawnSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readFileSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { LineWriter } from './line-writer.ts';

let folder = '';
let pipe = 0;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-pipe-'));
  const path = join(folder, 'pipe');
  spawnSync('mkfifo', [path]);
  pipe = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
});
afterEach(() => {
  closeSync(pipe);
  rmSync(folder, { recursive: true });
});

function readAll(): string {
  const buffer = Buffer.alloc(1024 * 1024);
  return buffer.toString('utf8', 0, readSync(pipe, buffer));
}

describe('lines to a pipe', () => {
  it('arrive complete and in order', () => {
    const writer = new LineWriter(() => pipe);
    writer.write('one\n');
    writer.write('zwei ☃\n');
    expect(readAll()).toBe('one\nzwei ☃\n');
  });

  it('that is full are continued when there is room', () => {
    const writer = new LineWriter(() => pipe);
    const long = `${'x'.repeat(100_000)}\n`;
    expect([writer.write(long), writer.resume()]).toEqual(['paused', 'paused']);
    const before = readAll();
    expect(writer.resume()).toBeUndefined();
    expect(before + readAll()).toBe(long);
  });

  it('that fails within a line are dropped, and the next one starts on a new line', () => {
    let descriptor = pipe;
    const writer = new LineWriter(() => descriptor);
    expect(writer.write(`fits\n${'x'.repeat(100_000)}\nlost\n`)).toBe('paused');
    descriptor = openSync(join(folder, 'pipe'), constants.O_RDONLY | constants.O_NONBLOCK);
    expect(writer.resume()).toEqual({ lines: 2, error: expect.stringContaining('EBADF') });
    expect(writer.write('dropped\n')).toMatchObject({ lines: 1 });
    closeSync(descriptor);
    descriptor = pipe;
    expect(readAll()).toMatch(/^fits\nx+$/);
    writer.write('after\n');
    writer.write('and on\n');
    expect(readAll()).toBe('\nafter\nand on\n');
  });

  it('that has been closed are dropped', () => {
    const closed = openSync(join(folder, 'file'), 'w');
    closeSync(closed);
    expect(() => new LineWriter(() => closed).write('line\n')).not.toThrow();
  });
});

it('a file that runs out of room keeps whole lines only', () => {
  const path = join(folder, 'file');
  const program = `
    import { openSync } from 'node:fs';
    import { LineWriter } from '${new URL('line-writer.ts', import.meta.url)}';
    const file = openSync(process.argv[1], 'a');
    const writer = new LineWriter(() => file, true);
    console.log(writer.write('one\\n' + 'x'.repeat(2_000) + '\\n').lines, writer.write('two\\n'));`;
  const limited = [
    '-c',
    'ulimit -f 1 && exec "$@"',
    'sh',
    process.execPath,
    '--conditions=@quorate/source',
    '--input-type=module',
    '-e',
    program,
    path,
  ];
  expect(spawnSync('sh', limited, { encoding: 'utf8', env: {} }).stdout).toBe('1 undefined\n');
  expect(readFileSync(path, 'utf8')).toBe('one\ntwo\n');
});
