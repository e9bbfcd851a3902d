import { describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { ConsoleProcess } from './browser/console-process.ts';
import { put } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

const markup = '<img src=x onerror=alert(1)>';

async function plant(endpoint: string): Promise<void> {
  for (let i = 0; i < 5; i++) await put(endpoint, 'jobs/nightly/state', 'x'.repeat(100_000));
  await put(endpoint, Buffer.from(`${markup}\xff/key`, 'latin1'), 'x');
}

describe.runIf(hasBrowser)('the page on usage', () => {
  it('leads from the largest prefix to the key, and shows names as text', async () => {
    await using member = await MemberProcess.single({ kind: 'quorate', flags: ['--quota-prefix=jobs/=600KiB'] });
    await plant(member.endpoint);
    await using window = await openConsole(member.endpoint, 'usage');
    const { page, complaints } = window;
    const prefixes = page.getByRole('region', { name: 'Prefixes' });
    await page.getByText('jobs/ takes 489 KiB, 81 % of its quota').waitFor();
    const cells = await prefixes.getByRole('row').nth(1).locator('th, td').allTextContents();
    expect(cells.slice(0, 4)).toEqual(['jobs/', '1', '97.7 KiB', '391 KiB']);
    expect(await accessibilityProblems(page)).toEqual([]);
    await prefixes.getByRole('link', { name: `${markup}\\xff/` }).click();
    await page.getByText(`1 key with the prefix ${markup}\\xff/`).waitFor();
    await page.getByRole('link', { name: 'All keys' }).click();
    await page.getByRole('region', { name: 'Most rewritten keys' }).getByRole('link').click();
    await page.getByRole('button', { name: 'History' }).waitFor();
    expect(complaints).toEqual([]);
  });

  it('reads the keys of an etcd only when asked to', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd' });
    await using served = await ConsoleProcess.start([member.endpoint]);
    await plant(served.endpoint);
    await using window = await openConsole(served.endpoint, 'usage');
    await window.page.getByRole('button', { name: 'Read all keys' }).click();
    await window.page.getByText('391 KiB of history that a compaction would free').waitFor();
  });
});
