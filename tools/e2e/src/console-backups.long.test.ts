import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole, picture } from './browser/browser.ts';
import { base64, gateway, put, readValue } from './browser/gateway.ts';
import { MemberProcess } from './process/member-process.ts';

/** Changes are stored after about six seconds. */
const patience = { timeout: 60_000 };

async function backedUpUntilMs(endpoint: string): Promise<number> {
  const { spans = [] } = (await gateway(endpoint, 'backup/status')) as { spans?: readonly { to_ms: string }[] };
  return Number(spans.at(-1)?.to_ms ?? 0);
}

describe.runIf(hasBrowser)('the backups in the console', () => {
  it('shows the keys of a moment, what has changed since, and recovers some', async () => {
    await using member = await MemberProcess.prepare();
    member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--backup-to=file://${member.folder}/backups`]);
    await member.ready();
    const { endpoint } = member;
    for (const service of ['billing', 'checkout', 'search']) {
      await put(endpoint, `/config/${service}/database`, `{"host":"${service}-db.internal","port":5432}`);
      await put(endpoint, `/config/${service}/limits`, '{"requests":100}');
    }
    const atMs = Date.now() + 3000;
    await sleep(6000);
    await gateway(endpoint, 'kv/deleterange', {
      key: base64('/config/checkout/'),
      range_end: base64('/config/checkout0'),
    });
    await put(endpoint, '/config/billing/limits', '{"requests":5}');
    await put(endpoint, '/config/created', 'since');
    const changedMs = Date.now();
    await expect.poll(() => backedUpUntilMs(endpoint), patience).toBeGreaterThan(changedMs);

    await using window = await openConsole(endpoint, 'backups');
    const { page, complaints } = window;
    await page.getByText('Drag to a moment, or type it').waitFor();
    await page.getByLabel('Moment', { exact: true }).fill(localTime(atMs));
    await page.getByLabel('Moment', { exact: true }).blur();
    await page.getByText('4 keys changed since revision').waitFor();
    await page.getByRole('button', { name: 'changed /config/billing/limits' }).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('"requests": 100').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await picture(page, 'console-backups');

    await page.getByLabel('Recover /config/checkout/database').check();
    await page.getByLabel('Recover /config/billing/limits').check();
    await page.getByRole('button', { name: 'Recover 2 keys…' }).click();
    await page.getByRole('dialog').getByText('written again').waitFor();
    await page.getByRole('dialog').getByText('stays, changed since').waitFor();
    await page.getByLabel('Overwrite keys that have been changed since').check();
    await page.getByRole('dialog').getByText('overwritten', { exact: true }).waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await put(endpoint, '/config/checkout/database', 'created after the preview');
    await page.getByRole('dialog').getByRole('button', { name: 'Recover' }).click();
    await page.getByText('1 key was recovered. 1 key was left out').waitFor();
    await page.getByText('3 keys changed since revision').waitFor();
    expect(await readValue(endpoint, '/config/checkout/database')).toBe('created after the preview');
    await page.getByLabel('Recover /config/checkout/limits').check();
    await page.getByRole('button', { name: 'Recover 1 key…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Recover' }).click();
    await page.getByText('2 keys changed since revision').waitFor();
    expect(await readValue(endpoint, '/config/checkout/limits')).toBe('{"requests":100}');
    expect(await readValue(endpoint, '/config/billing/limits')).toBe('{"requests":100}');

    await page.getByRole('button', { name: 'All keys' }).click();
    await page.getByText('6 keys at revision').waitFor();
    await page.getByLabel('Prefix, or from .. to').fill('/config/search/');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: '/config/search/limits' }).click();
    await page.getByRole('region', { name: 'Value' }).getByText('100').waitFor();

    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setTimezoneOverride', { timezoneId: 'Europe/Berlin' });
    await page.getByLabel('Moment', { exact: true }).fill('2026-10-25T02:30:01');
    await page.getByText('This time occurs twice in your time zone').waitFor();
    await page.getByRole('button', { name: /02:30:01 (GMT|UTC)\+1/ }).click();
    await expect.poll(() => page.url()).toContain(`${Date.UTC(2026, 9, 25, 1, 30, 1)}`);
    expect(complaints).toEqual([]);
  });

  it('refuses a time after a crash, and offers the recovery points on both sides', async () => {
    await using member = await MemberProcess.prepare();
    member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--backup-to=file://${member.folder}/backups`]);
    await member.ready();
    const { endpoint } = member;
    const stored = (sinceMs = Date.now()) =>
      expect.poll(() => backedUpUntilMs(endpoint), patience).toBeGreaterThan(sinceMs);
    await put(endpoint, 'key', 'old');
    await stored();
    await put(endpoint, 'key', 'new');
    await member.stop('SIGKILL');
    await sleep(4000);
    const atMs = Date.now();
    member.restart();
    await member.ready();
    await stored(Date.now() + 2000);
    await put(endpoint, 'key', 'newest');

    await using window = await openConsole(endpoint, `backups?at=${atMs}`);
    const { page } = window;
    await page.getByText('changes of keys may be missing').waitFor();
    expect(await page.getByRole('button', { name: /^Recover/ }).count()).toBe(0);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('button', { name: /revision 2$/ }).waitFor();
    await page.getByRole('button', { name: /revision 3$/ }).click();
    await page.getByText('1 key changed since revision 3').waitFor();
  });

  it('says how to switch backups on', async () => {
    await using member = await MemberProcess.single();
    await using window = await openConsole(member.endpoint, 'backups');
    const { page, complaints } = window;
    await page.getByText('quorate --backup-to file:///mnt/backups').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(complaints).toEqual([]);
  });
});

/** A time as the browser's field takes it: local, to the second. */
function localTime(timeMs: number): string {
  return new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}
