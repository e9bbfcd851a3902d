import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, choose, hasBrowser, openConsole } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { base64, gateway, type Json, put, readValue } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const inDialog = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });
const closed = (page: Page) => page.getByRole('dialog').waitFor({ state: 'detached' });
const showNewest = 'Show what is there now';
const rootAccount = [
  ['user/add', { name: 'root', password: 'r' }],
  ['user/grant', { user: 'root', role: 'root' }],
  ['enable', {}],
] as const;

/** Presses a button whose dialog is out of date. However it is pressed again, it does nothing. */
async function pressInVain(page: Page, action: Locator): Promise<void> {
  await action.click();
  await button(page, showNewest).waitFor();
  await page.keyboard.press('Enter');
  expect(await action.isDisabled()).toBe(true);
}

describe.runIf(hasBrowser)('the console writes and says only what is so', () => {
  let member: MemberProcess;
  let endpoint: string;

  beforeAll(async () => {
    member = await MemberProcess.single();
    ({ endpoint } = member);
  });
  afterAll(() => member?.[Symbol.asyncDispose]());

  it.each([
    ['/written', 'keys?key=/written&edit=key', 'Write'],
    ['/created', 'keys?find=/created&edit=new', 'Create'],
  ])('a double click overwrites no change to %s', async (key, place, action) => {
    if (action === 'Write') await put(endpoint, key, 'first');
    await using window = await openConsole(endpoint, place);
    const { page, complaints } = window;
    await page.getByRole('textbox', { name: 'Value' }).fill('mine');
    await button(page, 'Review').click();
    await button(page, action).click({ trial: true });
    // Only the transaction may notice the change.
    await page.route('**/v3/kv/txn', (route) => put(endpoint, key, 'theirs').then(() => route.continue()), {
      times: 1,
    });
    await pressInVain(page, button(page, action));
    expect(await readValue(endpoint, key)).toBe('theirs');
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, showNewest).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− theirs').waitFor();

    // The second click of a double click may land on any button.
    await button(page, 'Overwrite').hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await button(page, 'Overwrite').click({ trial: true, timeout: 2000 });
    expect(await readValue(endpoint, key)).toBe('theirs');
    await button(page, 'Overwrite').click();
    await closed(page);
    expect(await readValue(endpoint, key)).toBe('mine');
    expect(complaints).toEqual([]);
  });

  it('a key that is deleted under the editor can be created again', async () => {
    const { ID: lease } = await gateway(endpoint, 'lease/grant', { TTL: 600 });
    await gateway(endpoint, 'kv/put', { key: base64('/gone'), value: base64('first'), lease });
    await using window = await openConsole(endpoint, 'keys?key=/gone&edit=key');
    const { page } = window;
    await page.getByRole('textbox', { name: 'Value' }).fill('mine');
    await gateway(endpoint, 'lease/revoke', { ID: lease });
    await button(page, showNewest).click();
    await page.getByText('This creates /gone as a permanent key').waitFor();
    await button(page, 'Create').click();
    await closed(page);
    expect(await readValue(endpoint, '/gone')).toBe('mine');
  });

  it('Delete shows a change before it deletes it', async () => {
    await put(endpoint, '/doomed', 'first');
    await using window = await openConsole(endpoint, 'keys?key=/doomed');
    const { page } = window;
    await button(page, 'Delete').click();
    await put(endpoint, '/doomed', 'second');
    await pressInVain(page, inDialog(page, 'Delete'));
    await button(page, showNewest).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('+ second').waitFor();
    await inDialog(page, 'Delete').click();
    await closed(page);
    expect(await readValue(endpoint, '/doomed')).toBeUndefined();
  });

  it('Revoke deletes only the keys that it has named', async () => {
    const { ID: lease } = await gateway(endpoint, 'lease/grant', { TTL: 600 });
    await using window = await openConsole(endpoint, 'leases');
    const { page, complaints } = window;
    await button(page, 'Revoke').click();
    await page.getByText('This deletes no keys.').waitFor();
    await gateway(endpoint, 'kv/put', { key: base64('/late'), value: base64('x'), lease });
    await pressInVain(page, inDialog(page, 'Revoke'));
    expect(await readValue(endpoint, '/late')).toBe('x');
    await button(page, showNewest).click();
    await page.getByRole('region', { name: 'Affected keys' }).getByText('/late').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await inDialog(page, 'Revoke').click();
    await closed(page);
    expect(await readValue(endpoint, '/late')).toBeUndefined();
    expect(complaints).toEqual([]);
  });

  it('a grant takes nothing away, also if the other permission is new', async () => {
    await gateway(endpoint, 'auth/role/add', { name: 'app' });
    await using window = await openConsole(endpoint, 'users');
    const { page, complaints } = window;
    await button(page, 'Grant permission').click();
    await page.getByRole('combobox', { name: 'To' }).selectOption('WRITE');
    await page.getByLabel('Key; empty').fill('/app/');
    const range = { key: base64('/app/'), range_end: base64('/app0') };
    await gateway(endpoint, 'auth/role/grant', { name: 'app', perm: { permType: 'READ', ...range } });
    await pressInVain(page, inDialog(page, 'Grant'));
    await button(page, showNewest).click();
    await inDialog(page, 'Grant').click();
    await closed(page);
    const { perm } = await gateway(endpoint, 'auth/role/get', { role: 'app' });
    expect(perm).toEqual([{ permType: 'READWRITE', ...range }]);
    await page.getByText('Read and write').waitFor();
    await gateway(endpoint, 'auth/role/delete', { role: 'app' });
    await page.getByText('There are no roles.').waitFor();
    expect(complaints).toEqual([]);
  });

  it('a running compaction offers no Cancel, and its failure is told after its dialog was closed', async () => {
    await put(endpoint, '/history', 'x');
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    const held = Promise.withResolvers<void>();
    await page.route('**/v3/kv/compaction', (route) => held.promise.then(() => route.continue()));
    await choose(page, 'the cluster', 'Compact history');
    const revision = await page.getByLabel('before revision').inputValue();
    await button(page, 'Compact').click();
    await page.getByText('goes on if you close it').waitFor();
    expect(await button(page, 'Cancel').count()).toBe(0);
    await button(page, 'Close').click();
    await gateway(endpoint, 'kv/compaction', { revision });
    held.resolve();
    await page.getByText(/“Compact” failed at .*has been compacted/).waitFor();
  });

  it('the notice of a cleared alarm ends when it is raised again, for good', async () => {
    const { member_id } = (await gateway(endpoint, 'maintenance/status')).header as Json;
    const alarm = (action: string) =>
      gateway(endpoint, 'maintenance/alarm', { action, memberID: member_id, alarm: 'NOSPACE' });
    await alarm('ACTIVATE');
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    const [finding, notice] = [page.getByText('All writes are rejected'), page.getByText('NOSPACE was cleared.')];
    await finding.click();
    await button(page, 'Clear the alarm').click();
    await inDialog(page, 'Clear the alarm').click();
    await notice.waitFor();
    await alarm('ACTIVATE');
    await finding.waitFor();
    expect(await notice.count()).toBe(0);
    await alarm('DEACTIVATE');
    await finding.waitFor({ state: 'detached' });
    expect(await notice.count()).toBe(0);
  });

  it('a failed snapshot is told as a past event, until the next one', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    await page.route('**/v3/maintenance/snapshot', (route) => route.abort(), { times: 1 });
    await choose(page, 'm1', 'Save a snapshot');
    const failure = page.getByText(/^The snapshot of m1 failed at [\d:]+: the server did not respond\.$/);
    await failure.waitFor();
    await page.getByText('is not responding').waitFor({ state: 'detached' });
    await Promise.all([page.waitForEvent('download'), choose(page, 'm1', 'Save a snapshot')]);
    expect(await failure.count()).toBe(0);
  });

  it('a single member gets a learner, whose own page works', async () => {
    await using first = await MemberProcess.single();
    await using added = await MemberProcess.prepare({ name: 'm2' });
    await using window = await openConsole(first.endpoint, 'cluster');
    const { page } = window;
    await button(page, 'Add member').click();
    await page.getByLabel('Peer URL').fill(added.peerUrl);
    expect(await page.getByLabel('Add it as a learner').isDisabled()).toBe(true);
    await button(page, 'Add').click();
    const notice = page.getByText('The member was added.');
    await notice.waitFor();
    await put(first.endpoint, '/still', 'writable');
    added.start([first, added], 'existing');
    await added.ready();
    await notice.waitFor({ state: 'detached' });

    await page.goto(`${added.endpoint}/console/#/keys?key=/still`);
    await page.getByRole('region', { name: 'Value' }).getByText('writable').waitFor();
    await page.getByRole('link', { name: 'Cluster' }).click();
    await page.getByText('2 of 2 members responding').waitFor();
    await choose(page, 'm2', 'Remove');
    await page.getByText('This page comes from m2').waitFor();

    await using served = await ConsoleProcess.start([added.endpoint]);
    await page.goto(`${served.endpoint}/console/#/keys?key=/still`);
    await page.getByRole('region', { name: 'Value' }).getByText('writable').waitFor();

    for (const [path, request] of rootAccount) await gateway(first.endpoint, `auth/${path}`, request);
    await page.getByLabel('User').fill('root');
    await page.getByLabel('Password').fill('r');
    await button(page, 'Log in').click();
    await page.getByText('Start quoratectl console with the --endpoints of voting members.').waitFor();
  });

  it('quoratectl console tells a dead member from its own end', async () => {
    await using only = await MemberProcess.single();
    await using running = new AsyncDisposableStack();
    const served = running.use(await ConsoleProcess.start([only.endpoint]));
    await using window = await openConsole(served.endpoint, 'cluster');
    const { page } = window;
    await page.getByText('1 of 1 member responding').waitFor();
    await only.stop('SIGKILL');
    const [ofMember, ofCommand] = [page.getByText('No member responds'), page.getByText('console is not responding')];
    await ofMember.or(ofCommand).waitFor();
    expect(await ofCommand.count()).toBe(0);
    only.restart();
    await only.ready();
    await ofMember.waitFor({ state: 'detached' });
    await running.disposeAsync();
    await ofCommand.waitFor();
  });
});
