import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { serverProgram } from './programs/server-program.ts';

const patiently = { timeout: 60_000, interval: 100 };

async function put({ endpoint }: MemberProcess, name: string): Promise<void> {
  const body = JSON.stringify({ key: btoa(name.padEnd(1_000, 'x')) });
  expect(await (await fetch(`${endpoint}/v3/kv/put`, { method: 'POST', body })).text()).toContain('"revision"');
}

const metricsOf = async ({ endpoint }: MemberProcess) => (await fetch(`${endpoint}/metrics`)).text();

it('responses wait for an audit log whose reader pauses, then go on, and no line is lost', async () => {
  await using member = await MemberProcess.prepare({ kind: 'quorate', flags: ['--audit-log=audit'] });
  execFileSync('mkfifo', [`${member.folder}/audit`]);
  member.start([member]);
  await member.ready();
  await put(member, 'first');
  // Only a response that has waited arrives after the reader counts as stuck.
  expect(await metricsOf(member)).toContain('quorate_log_failing{log="audit"} 1');
  for (let count = 0; count < 100; count++) await put(member, `${count}`);
  member.signal('SIGTERM');
  await member.log.waitFor('received signal; shutting down', patiently.timeout);
  const lines = await text(createReadStream(`${member.folder}/audit`));
  expect(lines.match(/"KV.Put"/g)).toHaveLength(101);
});

it.each([
  ['a socket', 'exec "$@"'],
  ['a pipe', 'mkfifo pipe; cat pipe >&2 & exec "$@" 2>pipe'],
])('a member serves while nobody reads its standard error, %s, which gets its last words', async (_, script) => {
  await using member = await MemberProcess.prepare({ kind: 'quorate' });
  const flags = [
    `--listen-client-urls=${member.endpoint}`,
    `--advertise-client-urls=${member.endpoint}`,
    `--listen-peer-urls=${member.peerUrl}`,
    '--warning-apply-duration=1ns',
  ];
  const child = spawn('sh', ['-c', script, 'sh', serverProgram('quorate'), ...flags], { cwd: member.folder });
  onTestFinished(() => void child.kill('SIGKILL'));
  const isStuck = async () => {
    await Promise.all(Array.from({ length: 50 }, () => put(member, 'key')));
    return (await metricsOf(member)).includes('quorate_log_failing{log="server"} 1');
  };
  await expect.poll(isStuck, patiently).toBe(true);
  child.kill('SIGTERM');
  await expect.poll(() => metricsOf(member).catch(() => 'closed'), patiently).toBe('closed');
  const [log] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  const messages = log
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line).msg);
  expect(messages).toContain('received signal; shutting down');
  expect(messages).not.toContain('log lines were lost');
});
