import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const minuteMs = 60_000;

/** Runs an example the way a reader would, and returns its output. */
async function run(...args: readonly string[]): Promise<string> {
  const options = { cwd: import.meta.dirname, timeout: minuteMs };
  return (await promisify(execFile)(process.execPath, args, options)).stdout;
}

it('a lock with fencing refuses a late write', async () => {
  const output = await run('lock-with-fencing.ts');
  expect(output).toContain('second worker: closing balance\n');
  expect(output).toContain('refused "first worker: late correction"');
});

it('an election has one leader after the other', async () => {
  const output = await run('election.ts');
  expect(output).toMatch(/^((\w+) leads\n\2 resigns\n){3}an observer saw 3 leaders\n$/);
});

it('a configuration is followed, and mistakes in it are ignored', async () => {
  const output = await run('watched-configuration.ts');
  expect(output).toMatch(/^starting with 50 .*\nnow 80 .*\nignored .*"many".*\n$/);
});

it('a service is registered again after an outage', async () => {
  expect(await run('service-discovery.ts')).toBe(`instances: 10.0.0.7:25
during the outage: 10.0.0.7:25
registered again
after the service has stopped: 0 instances
`);
});

it('a test restarts members', async () => {
  expect(await run('--test', '--test-reporter=tap', 'restarting-members.test.ts')).toContain('# pass 1\n');
});

it('a counter on raft survives the loss of its leader', async () => {
  expect(await run('raft-counter/main.ts')).toBe(`counted to 5; killing the leader
counted to 10 without it; starting it again
the node that was killed has 10, too
`);
});
