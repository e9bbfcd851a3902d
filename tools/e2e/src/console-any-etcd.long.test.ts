import { realEtcdProgram } from '@quorate/real-etcd';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole, picture } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { base64, gateway, put, readValue } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

/** Enables authentication, with the password `r` for root. */
async function requireRoot(endpoint: string): Promise<void> {
  await gateway(endpoint, 'auth/user/add', { name: 'root', password: 'r' });
  await gateway(endpoint, 'auth/user/grant', { user: 'root', role: 'root' });
  await gateway(endpoint, 'auth/enable');
}

/** Fills in the fields of the open dialog by their labels, and confirms it. */
async function confirm(page: Page, action: string, fields: Readonly<Record<string, string>> = {}): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.waitFor();
  for (const [label, value] of Object.entries(fields)) {
    const choice = dialog.getByRole('combobox', { name: label });
    if ((await choice.count()) > 0) await choice.selectOption(value);
    else await dialog.getByLabel(label).fill(value);
  }
  await dialog.getByRole('button', { name: action, exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
}

async function logIn(page: Page, name: string, password: string): Promise<void> {
  await page.getByRole('heading', { name: 'Log in' }).waitFor();
  await page.getByLabel('User').fill(name);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Log in' }).click();
}

describe.runIf(hasBrowser)('quoratectl console', () => {
  it('works with etcd 3.4, also where its own JSON gateway is off', async () => {
    await using member = await MemberProcess.single({
      kind: 'etcd',
      program: [realEtcdProgram('etcd', '3.4')],
      flags: ['--enable-grpc-gateway=false', '--logger=zap'],
    });
    await using served = await ConsoleProcess.start([member.endpoint]);
    await put(served.endpoint, '/a/b', 'one');
    await put(served.endpoint, '/a/b', 'two');
    await using window = await openConsole(served.endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByRole('row').filter({ hasText: '3.4.' }).getByText('Leader', { exact: true }).waitFor();
    await page.goto(`${served.endpoint}/console/#/keys?key=/a/b`);
    await page.getByRole('button', { name: 'History' }).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− one').waitFor();
    await page.goto(`${served.endpoint}/console/#/keys?text=TWO`);
    await page.getByRole('button', { name: '/a/b two' }).waitFor();
    await page.goto(`${served.endpoint}/console/#/live`);
    await page.getByText('Waiting for changes').waitFor();
    await put(served.endpoint, '/a/b', 'three');
    await page.getByRole('button', { name: 'changed /a/b three' }).waitFor();
    await page.goto(`${served.endpoint}/console/#/users`);
    await page.getByText('There are no users.').waitFor();
    expect(complaints).toEqual([]);
  });

  it('suggests commands that unset the variables with which it has connected', async () => {
    await using member = await MemberProcess.single();
    await requireRoot(member.endpoint);
    await using served = await ConsoleProcess.start([member.endpoint], ['--read-only'], { ETCDCTL_USER: 'root:r' });
    await using window = await openConsole(served.endpoint, 'backups');
    const command = `env -u ETCDCTL_USER quoratectl --endpoints ${member.endpoint} --user root backup run`;
    const { page } = window;
    await page.getByLabel('Code').fill(served.code);
    await page.getByRole('button', { name: 'Open the console' }).click();
    await page.getByText(command).waitFor();
  });

  it('draws the latency of requests if etcd measures it, and a hidden tab unlike an outage', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd' });
    await using served = await ConsoleProcess.start([member.endpoint]);
    await using window = await openConsole(served.endpoint, 'cluster');
    const { page } = window;
    const chart = (title: string) => page.getByRole('figure').filter({ hasText: title });
    const hint = page.getByText('The latency of requests is not measured at m1.');
    await hint.waitFor();
    // A page that is shown again measures at once.
    await page.evaluate("setInterval(() => document.dispatchEvent(new Event('visibilitychange')), 500)");
    await page.getByText('The cluster version is 3.5.').waitFor();
    await chart('Memory').getByText(/m1 \d/).waitFor();
    await member.bounce('SIGTERM', 'etcd', ['--metrics=extensive']);
    const latency = () => put(member.endpoint, 'k', 'v').then(() => chart('Write latency').textContent());
    await expect.poll(latency, { timeout: 60_000, interval: 500 }).toMatch(/m1 [\d.]+ m?s/);
    expect(await hint.count()).toBe(0);
    expect(await chart('Memory').locator('.line').getAttribute('d')).toMatch(/^M[^M]+M[^M]+$/);
    expect(await page.locator('.paused').count()).toBe(0);

    // For the page, five minutes pass without a measurement.
    await page.evaluate('{ const { now } = Date; Date.now = () => now() + 300_000; }');
    await page.getByText('when this page was not in view').waitFor();
    expect(await chart('Memory').locator('.paused').count()).toBe(1);
  });

  it.each(['quorate', 'etcd'] as const)('sets up users and roles of %s, and lets them log in', async (kind) => {
    await using member = await MemberProcess.single({ kind });
    // Our server serves the page itself.
    await using command = kind === 'etcd' ? await ConsoleProcess.start([member.endpoint]) : undefined;
    const served = command ?? member;
    await put(served.endpoint, '/app/colour', 'green');
    await put(served.endpoint, '/secret', 'hidden');
    await using window = await openConsole(served.endpoint, 'users');
    const { page, complaints } = window;
    const row = (name: string) =>
      page.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });
    for (const name of ['root', 'ada']) {
      await page.getByRole('button', { name: 'Add user' }).click();
      await confirm(page, 'Add', { Name: name, Password: `${name}'s` });
    }
    await row('root').getByRole('button', { name: 'Grant role' }).click();
    await confirm(page, 'Grant', { Role: 'root' });
    await page.getByRole('button', { name: 'Add role' }).click();
    await confirm(page, 'Add', { Name: 'painter' });
    await row('painter').getByRole('button', { name: 'Grant permission' }).click();
    await confirm(page, 'Grant', { To: 'READ', 'Key; empty for all keys': '/app/' });
    await row('ada').getByRole('button', { name: 'Grant role' }).click();
    await confirm(page, 'Grant', { Role: 'painter' });

    await page.getByLabel('User', { exact: true }).selectOption('ada');
    await page.getByLabel('Key', { exact: true }).fill('/app/colour');
    await page.getByText('Yes. The role painter allows reading everything below /app/.').waitFor();
    await page.getByLabel('Read or write').selectOption('WRITE');
    await page.getByText('No. ada has no role that allows writing this key.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);

    await page.getByRole('button', { name: 'Enable' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Enable' }).click();
    await logIn(page, 'ada', 'wrong');
    await page.getByText('Authentication failed, invalid user ID or password.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await logIn(page, 'ada', "ada's");
    await page.getByText('Only root sees all users and roles.').waitFor();
    await page.goto(`${served.endpoint}/console/#/keys?key=/secret`);
    await page.getByText('Permission denied.').first().waitFor();
    await page.goto(`${served.endpoint}/console/#/keys`);
    await page.getByText('1 key at revision').waitFor();
    await page.getByRole('button', { name: /^colour/ }).waitFor();
    await page.getByLabel('Part of a name').fill('olo');
    await page.getByText('1 key with “olo” in the name').waitFor();
    expect(await page.getByText('Permission denied').count()).toBe(0);
    await page.goto(`${served.endpoint}/console/#/keys?find=/app/&key=/app/colour`);
    await page.getByRole('region', { name: 'Value' }).getByText('green').waitFor();
    expect(page.url()).not.toContain('token');
    expect(await page.evaluate('localStorage.length + document.cookie.length')).toBe(0);

    await page.getByRole('button', { name: 'Log out' }).click();
    await logIn(page, 'root', "root's");
    await page.goto(`${served.endpoint}/console/#/keys?key=/secret`);
    await page.getByRole('region', { name: 'Value' }).getByText('hidden').waitFor();
    await page.goto(`${served.endpoint}/console/#/users`);
    await page.getByLabel('User', { exact: true }).selectOption('ada');
    await page.getByLabel('Key', { exact: true }).fill('/app/colour');
    await page.getByText('Yes. The role painter allows').waitFor();
    await picture(page, 'console-users');
    expect(complaints).toEqual([]);
  });

  it('finds a member for a user of the page, although etcd lists members only after a login', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd' });
    await requireRoot(member.endpoint);
    await using served = await ConsoleProcess.start([member.endpoint]);
    const { token, header } = await gateway(served.endpoint, 'auth/authenticate', { name: 'root', password: 'r' });
    const memberId = BigInt((header as { member_id: string }).member_id).toString(16);
    const response = await fetch(`${served.endpoint}/v3/kv/range`, {
      method: 'POST',
      headers: { authorization: String(token), 'quorate-member': memberId },
      body: JSON.stringify({ key: base64('/a') }),
    });
    expect(response.status).toBe(200);
  });

  it('asks for a code if it has credentials, and changes nothing if it is read-only', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd' });
    await put(member.endpoint, '/a', 'one');
    await requireRoot(member.endpoint);
    await using served = await ConsoleProcess.start([member.endpoint], ['--user', 'root:r', '--read-only']);
    await expect(readValue(served.endpoint, '/a')).rejects.toThrow('401');
    await using window = await openConsole(served.endpoint, 'keys?key=/a');
    const { page } = window;
    await page.getByLabel('Code').fill(served.code);
    await page.getByRole('button', { name: 'Open the console' }).click();
    await page.getByRole('region', { name: 'Value' }).getByText('one').waitFor();
    expect(await page.getByRole('button', { name: /Edit|Delete|New key/ }).count()).toBe(0);
    const write = await fetch(`${served.endpoint}/v3/kv/put`, {
      method: 'POST',
      headers: { 'quorate-code': served.code },
      body: JSON.stringify({ key: base64('/a'), value: base64('two') }),
    });
    expect(await write.text()).toContain('this console is read-only');
  });
});
