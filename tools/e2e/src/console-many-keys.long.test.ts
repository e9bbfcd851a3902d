import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { base64, gateway, put, readValue } from './browser/gateway.ts';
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
    await page.getByText('1 key would be new (+). 1 key exists with another value (~).').waitFor();
    await button(page, 'Write 1 key').click();
    await page.getByText('Wrote 1 of 1 keys.').waitFor();
    expect([await readValue(endpoint, '/shop/a'), await readValue(endpoint, '/shop/b')]).toEqual(['=1+1', 'changed']);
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
