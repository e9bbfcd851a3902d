import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';

/** Every write to a file waits while the first number is 1, in whichever thread it is made. The second counts them. */
const hangingSource = `{
  const fs = process.getBuiltinModule('node:fs');
  const { writeSync } = fs;
  const gate = process.getBuiltinModule('node:worker_threads').workerData?.gate ?? globalThis.gate;
  fs.writeSync = (...values) => {
    if (process.getBuiltinModule('node:worker_threads').isMainThread === false) Atomics.add(gate, 1, 1);
    Atomics.wait(gate, 0, 1);
    return writeSync(...values);
  };
}`;

/** Runs a program that has a `log` whose thread has started, and returns the lines of its files, oldest first. */
function linesAfter(rest: string, rotation: object | undefined, output = 'q.log'): string[] {
  const folder = mkdtempSync(`${tmpdir()}/quorate-log-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = `
    import { syncBuiltinESMExports } from 'node:module';
    import { setTimeout as sleep } from 'node:timers/promises';
    import threads from 'node:worker_threads';
    import { GapRecorder } from '${new URL('gap-recorder.ts', import.meta.url)}';
    import { openLogOutput } from '${new URL('open-log-output.ts', import.meta.url)}';
    const gate = (globalThis.gate = new Int32Array(new SharedArrayBuffer(8)));
    ${hangingSource}
    threads.Worker = class extends threads.Worker {
      constructor(source, options) {
        super(${JSON.stringify(hangingSource)} + source, { ...options, workerData: { ...options.workerData, gate } });
      }
    };
    syncBuiltinESMExports();
    const log = new GapRecorder(openLogOutput('${output}', ${JSON.stringify(rotation)}), { lineFor: () => 'gap\\n', warn() {} });
    for (; Atomics.load(gate, 1) === 0; await sleep(20)) log.write('start\\n');
    await log.written();
    ${rest}`;
  const node = [process.execPath, '--conditions=@quorate/source', '--input-type=module', '-e', program];
  const options = { cwd: folder, timeout: 30_000, killSignal: 'SIGKILL' } as const;
  const { status } = spawnSync('sh', ['-c', 'exec "$@" 2>stderr', 'sh', ...node], options);
  expect(status, readFileSync(`${folder}/stderr`, 'utf8').slice(-2_000)).toBe(3);
  const text = readdirSync(folder).map((name) => readFileSync(`${folder}/${name}`, 'utf8'));
  return text
    .join('')
    .split('\n')
    .filter((line) => line !== '' && line !== 'start');
}

const numbers = Array.from({ length: 50_000 }, (_, at) => `line ${at}`);
const writeAll = `for (let at = 0; at < ${numbers.length}; at++) log.write('line ' + at + '\\n');`;

it.each([
  ['a file', undefined, 'q.log'],
  ['a rotated file', { sizeBytesMax: 300_000, ageDaysMax: 0, backupsMax: 0 }, 'q.log'],
  ['standard error in a file', undefined, 'stderr'],
])('timers run while %s hangs, and its lines arrive before an exit', (_, rotation, output) => {
  const hang = `
    Atomics.store(gate, 0, 1);
    ${writeAll}
    while (!log.isLosing) await sleep(20);
    Atomics.store(gate, 0, 0);
    Atomics.notify(gate, 0);
    process.exit(3);`;
  expect(linesAfter(hang, rotation, output)).toEqual(numbers);
});

it.each(['await log.written()', 'log.close()'])('a file has all lines after %s', (wait) => {
  expect(linesAfter(`${writeAll} ${wait}; process.reallyExit(3);`, undefined)).toEqual(numbers);
});

it('a member runs while its audit file hangs, and the status of a stream waits for its line', () => {
  const hang = `
    const { startMember } = await import('${new URL('../embed/start-member.ts', import.meta.url)}');
    const { readFileSync } = await import('node:fs');
    const member = await startMember({ inMemory: true, flags: { 'audit-log': 'audit.jsonl' } });
    const send = (path) => fetch(member.clientUrl + '/v3/' + path, { method: 'POST', body: '{}' }).then((r) => r.text());
    for (const before = Atomics.load(gate, 1); Atomics.load(gate, 1) === before; ) await send('kv/range');
    Atomics.store(gate, 0, 1);
    const before = Atomics.load(gate, 1);
    const answered = send('maintenance/snapshot').then(() => readFileSync('audit.jsonl', 'utf8'));
    while (Atomics.load(gate, 1) === before) await sleep(5);
    await sleep(200);
    Atomics.store(gate, 0, 0);
    Atomics.notify(gate, 0);
    log.write('had its line: ' + (await answered).includes('Maintenance.Snapshot') + '\\n');
    await member[Symbol.asyncDispose]();
    process.exit(3);`;
  expect(linesAfter(hang, undefined)).toContain('had its line: true');
});
