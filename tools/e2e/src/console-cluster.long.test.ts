import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { accessibilityProblems, hasBrowser, openConsole } from './browser/browser.ts';
import { gateway, put } from './browser/gateway.ts';
import { change, removeMember } from './cluster/membership.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';

/** Clicks a button, and confirms the dialog that it opens. Resolves with the dialog's text. */
async function act(page: Page, opener: string, action: string, rowName?: string): Promise<string> {
  const within = rowName === undefined ? page : rowOf(page, rowName);
  await within.getByRole('button', { name: opener, exact: true }).click();
  const dialog = page.getByRole('dialog');
  const text = (await dialog.textContent()) ?? '';
  await dialog.getByRole('button', { name: action, exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
  return text;
}

const rowOf = (page: Page, name: string) =>
  page.getByRole('row').filter({ has: page.getByText(name, { exact: true }) });

describe.runIf(hasBrowser)('the console of a cluster that changes or fails', () => {
  let cluster: Cluster;
  let endpoint: string;

  beforeAll(async () => {
    cluster = await Cluster.start([{}, {}, {}]);
    endpoint = cluster.endpoints[0] as string;
    for (let i = 0; i < 20; i++) await put(endpoint, '/counter', String(i));
  });
  afterAll(() => cluster?.[Symbol.asyncDispose]());

  it('says when the member that serves the page is gone, and leads to the others', async () => {
    await using window = await openConsole(endpoint, 'keys?key=/counter');
    const { page } = window;
    await page.getByRole('region', { name: 'Value' }).getByText('19').waitFor();
    const [first, second] = cluster.members;
    await first?.stop('SIGKILL');
    await page.getByText('m1, which serves this page, is not responding.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('link', { name: 'm2' }).click();
    await page.getByRole('region', { name: 'Value' }).getByText('19').waitFor();
    expect(page.url()).toBe(`${second?.endpoint}/console/#/keys?key=/counter`);
    await page.goto(`${endpoint}/console/`).catch(() => undefined);
    first?.restart();
    await first?.ready();
    // The next test needs a cluster that accepts new members again.
    await using probe = await MemberProcess.prepare({ name: 'probe' });
    await change(cluster.members, ['member', 'add', probe.name, `--peer-urls=${probe.peerUrl}`, '--learner']);
    await removeMember(cluster.members, probe);
  });

  it('adds a learner, says that it was never started, promotes it and removes it', async () => {
    await using added = await MemberProcess.prepare({ name: 'm4' });
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByRole('button', { name: 'Add member' }).click();
    await page.getByLabel('Peer URL').fill(` ${added.peerUrl} `);
    await page.getByRole('dialog').getByRole('button', { name: 'Add' }).click();
    await page.getByText('The member was added.').waitFor();
    await page.getByText('was added, but never started.').waitFor();
    await page.getByText('Learner, never started').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    added.start([...cluster.members, added], 'existing');
    await added.ready();
    await rowOf(page, 'm4').getByText('Learner', { exact: true }).waitFor();
    expect(await act(page, 'Promote', 'Promote', 'm4')).toContain('Then 4 members vote, and 1 of them may fail.');
    await page.getByText('m4 is a voting member.').waitFor();
    expect(await act(page, 'Remove', 'Remove', 'm4')).toContain('Then 3 members vote, and 1 of them may fail.');
    await page.getByText('m4 was removed from the cluster.').waitFor();
    await rowOf(page, 'm4').waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  });

  it('replaces a member that has lost its disk', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    const lost = cluster.members[2] as MemberProcess;
    await lost.stop('SIGKILL');
    await lost.wipe();
    await rowOf(page, 'm3').getByRole('button', { name: 'Replace' }).click();
    const confirm = page.getByRole('dialog').getByRole('button', { name: 'Replace' });
    // The cluster refuses until the others have been connected for five seconds.
    await vi.waitFor(
      async () => {
        if (await confirm.isVisible()) await confirm.click({ timeout: 1000 });
        await page.getByText('m3 was replaced, and waits to be started').waitFor({ timeout: 1000 });
      },
      { timeout: 60_000 },
    );
    lost.restart();
    await lost.log.waitFor('promoting it', 60_000);
    await rowOf(page, 'm3').getByRole('button', { name: 'Make leader' }).waitFor();
  });

  it('deletes the history, and says when a member has been defragmented', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await rowOf(page, 'm2')
      .getByText(/^Quorate \d\S+ \([\da-f]{8}/)
      .waitFor();
    await act(page, 'Compact history', 'Compact');
    await page.getByText(/^The history before revision \d+ has been deleted/).waitFor();
    await act(page, 'Defragment', 'Defragment', 'm2');
    await page.getByText(/^m2 has been defragmented in .* became/).waitFor();
    expect(complaints).toEqual([]);
  });

  it('clears an alarm', async () => {
    const { member_id } = (await gateway(endpoint, 'maintenance/status')).header as { member_id: string };
    await gateway(endpoint, 'maintenance/alarm', { action: 'ACTIVATE', memberID: member_id, alarm: 'NOSPACE' });
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByText(`quoratectl --endpoints ${endpoint} alarm disarm`).waitFor();
    await act(page, 'Clear the alarm', 'Clear the alarm');
    await page.getByText('The alarm NOSPACE was cleared.').waitFor();
    await put(endpoint, '/counter', 'writable');
    expect(complaints).toEqual([]);
  });

  it('draws what the members have measured before it was opened', async () => {
    await expect
      .poll(async () => (await fetch(`${endpoint}/metrics/history`)).text(), { timeout: 60_000 })
      .toMatch(/"rows":\[\[.*\],\[/);
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    await expect.poll(() => page.locator('.chart .line[d*="L"]').count(), { timeout: 20_000 }).toBeGreaterThan(0);
  });

  it('cuts off no action at 768 pixels', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    await page.setViewportSize({ width: 768, height: 900 });
    for (const button of await page.getByRole('button', { name: 'Remove' }).all()) {
      const box = await button.boundingBox();
      expect((box?.x ?? 0) + (box?.width ?? 1000)).toBeLessThanOrEqual(768);
    }
    expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
  });
});
