import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { WatchCreateRequest, WatchRequest } from '@quorate/protocol';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { base64, gateway } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';
import { call } from './scenarios/suite/gateway.ts';

const lister = '<b>\x1b[31mlister';
const shownLister = '<b>\\x1b[31mlister';
const patience = { timeout: 30_000, interval: 200 };

let member: MemberProcess;
const culprits = new AsyncDisposableStack();

const words = (user: string, ...more: string[]) => [`--endpoints=${member.endpoint}`, `--user=${user}`, 'top', ...more];
const top = async (user: string, ...more: string[]) =>
  (await promisify(execFile)(inRepository('bin/quoratectl'), words(user, ...more))).stdout;

/** Watches over gRPC, and never reads. */
async function watchWithoutReading(token: string): Promise<void> {
  const session = connect(member.endpoint).on('error', () => {});
  culprits.defer(() => session.destroy());
  const value = WatchCreateRequest.create({ key: Buffer.from('jobs/'), rangeEnd: Buffer.from('jobs0') });
  const request = WatchRequest.encode({ requestUnion: { case: 'createRequest', value } });
  const stream = session.request({
    ':method': 'POST',
    ':path': '/etcdserverpb.Watch/Watch',
    'content-type': 'application/grpc',
    token,
  });
  stream.on('error', () => {}).write(Buffer.concat([Uint8Array.of(0, 0, 0, 0, request.length), request]));
  await once(stream, 'response');
}

/** Lists through the JSON gateway, on a new connection each time. */
async function listGreedily(): Promise<void> {
  const { token } = await gateway(member.endpoint, 'auth/authenticate', { name: lister, password: 'l' });
  const list = () => call(member, 'kv/range', { key: base64('jobs/'), range_end: base64('jobs0') }, String(token));
  await list();
  let isWanted = true;
  const listing = (async () => {
    while (isWanted) await list().then(() => sleep(300));
  })();
  culprits.defer(() => {
    isWanted = false;
    return listing;
  });
}

beforeAll(async () => {
  member = await MemberProcess.single({ kind: 'quorate', flags: ['--metrics-names', '--bcrypt-cost=4'] });
  const perm = { permType: 'READ', key: base64('jobs/'), range_end: base64('jobs0') };
  for (const [path, request] of [
    ['user/add', { name: 'root', password: 'r' }],
    ['user/grant', { user: 'root', role: 'root' }],
    ['user/add', { name: lister, password: 'l' }],
    ['role/add', { name: 'reader' }],
    ['role/grant', { name: 'reader', perm }],
    ['user/grant', { user: lister, role: 'reader' }],
    ['enable', {}],
  ] as const) {
    await gateway(member.endpoint, `auth/${path}`, request);
  }
  const token = String((await gateway(member.endpoint, 'auth/authenticate', { name: 'root', password: 'r' })).token);
  await watchWithoutReading(token);
  // The watcher falls behind once its stream has queued the 2 MiB of `limits.busyStream`.
  for (let i = 0; i < 80; i++) {
    const body = JSON.stringify({ key: base64(`jobs/${i}`), value: base64('x'.repeat(50_000)) });
    await (
      await fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', headers: { authorization: token }, body })
    ).text();
  }
  await listGreedily();
});

afterAll(async () => {
  await culprits.disposeAsync();
  await member[Symbol.asyncDispose]();
});

it('names the greedy lister and the lagging watcher, but only to root', async () => {
  const text = await top('root:r');
  expect(text.split('\n').find((line) => line.startsWith(shownLister))).toMatch(/127\.0\.0\.1.* list jobs\/$/);
  expect(text).toMatch(/Lagging watches\n.*\nroot +127\.0\.0\.1:\d+ +[1-9]\d .* jobs\/\n/);
  expect(text).not.toContain('\x1b');
  const [{ clients }] = JSON.parse(await top('root:r', '-w', 'json'));
  expect(clients).toContainEqual(
    expect.objectContaining({
      caller: { user: lister, commonName: '', address: '127.0.0.1' },
      load: expect.objectContaining({ operation: 'list', key: 'jobs/' }),
    }),
  );
  await expect(top(`${lister}:l`)).rejects.toThrow('permission denied');
  await expect(gateway(member.endpoint, 'activity/status')).rejects.toThrow('user name is empty');
});

it('refreshes on a terminal until q, and restores the screen', async () => {
  const command = [inRepository('bin/quoratectl'), ...words('root:r', '--interval=100ms')].map((word) => `'${word}'`);
  const terminal = spawn('script', ['--quiet', '--return', '--command', `exec ${command.join(' ')}`, '/dev/null'], {
    env: { PATH: process.env.PATH ?? '', TERM: 'xterm' },
  });
  culprits.defer(() => void terminal.kill());
  let text = '';
  terminal.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk;
  });
  await expect.poll(() => text.split('Lagging watches').length, patience).toBeGreaterThan(3);
  terminal.stdin.write('q');
  expect((await once(terminal, 'close'))[0]).toBe(0);
  expect(text).toContain('<b>\\x1b[31m');
  expect(text).not.toContain(lister);
  expect(text.endsWith('\x1b[?25h\x1b[?1049l')).toBe(true);
});

it('has the metrics of the dashboard', async () => {
  const shown = readFileSync(inRepository('deploy/grafana/quorate.json'), 'utf8').match(/quorate_(user|prefix)_\w+/g);
  const missing = async () => {
    const metrics = await (await fetch(`${member.endpoint}/metrics`)).text();
    return shown?.filter((name) => !metrics.includes(`\n${name}{`));
  };
  await expect.poll(missing, patience).toEqual([]);
});

it.runIf(hasBrowser)('shows both in the console', async () => {
  for (const [user, password] of [
    [lister, 'l'],
    ['root', 'r'],
  ] as const) {
    await using window = await openConsole(member.endpoint, 'clients');
    const { page, complaints } = window;
    await page.getByLabel('User').fill(user);
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Log in' }).click();
    if (user === lister) {
      await page.getByText('Only users with the role root').waitFor();
      continue;
    }
    await page.getByRole('row').filter({ hasText: shownLister }).getByText('list jobs/').first().waitFor();
    await page.getByRole('region', { name: 'Lagging watches' }).getByText('jobs/').waitFor();
    expect([...complaints, ...(await accessibilityProblems(page))]).toEqual([]);
  }
});
