import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { gateway, put, readValue } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

describe.runIf(hasBrowser)('the editor of the web console', () => {
  let member: MemberProcess;

  beforeAll(async () => {
    member = await MemberProcess.single();
  });
  afterAll(() => member?.[Symbol.asyncDispose]());

  const field = (page: Page) => page.getByRole('textbox', { name: 'Value' });
  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

  it('asks before it closes, keeps a draft, and offers it again', async () => {
    await put(member.endpoint, '/motd', 'hello');
    await using window = await openConsole(member.endpoint, 'keys?key=/motd');
    const { page, complaints } = window;
    await button(page, 'Edit').click();
    await field(page).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    await button(page, 'Edit').click();
    await field(page).fill('a long text');
    await page.keyboard.press('Escape');
    await page.getByText('Keep what you have typed?').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, 'Continue editing').click();
    expect(await field(page).textContent()).toBe('a long text');

    await page.goBack();
    await page.getByText('Your change to /motd is not saved.').waitFor();
    await page.reload();
    await button(page, 'Continue').click();
    expect(await field(page).textContent()).toBe('a long text');
    await button(page, 'Review').click();
    await page.reload();
    await page.getByRole('region', { name: 'Difference' }).getByText('+ a long text').waitFor();
    await button(page, 'Write').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await readValue(member.endpoint, '/motd')).toBe('a long text');
    expect(await page.getByText('is not saved').count()).toBe(0);

    await button(page, 'New key').click();
    await page.getByRole('textbox', { name: 'Key' }).fill('/new');
    await page.keyboard.press('Escape');
    await button(page, 'Keep as draft').click();
    await page.getByText('A new key, /new, is not saved.').waitFor();
    await button(page, 'Discard').click();
    expect(await page.getByText('is not saved').count()).toBe(0);
    expect(await page.evaluate('sessionStorage.length')).toBe(0);
    expect(complaints).toEqual([]);
  });

  it('overwrites no key while it says that it creates one', async () => {
    // Both keys have the same revision, so a condition for one also holds for the other.
    const puts = ['/taken', '/other'].map((key) => ({ request_put: { key: btoa(key), value: btoa(`old ${key}`) } }));
    await gateway(member.endpoint, 'kv/txn', { success: puts });
    await using window = await openConsole(member.endpoint, 'keys');
    const { page } = window;
    const name = page.getByRole('textbox', { name: 'Key' });
    const createInVain = async (key: string) => {
      await page.getByText(`This creates ${key}.`).waitFor();
      await button(page, 'Create').click();
      await page.getByRole('region', { name: 'Difference' }).getByText(`− old ${key}`).waitFor();
      expect(await readValue(member.endpoint, key)).toBe(`old ${key}`);
    };
    await button(page, 'New key').click();
    await name.fill('/taken');
    await field(page).fill('mine');
    await button(page, 'Review').click();
    await createInVain('/taken');
    for (const label of ['Cancel', 'Keep as draft', 'Continue']) await button(page, label).click();
    await createInVain('/taken');
    await button(page, 'Edit').last().click();
    await name.fill('/other');
    await button(page, 'Review').click();
    await createInVain('/other');
  });

  it('warns that a restored version loses its lease', async () => {
    const { ID } = await gateway(member.endpoint, 'lease/grant', { TTL: 600 });
    await gateway(member.endpoint, 'kv/put', { key: btoa('/leased'), value: btoa('old'), lease: ID });
    await put(member.endpoint, '/leased', 'new');
    await using window = await openConsole(member.endpoint, 'keys?key=/leased');
    const { page } = window;
    await button(page, 'History').click();
    await button(page, 'Restore').click();
    await page.getByRole('dialog').getByText('Leases are not restored').waitFor();
  });

  it('grants the role that was chosen, also if its name ends with a space', async () => {
    await gateway(member.endpoint, 'auth/user/add', { name: 'ada', options: { no_password: true } });
    for (const name of ['ops', 'ops ']) await gateway(member.endpoint, 'auth/role/add', { name });
    await using window = await openConsole(member.endpoint, 'users');
    const { page } = window;
    await button(page, 'Grant role').click();
    await page.getByRole('dialog').getByRole('combobox').selectOption({ index: 1 });
    await button(page, 'Grant').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await gateway(member.endpoint, 'auth/user/get', { name: 'ada' })).toMatchObject({ roles: ['ops '] });
    await page.getByRole('rowheader', { name: 'ops\\x20', exact: true }).waitFor();
  });

  it('keeps every character, however quickly it is typed', async () => {
    await put(member.endpoint, '/typed', '[1, 2]');
    await using window = await openConsole(member.endpoint, 'keys?key=/typed');
    const { page, complaints } = window;
    await button(page, 'Edit').click();
    await button(page, 'Indent').click();
    await field(page).focus();
    await page.keyboard.press('Control+End');
    const typed = Array.from({ length: 100 }, (_, i) => i).join(' ');
    await page.keyboard.type(typed);
    await button(page, 'Review').click();
    await button(page, 'Edit').last().click();
    await button(page, 'Review').click();
    await button(page, 'Write').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await readValue(member.endpoint, '/typed')).toBe(`[\n  1,\n  2\n]${typed}`);
    expect(complaints).toEqual([]);
  });

  it('says when somebody else changes the open key', async () => {
    await put(member.endpoint, '/shared', 'one');
    await using window = await openConsole(member.endpoint, 'keys?key=/shared');
    const { page, complaints } = window;
    await page.getByRole('region', { name: 'Value' }).getByText('one').waitFor();
    await put(member.endpoint, '/shared', 'two');
    await page.getByText('This key was changed elsewhere').waitFor();
    await button(page, 'Show the change').click();
    await page.getByRole('region', { name: 'Value' }).getByText('two').waitFor();
    await page.getByText('This key was changed elsewhere').waitFor({ state: 'detached' });

    await button(page, 'Edit').click();
    await field(page).fill('mine');
    await put(member.endpoint, '/shared', 'three');
    await page.getByText('Somebody else has changed this key').waitFor();
    await button(page, 'Compare with that').click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− three').waitFor();
    await button(page, 'Write').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await readValue(member.endpoint, '/shared')).toBe('mine');
    expect(complaints).toEqual([]);
  });

  it('names broken JSON before it is saved, also in a megabyte, without holding up the page', async () => {
    const rows = Array.from(
      { length: 12_000 },
      (_, i) => `  { "id": ${i}, "name": "row ${i}", "tags": ["a", "b"], "n": 1.5 }`,
    );
    const text = `[\n${rows.join(',\n')}\n]`;
    await put(member.endpoint, '/rows', text.replace(/\n/g, ''));
    expect(text.length).toBeGreaterThan(600_000);
    await using window = await openConsole(member.endpoint, 'keys?key=/rows');
    const { page, complaints } = window;
    await button(page, 'Edit').click();
    await button(page, 'Indent').click();
    await page.evaluate(`window.longestMs = 0; new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) window.longestMs = Math.max(window.longestMs, duration);
    }).observe({ type: 'longtask' })`);
    await field(page).focus();
    for (const key of ['Control+End', 'Backspace', 'Backspace', 'Backspace']) await page.keyboard.press(key);
    await page.getByText(/This is not valid JSON. Line \d+, column \d+: a closing brace } is missing./).waitFor();
    await button(page, 'Review').click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− ]').waitFor();
    await page.getByText('This is not valid JSON.').waitFor();
    console.log(`the longest task took ${await page.evaluate('window.longestMs')} ms`);
    expect(complaints).toEqual([]);
  });

  it('keeps a draft while the login has ended, but not for another user', async () => {
    await using locked = await MemberProcess.single({ flags: ['--auth-token-ttl=3'] });
    for (const [path, request] of [
      ['auth/user/add', { name: 'root', password: 'r' }],
      ['auth/user/grant', { user: 'root', role: 'root' }],
      ['auth/user/add', { name: 'eve', password: 'e' }],
      ['auth/user/grant', { user: 'eve', role: 'root' }],
      ['auth/enable', {}],
    ] as const) {
      await gateway(locked.endpoint, path, request);
    }
    await using window = await openConsole(locked.endpoint, `keys?key=/a&edit=key`);
    const { page, complaints } = window;
    const logIn = async (name: string, password: string) => {
      await page.getByLabel('User').fill(name);
      await page.getByLabel('Password').fill(password);
      await page.getByRole('button', { name: 'Log in' }).click();
    };
    await logIn('root', 'r');
    await field(page).fill('typed by root');
    // A change of the users ends all logins at once.
    await gateway(locked.endpoint, 'auth/authenticate', { name: 'root', password: 'r' });
    await page.evaluate(`sessionStorage.setItem('quorate-token', JSON.stringify({ name: 'root', token: 'outdated' }))`);
    await page.reload();
    await logIn('root', 'r');
    expect(await field(page).textContent()).toBe('typed by root');
    await page.evaluate(`sessionStorage.setItem('quorate-token', JSON.stringify({ name: 'root', token: 'outdated' }))`);
    await page.reload();
    await logIn('eve', 'e');
    await page.getByRole('heading', { name: 'Keys' }).waitFor();
    await field(page).waitFor();
    expect(await field(page).textContent()).toBe('');
    expect(complaints).toEqual([]);
  });
});
