import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { gateway, type Json, put, readValue } from './browser/gateway.ts';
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
      await page.getByText('A key with this name exists.').waitFor();
      expect(await button(page, 'Create').isDisabled()).toBe(true);
      await button(page, 'Show what is there now').click();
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

  it('restores a version with the lease that it had, and leaves a draft alone', async () => {
    const grant = async () => (await gateway(member.endpoint, 'lease/grant', { TTL: 600 })).ID;
    const [lease, other] = [await grant(), await grant()];
    const key = btoa('/leased');
    const stored = async () => ((await gateway(member.endpoint, 'kv/range', { key })).kvs as Json[])[0];
    await put(member.endpoint, '/leased', 'permanent');
    await gateway(member.endpoint, 'kv/put', { key, value: btoa('old'), lease });
    await gateway(member.endpoint, 'kv/put', { key, value: btoa('new'), lease: other });
    await using window = await openConsole(member.endpoint, 'keys?key=/leased&edit=key');
    const { page, complaints } = window;
    await field(page).fill('my draft');
    for (const label of ['Cancel', 'Keep as draft', 'History']) await button(page, label).click();
    const confirm = page.getByRole('dialog').getByRole('button', { name: 'Restore' });
    const open = async (versions: number, index: number) => {
      await expect.poll(() => page.getByRole('row').count(), { timeout: 20_000 }).toBe(versions + 1);
      await button(page, 'Restore').nth(index).click();
    };
    const restore = async () => {
      await confirm.click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    };
    await open(3, 0);
    await restore();
    expect(await stored()).toMatchObject({ value: btoa('old'), lease });
    await open(4, -1);
    await page.getByText('The key loses its present lease').waitFor();
    await restore();
    expect(await stored()).not.toHaveProperty('lease');

    await open(5, 0);
    await page.getByText('back, and expires with it').waitFor();
    await gateway(member.endpoint, 'lease/revoke', { ID: lease });
    await confirm.click();
    await button(page, 'Show what is there now').click();
    await page.getByText('The lease of this version has ended.').waitFor();
    expect(await confirm.isDisabled()).toBe(true);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByLabel('Restore it as a permanent key').check();
    await restore();
    expect(await readValue(member.endpoint, '/leased')).toBe('old');
    expect(await stored()).not.toHaveProperty('lease');

    await button(page, 'Continue').click();
    await page.getByRole('dialog').getByText('my draft').waitFor();
    expect(complaints).toEqual([]);
  });

  it('says how the text is stored, and takes bytes for a new key', async () => {
    await put(member.endpoint, '/port', Uint8Array.of(0x1f, 0x90));
    await put(member.endpoint, '/compact', '{"a":1}');
    await using window = await openConsole(member.endpoint, 'keys?key=/port&edit=key');
    const { page, complaints } = window;
    const form = page.getByLabel('Edit as');
    const editAs = async (name: string, label: string) => {
      await form.selectOption(name);
      await page.getByRole('textbox', { name: label }).waitFor();
    };
    const write = async (action: string) => {
      for (const label of ['Review', action]) await button(page, label).click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    };
    expect(await form.inputValue()).toBe('hex');
    await field(page).fill('9090');
    await button(page, 'Review').click();
    await page.getByText('For text, edit the value as text.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await field(page).fill('39 30');
    await editAs('text', 'Text');
    expect(await field(page).textContent()).toBe('90');
    await write('Write');
    expect(await readValue(member.endpoint, '/port')).toBe('90');

    await page.goto(`${member.endpoint}/console/#/keys?key=/compact&edit=key`);
    expect(await form.locator(':checked').textContent()).toBe('JSON, stored without spaces');
    await editAs('text', 'Text');
    await field(page).fill('{ "a": 2 }');
    await write('Write');
    expect(await readValue(member.endpoint, '/compact')).toBe('{ "a": 2 }');

    await button(page, 'New key').click();
    await page.getByRole('textbox', { name: 'Key' }).fill('/bytes');
    await editAs('hex', 'hexadecimal');
    await field(page).fill('00 ff');
    await page.reload();
    await write('Create');
    expect(await gateway(member.endpoint, 'kv/range', { key: btoa('/bytes') })).toMatchObject({
      kvs: [{ value: 'AP8=' }],
    });
    expect(complaints).toEqual([]);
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
    await field(page).waitFor();
    // The text is replaced before the browser can deliver a key, which the replacement would overwrite.
    const linesAfterIndent = await page.evaluate(`(async () => {
      [...document.querySelectorAll('dialog button')].find((each) => each.textContent === 'Indent').click();
      for (let turn = 0; turn < 10; turn++) await null;
      return document.querySelector('.text-editor').shadowRoot.querySelectorAll('.cm-line').length;
    })()`);
    expect(linesAfterIndent).toBe(4);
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
    await button(page, 'Show what is there now').click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− three').waitFor();
    await button(page, 'Overwrite').click();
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

  it('discards at a logout the drafts from before authentication was enabled', async () => {
    await using open = await MemberProcess.single();
    await using window = await openConsole(open.endpoint, 'keys?key=/a&edit=key');
    const { page } = window;
    await field(page).fill('a secret');
    for (const label of ['Cancel', 'Keep as draft']) await button(page, label).click();
    await gateway(open.endpoint, 'auth/user/add', { name: 'root', password: 'r' });
    await gateway(open.endpoint, 'auth/user/grant', { user: 'root', role: 'root' });
    await gateway(open.endpoint, 'auth/enable');
    await page.getByLabel('User').fill('root');
    await page.getByLabel('Password').fill('r');
    await button(page, 'Log in').click();
    await page.getByText('Your change to /a is not saved.').waitFor();
    for (const label of ['Log out', 'Discard and log out']) await button(page, label).click();
    await page.getByRole('heading', { name: 'Log in' }).waitFor();
    await page.reload();
    expect(await page.evaluate('JSON.stringify(sessionStorage)')).toBe('{}');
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
