import fs, { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { AuditLog } from '../audit/audit-log.ts';
import type { LogOutput } from './line-writer.ts';
import { createLog } from './root-logger.ts';
import { RotatingFile } from './rotating-file.ts';

const error = 'ENOSPC: no space left on device, write';
const settings = { level: 'info', format: 'json' } as const;
const call = { method: { service: 'etcdserverpb.KV', method: 'Put' }, peer: {}, header: () => undefined } as never;

class Output implements LogOutput {
  readonly lines: unknown[] = [];
  isFull = false;

  write(text: string) {
    const lines = text.trimEnd().split('\n');
    if (this.isFull) return { lines: lines.length, error };
    this.lines.push(...lines.map((line) => JSON.parse(line)));
    return undefined;
  }

  close(): void {}
}

afterEach(() => vi.useRealTimers());

it('the audit log warns, counts the requests that it loses, and records the gap by itself', () => {
  vi.useFakeTimers({ now: 0 });
  const [file, log] = [new Output(), new Output()];
  const audit = new AuditLog(file, createLog(settings, [log]).named('test'));
  file.isFull = true;
  for (const requests of [1, 20]) {
    for (let n = 0; n < requests; n++) audit.write(call, 'ann', undefined, {});
    vi.advanceTimersByTime(2_000);
  }
  expect(audit.lostLines).toBe(21);
  expect(log.lines).toMatchObject([{ level: 'warn', msg: 'the audit log is losing lines', error }]);
  file.isFull = false;
  vi.advanceTimersByTime(2_000);
  expect(file.lines).toMatchObject([{ gap: { lines: 21, since: '1970-01-01T00:00:00.000Z', error } }]);
  audit.write(call, 'ann', undefined, {});
  audit.close();
  expect(file.lines).toMatchObject([{ gap: {} }, { request: 'KV.Put' }]);
});

it('a log output that loses lines is reported in the others, and records the gap before its next line', () => {
  const [file, other, spare] = [new Output(), new Output(), new Output()];
  const log = createLog({ ...settings, outputs: ['q.log', 'stdout'] }, [file, other], () => 0, spare);
  file.isFull = true;
  for (const message of ['one', 'two']) log.named('test').info(message);
  file.isFull = false;
  log.named('test').info('three');
  const warning = { level: 'warn', msg: 'a log output is losing lines', output: 'q.log', error };
  expect(spare.lines).toMatchObject([warning]);
  expect(other.lines).toMatchObject([warning, { msg: 'one' }, { msg: 'two' }, { msg: 'three' }]);
  expect(file.lines).toMatchObject([{ msg: 'log lines were lost', lines: 2, error }, { msg: 'three' }]);
  expect(log.lostLines?.()).toBe(2);
});

it('outputs that are all full do not warn each other for ever', () => {
  const outputs = [new Output(), new Output()];
  const log = createLog(settings, outputs);
  for (const output of outputs) output.isFull = true;
  log.named('test').info('one');
  log.close();
  // Each has lost the line, and the warning about the other.
  expect(log.lostLines?.()).toBe(4);
});

it('lost lines do not rotate the file, which would remove old ones', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-log-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const rotation = { sizeBytesMax: 10, ageDaysMax: 0, backupsMax: 1, localTime: false, compress: false };
  const file = new RotatingFile(join(folder, 'q.log'), rotation);
  using _ = vi.spyOn(fs, 'writeSync').mockImplementation(() => {
    throw new Error(error);
  });
  for (let n = 0; n < 3; n++) expect(file.write('one line\nanother\n')).toEqual({ lines: 2, error });
  file.close();
  expect(readdirSync(folder)).toEqual(['q.log']);
});
