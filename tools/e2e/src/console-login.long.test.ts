import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { base64, gateway } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';
import { call } from './scenarios/suite/gateway.ts';

const tokenSeconds = 4;

async function logIn(page: Page, password: string): Promise<void> {
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Log in' }).click();
}

describe.runIf(hasBrowser)('a user with few rights', () => {
  let member: MemberProcess;

  beforeAll(async () => {
    member = await MemberProcess.single({ flags: [`--auth-token-ttl=${tokenSeconds}`] });
    const { endpoint } = member;
    for (const key of ['/app/colour', '/secret']) {
      const { ID } = await gateway(endpoint, 'lease/grant', { TTL: 600 });
      await gateway(endpoint, 'kv/put', { key: base64(key), value: base64('green'), lease: ID });
    }
    const perm = { permType: 'READ', key: base64('/app/'), range_end: base64('/app0') };
    for (const [path, request] of [
      ['user/add', { name: 'root', password: 'r' }],
      ['user/grant', { user: 'root', role: 'root' }],
      ['user/add', { name: 'ada', password: 'first' }],
      ['role/add', { name: 'painter' }],
      ['role/grant', { name: 'painter', perm }],
      ['role/grant', { name: 'painter', perm: { permType: 'READ', key: base64('/motd') } }],
      ['user/grant', { user: 'ada', role: 'painter' }],
      ['user/add', { name: 'joan', password: 'j' }],
      ['role/add', { name: 'editor' }],
      ['role/grant', { name: 'editor', perm: { ...perm, permType: 'READWRITE' } }],
      ['user/grant', { user: 'joan', role: 'painter' }],
      ['user/grant', { user: 'joan', role: 'editor' }],
      ['enable', {}],
    ] as const) {
      await gateway(endpoint, `auth/${path}`, request);
    }
  });

  afterAll(() => member?.[Symbol.asyncDispose]());

  it('starts where they may read, stays logged in, and loses nothing if a login ends', async () => {
    await using window = await openConsole(member.endpoint, 'live');
    const { page, complaints } = window;
    await page.getByLabel('User').fill('ada');
    await logIn(page, 'first');
    await page.getByText('Waiting for changes below /app/').waitFor();
    await page.getByRole('link', { name: '/motd' }).click();
    await page.getByText('Waiting for changes (/motd)').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);

    // The token expires, and the page gets another one.
    await page.waitForTimeout(tokenSeconds * 2000);
    await page.getByRole('link', { name: 'everything below /app/' }).click();
    await page.getByText('Waiting for changes below /app/').waitFor();

    const filter = page.getByLabel('Show only keys that contain');
    await filter.fill('typed by hand');
    const { token } = await gateway(member.endpoint, 'auth/authenticate', { name: 'root', password: 'r' });
    await call(member, 'auth/user/changepw', { name: 'ada', password: 'second' }, String(token));
    await page.getByText('Your login has ended.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await logIn(page, 'second');
    await page.getByText('Your login has ended.').waitFor({ state: 'detached' });
    expect(await filter.inputValue()).toBe('typed by hand');
    expect(page.url()).toContain('#/live?in=/app/');
    expect(complaints).toEqual([]);
  });

  it('is offered only what they may do', async () => {
    await using window = await openConsole(member.endpoint, 'keys?key=/app/colour');
    const { page, complaints } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.getByLabel('User').fill('ada');
    await logIn(page, 'second');
    await page.getByText('Read-only', { exact: true }).waitFor();
    await page.getByText('green').waitFor();
    for (const name of ['Edit', 'Delete', 'New key', 'Import']) expect(await button(name).count()).toBe(0);
    await button('History').click();
    await page.getByText('The key was created at this point.').waitFor();
    await page.goto(`${member.endpoint}/console/#/keys?find=/secret`);
    await page.getByText('You may not read the keys of /secret.').waitFor();
    await page.getByRole('link', { name: 'everything below /app/' }).waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.goto(`${member.endpoint}/console/#/cluster`);
    await page.getByText('Leader', { exact: true }).waitFor();
    expect(await page.getByRole('button', { name: /^Actions for|^Add member/ }).count()).toBe(0);

    await button('Log out').click();
    await page.getByLabel('User').fill('joan');
    await logIn(page, 'j');
    await page.goto(`${member.endpoint}/console/#/keys?key=/motd`);
    await button('New key').click();
    const name = page.getByLabel('Key', { exact: true });
    expect(await name.inputValue()).toBe('/app/');
    await name.fill('/motd');
    await page.getByText('You may not write /motd. You may write everything below /app/.').waitFor();
    await name.fill('/app/new');
    await page.getByText('You may not write').waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  });

  it('copies only the keys that were shown, also after another login', async () => {
    const asRoot = async (path: string, request: object) => {
      const { token } = await gateway(member.endpoint, 'auth/authenticate', { name: 'root', password: 'r' });
      return await call(member, path, request, String(token));
    };
    const put = (key: string) => asRoot('kv/put', { key: base64(key), value: base64('x') });
    await put('/app/from/shown');
    await using window = await openConsole(member.endpoint, 'keys?find=/app/');
    const { page } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.getByLabel('User').fill('joan');
    await logIn(page, 'j');
    await button('Choose several').click();
    await page.getByRole('checkbox', { name: 'Choose /app/from/', exact: true }).check();
    await button('Copy to…').click();
    await page.getByLabel('Copy /app/from/ to').fill('/app/to/');
    await button('Compare').click();
    await page.getByText('+ /app/to/shown').waitFor();

    await put('/app/from/later');
    await asRoot('auth/user/changepw', { name: 'joan', password: 'k' });
    await page.getByText('Your login has ended.').waitFor();
    await logIn(page, 'k');
    await page.getByText('Your login has ended.').waitFor({ state: 'detached' });
    // Time for the page to repeat its requests, which shows nowhere.
    await page.waitForTimeout(2000);
    await button('Write 1 key').click();
    await page.getByText('Wrote 1 of 1 keys.').waitFor();
    const copies = await asRoot('kv/range', { key: base64('/app/to/'), range_end: base64('/app/to0') });
    expect(copies).toMatchObject({ kvs: [{ key: base64('/app/to/shown') }] });
  });

  it('sees the leases of the keys that they may read', async () => {
    await using window = await openConsole(member.endpoint, 'leases');
    const { page, complaints } = window;
    await page.getByLabel('User').fill('ada');
    await logIn(page, 'second');
    await page.getByText('Only leases of keys that you may read are listed.').waitFor();
    await page.getByRole('link', { name: '/app/colour' }).waitFor();
    expect(await page.getByText('/secret').count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  it('starts where they may read if quoratectl console was given their name', async () => {
    await using served = await ConsoleProcess.start([member.endpoint], ['--user', 'ada:second']);
    await using window = await openConsole(served.endpoint, 'keys');
    const { page } = window;
    await page.getByLabel('Code').fill(served.code);
    await page.getByRole('button', { name: 'Open the console' }).click();
    await page.getByText('everything below /app/').waitFor();
    await page.getByText('colour', { exact: true }).waitFor();
    expect(await page.getByText('ermission denied').count()).toBe(0);
  });
});
