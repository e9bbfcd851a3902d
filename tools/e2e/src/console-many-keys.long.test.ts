import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { base64, gateway, type Json, put, readValue } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

/** More than fit into one transaction. */
const logsTotal = 250;

describe.runIf(hasBrowser).each(['quorate', 'etcd'] as const)('the web console changes many keys of %s', (kind) => {
  let member: MemberProcess;
  let command: ConsoleProcess | undefined;
  let endpoint: string;

  beforeAll(async () => {
    member = await MemberProcess.single({ kind });
    // Our server serves the page itself.
    command = kind === 'etcd' ? await ConsoleProcess.start([member.endpoint]) : undefined;
    endpoint = (command ?? member).endpoint;
    await put(endpoint, '/shop/a', '=1+1');
    await put(endpoint, '/shop/b', 'two');
    await put(endpoint, '/shop/c', 'three');
    for (let i = 0; i < logsTotal; i++) await put(endpoint, `/logs/${String(i).padStart(3, '0')}`, `line ${i}`);
  });
  afterAll(async () => {
    await command?.[Symbol.asyncDispose]();
    await member?.[Symbol.asyncDispose]();
  });

  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
  const count = async (prefix: string) => {
    const range = { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`), count_only: true };
    return Number((await gateway(endpoint, 'kv/range', range)).count ?? 0);
  };

  it('exports, deletes and imports the ticked ones', async () => {
    await using window = await openConsole(endpoint, 'keys?find=/shop/');
    const { page, complaints } = window;
    await button(page, 'Choose several').click();
    for (const key of ['/shop/a', '/shop/b']) await page.getByRole('checkbox', { name: `Choose ${key}` }).check();
    await button(page, 'Export').click();
    await page.getByRole('radio', { name: 'CSV' }).check();
    expect(await accessibilityProblems(page)).toEqual([]);
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export 2 keys').click()]);
    const file = await download.path();
    expect(await readFile(file, 'utf8')).toContain("/shop/a,'=1+1,");
    await button(page, 'Close').click();

    await button(page, 'Delete').click();
    await page.getByRole('region', { name: 'Affected keys' }).getByText('/shop/a').waitFor();
    await button(page, 'Delete 2 keys').click();
    await page.getByText('Deleted 2 of 2 keys.').waitFor();
    await button(page, 'Close').click();
    expect(await count('/shop/')).toBe(1);

    await put(endpoint, '/shop/b', 'changed');
    await button(page, 'Done').click();
    await button(page, 'Import').click();
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByText('1 key would be new (+). 1 key exists with another value or lease (~).').waitFor();
    await button(page, 'Write 1 key').click();
    await page.getByText('Wrote 1 of 1 keys.').waitFor();
    expect([await readValue(endpoint, '/shop/a'), await readValue(endpoint, '/shop/b')]).toEqual(['=1+1', 'changed']);
    expect(complaints).toEqual([]);
  });

  const leaseOf = async (key: string) =>
    ((await gateway(endpoint, 'kv/range', { key: base64(key) })).kvs as Json[] | undefined)?.map(({ lease }) => lease);
  const putLeased = async (key: string) => {
    const { ID: lease } = await gateway(endpoint, 'lease/grant', { TTL: 600 });
    await gateway(endpoint, 'kv/put', { key: base64(key), value: base64('held'), lease });
    return lease;
  };

  it('copies and imports a lock with its lease, and not once that has ended', async () => {
    const lease = await putLeased('/lock/a');
    await using window = await openConsole(endpoint, 'keys?find=/lock/');
    const { page, complaints } = window;
    await button(page, 'Choose several').click();
    await page.getByRole('checkbox', { name: 'Choose /lock/a' }).check();
    await button(page, 'Copy to…').click();
    await page.getByLabel('Copy /lock/a to').fill('/lock/b');
    for (const label of ['Compare', 'Write 1 key', 'Close', 'Export']) await button(page, label).click();
    expect(await leaseOf('/lock/b')).toEqual([lease]);
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export 1 key').click()]);
    await gateway(endpoint, 'lease/revoke', { ID: lease });
    for (const label of ['Close', 'Done', 'Import']) await button(page, label).click();
    await page.locator('input[type=file]').setInputFiles(await download.path());
    await page.getByText('1 key is left out, because the lease has ended').waitFor();
    expect(await button(page, 'Write 0 keys').isDisabled()).toBe(true);
    await page.getByLabel('as permanent keys').check();
    await button(page, 'Write 1 key').click();
    await page.getByText('Wrote 1 of 1 keys.').waitFor();
    expect(await leaseOf('/lock/a')).toEqual([undefined]);
    expect(complaints).toEqual([]);
  });

  it('renames a key in one revision, and loses no change that is made meanwhile', async () => {
    await put(endpoint, '/name/taken', 'other');
    await put(endpoint, '/name/old', 'first');
    await using window = await openConsole(endpoint, 'keys?key=/name/old');
    const { page, complaints } = window;
    const ask = async (name: string) => {
      await button(page, 'Rename').click();
      await page.getByLabel('Rename /name/old to').fill(name);
      await button(page, 'Compare').click();
    };
    const close = (label: string) => page.getByRole('dialog').getByRole('button', { name: label }).click();
    await ask('/name/taken');
    await page.getByText('/name/taken exists.').waitFor();
    await close('Cancel');
    let lease: unknown;
    const changes = [() => put(endpoint, '/name/new', 'theirs'), async () => (lease = await putLeased('/name/old'))];
    for (const change of changes) {
      await ask('/name/new');
      await page.getByText('This is one transaction.').waitFor();
      await change();
      await button(page, 'Rename 1 key').click();
      await page.getByText('Stopped. Renamed 0 of 1 keys.').waitFor();
      await close('Close');
      await gateway(endpoint, 'kv/deleterange', { key: base64('/name/new') });
    }
    const revision = async () =>
      Number(((await gateway(endpoint, 'kv/range', { key: 'AA==' })).header as Json).revision);
    const before = await revision();
    await ask('/name/new');
    await page.getByText('/name/old → /name/new').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, 'Rename 1 key').click();
    await page.getByRole('heading', { name: '/name/new' }).waitFor();
    expect([await leaseOf('/name/old'), await leaseOf('/name/new'), await revision()]).toEqual([
      undefined,
      [lease],
      before + 1,
    ]);
    expect(await readValue(endpoint, '/name/new')).toBe('held');
    expect(complaints).toEqual([]);
  });

  it('renames a large folder into itself, but not if it has got a key since', async () => {
    for (let i = 0; i < 120; i++) await put(endpoint, `/jobs/${i}`, 'job');
    await using window = await openConsole(endpoint, 'keys');
    const { page, complaints } = window;
    const ask = async () => {
      await page.getByRole('checkbox', { name: 'Choose /jobs/', exact: true }).check();
      await button(page, 'Rename').click();
      await page.getByLabel('Rename /jobs/ to').fill('/jobs/old/');
      await button(page, 'Compare').click();
      await page.getByText('This takes 3 transactions.').waitFor();
    };
    await button(page, 'Choose several').click();
    await ask();
    await put(endpoint, '/jobs/z', 'job');
    await button(page, 'Rename 120 keys').click();
    await page.getByText('Stopped. Renamed 0 of 120 keys.').waitFor();
    await button(page, 'Close').click();
    await ask();
    await button(page, 'Rename 121 keys').click();
    await page.getByText('Renamed 121 of 121 keys.').waitFor();
    expect([await count('/jobs/'), await count('/jobs/old/')]).toEqual([121, 121]);
    expect(complaints).toEqual([]);
  });

  it('searches again after a deletion, and finds deleted keys and escapes', async () => {
    for (const key of ['/find/needle 1', '/find/needle 2']) await put(endpoint, key, 'lost');
    for (const last of [0xfe, 0xff]) await put(endpoint, Buffer.from([...Buffer.from('/find/'), last]), '');
    await gateway(endpoint, 'kv/deleterange', { key: base64('/find/needle 2') });
    await put(endpoint, '/find/needle 2', 'back');
    await using window = await openConsole(endpoint, 'keys?find=needle');
    const { page, complaints } = window;
    await button(page, '/find/needle 1').click();
    await button(page, 'Delete').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByText('1 key with “needle” in the name').waitFor();
    await page.getByRole('button', { name: 'Close' }).click();
    await button(page, 'Search deleted keys').click();
    await page.getByText('1 key deleted since the last compaction').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('button', { name: '/find/needle 1' }).click();
    await page.getByText('This key does not exist.').waitFor();
    await page.getByLabel('Part of a name').fill('\\xff');
    await page.getByText('1 key with “\\xff” in the name').waitFor();
    expect(complaints).toEqual([]);
  });

  it('copies a folder, and says what was done if it ends half-way', async () => {
    await using window = await openConsole(endpoint, 'keys');
    const { page, complaints } = window;
    await button(page, 'Choose several').click();
    await page.getByRole('checkbox', { name: 'Choose /logs/' }).check();
    await button(page, 'Copy to…').click();
    await page.getByLabel('Copy /logs/ to').fill('/old-logs/');
    await button(page, 'Compare').click();
    await page.getByText(`${logsTotal} keys would be new (+).`).waitFor();
    await put(endpoint, '/old-logs/150', 'written by somebody else');
    await button(page, `Write ${logsTotal} keys`).click();
    await page.getByText('Somebody has changed /old-logs/150. Look at the keys again.').waitFor();
    await page.getByText(`Stopped. Wrote 100 of ${logsTotal} keys.`).waitFor();
    expect(await count('/old-logs/')).toBe(101);
    expect(await readValue(endpoint, '/old-logs/150')).toBe('written by somebody else');
    await button(page, 'Close').click();

    await button(page, 'Delete').click();
    await button(page, `Delete ${logsTotal} keys`).waitFor();
    await put(endpoint, '/logs/249', 'a new line');
    await button(page, `Delete ${logsTotal} keys`).click();
    await page.getByText('Somebody has changed keys between').waitFor();
    expect(await readValue(endpoint, '/logs/249')).toBe('a new line');
    expect(complaints).toEqual([]);
  });
});
