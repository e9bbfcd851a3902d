import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { accessibilityProblems, choose, hasBrowser, openConsole } from './browser/browser.ts';
import { gateway, put } from './browser/gateway.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { change, removeMember } from './cluster/membership.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

/** Chooses an item in a menu, and confirms the dialog that it opens. Resolves with the dialog's text. */
async function act(page: Page, owner: string, item: string, action = item): Promise<string> {
  await choose(page, owner, item);
  return confirm(page, action);
}

async function confirm(page: Page, action: string): Promise<string> {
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

  it('has menus that work with the keyboard, and mentions no way back in a cluster that it has founded', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    const focused = 'document.activeElement.ariaLabel ?? document.activeElement.textContent';
    const after = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
      return () => page.evaluate(focused);
    };
    await page.getByRole('button', { name: 'Actions for m2' }).focus();
    expect(await page.getByText('Remove').count()).toBe(0);
    await expect.poll(await after('Enter')).toBe('Save a snapshot');
    expect(await accessibilityProblems(page)).toEqual([]);
    await expect.poll(await after('ArrowUp')).toBe('Remove');
    await expect.poll(await after('ArrowDown', 'End', 'ArrowUp')).toBe('Defragment');
    await expect.poll(await after('Escape')).toBe('Actions for m2');
    await expect.poll(await after('ArrowUp')).toBe('Remove');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'Remove m2?' }).waitFor();
    await expect.poll(await after('Escape')).toBe('Actions for m2');
    await expect.poll(await after('Space')).toBe('Save a snapshot');
    await expect.poll(await after('Tab')).toBe('Actions for m3');
    expect(await page.getByRole('menu').count()).toBe(0);

    expect(await page.getByText('The cluster version is 3.7.').textContent()).not.toContain('way back');
    expect(complaints).toEqual([]);
  });

  it('says who can be stopped as doctor does, and nothing from an old view', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    const responses = () => page.locator('[data-label="Can stop"]').allTextContents();
    const patience = { timeout: 30_000 };
    await expect.poll(responses, patience).toEqual(['Yes', 'Yes', 'Yes']);
    const third = cluster.members[2] as MemberProcess;
    await third.stop('SIGTERM');
    await expect.poll(responses, patience).toEqual(['No', 'No', 'Yes']);
    await page.getByRole('region', { name: 'Status' }).getByText('No responding member can be stopped now.').waitFor();
    const asked = ['doctor', '--can-stop=m1', `--endpoints=${endpoint}`];
    await expect(promisify(execFile)(inRepository('bin/quoratectl'), asked)).rejects.toMatchObject({ code: 1 });
    third.restart();
    await third.ready();
    await expect.poll(responses, patience).toEqual(['Yes', 'Yes', 'Yes']);

    // The page returns from a minute elsewhere, and its first refresh gets no response.
    await page.getByRole('link', { name: 'Leases' }).click();
    await page.getByRole('heading', { name: 'Leases', level: 1 }).waitFor();
    await page.route('**/v3/cluster/member/list', () => {});
    await page.clock.setSystemTime(Date.now() + 60_000);
    await page.getByRole('link', { name: 'Cluster' }).click();
    expect(await rowOf(page, 'm1').locator('[data-label="Can stop"]').textContent()).toBe('Unknown');
    await page.getByText('Out of date').waitFor();
  });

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
    await page.getByLabel('Name, for those flags').fill('m4');
    await page.getByRole('dialog').getByRole('button', { name: 'Add' }).click();
    await page.getByText('The member was added.').waitFor();
    const finding = page.locator('details', { hasText: 'was added, but never started.' });
    const flags = finding.locator('code', { hasText: /^--name=NAME .* --initial-advertise-peer/ });
    await finding.locator('summary').focus();
    expect(await flags.isVisible()).toBe(false);
    await page.keyboard.press('Enter');
    await flags.waitFor();
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Copy');
    await page.getByText('Learner, never started').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    const shown = page.locator('.notice code', { hasText: /^--name=m4 / });
    added.startWith(String(await shown.textContent()).split(' '));
    await added.ready();
    await rowOf(page, 'm4').getByText('Learner', { exact: true }).waitFor();
    await shown.waitFor({ state: 'detached' });
    expect(await act(page, 'm4', 'Promote')).toContain('Then 4 members vote, and 1 of them may fail.');
    await page.getByText('m4 is a voting member.').waitFor();
    expect(await act(page, 'm4', 'Remove')).toContain('Then 3 members vote, and 1 of them may fail.');
    await page.getByText('m4 was removed from the cluster.').waitFor();
    await rowOf(page, 'm4').waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  });

  it('shows a promotion when it reports it, also from a follower that applies it late', async () => {
    await using lagging = await Cluster.start([
      { environment: { GOFAIL_FAILPOINTS: 'beforeApplyOneConfChange=sleep("700ms")' } },
      {},
    ]);
    const [follower, leader] = lagging.members as [MemberProcess, MemberProcess];
    await using added = await MemberProcess.prepare({ name: 'm3' });
    await change(lagging.members, ['member', 'add', added.name, `--peer-urls=${added.peerUrl}`, '--learner']);
    added.start([...lagging.members, added], 'existing');
    await added.ready();
    using view = new ClusterView();
    await view.moveLeader(lagging.members, leader);
    await using window = await openConsole(follower.endpoint, 'cluster');
    const { page } = window;
    await rowOf(page, 'm3').getByText('Learner', { exact: true }).waitFor();
    await act(page, 'm3', 'Promote');
    await page.getByText('m3 is a voting member.').waitFor();
    await choose(page, 'm3', 'Remove');
    expect(await page.getByRole('dialog').textContent()).toContain('Then 2 members vote, and none of them may fail.');
  });

  it('replaces a member that has lost its disk', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page } = window;
    const lost = cluster.members[2] as MemberProcess;
    await lost.stop('SIGKILL');
    await lost.wipe();
    await choose(page, 'm3', 'Replace');
    const replace = page.getByRole('dialog').getByRole('button', { name: 'Replace' });
    // The cluster refuses until the others have been connected for five seconds.
    await vi.waitFor(
      async () => {
        if (await replace.isVisible()) await replace.click({ timeout: 1000 });
        await page.getByText('m3 was replaced, and waits to be started').waitFor({ timeout: 1000 });
      },
      { timeout: 60_000 },
    );
    // Its own flags name only itself, as those of a first member do.
    const flags = String(await page.locator('.notice code', { hasText: /^--name=m3 / }).textContent());
    lost.startWith([`--initial-cluster=m3=${lost.peerUrl}`, ...flags.split(' ')]);
    await lost.log.waitFor('promoting it', 60_000);
    await rowOf(page, 'm3')
      .getByText(/^(Follower|Leader)$/)
      .waitFor();
  });

  it('names the best survivor without a quorum, with commands to copy', async () => {
    await using pair = await Cluster.start([{}, { name: "it's$(x)" }]);
    const [survivor, lost] = pair.members as [MemberProcess, MemberProcess];
    await using window = await openConsole(survivor.endpoint, 'cluster');
    const { page } = window;
    await lost.stop('SIGKILL');
    const finding = page.locator('details', { hasText: 'go on from m1' });
    await finding.locator('summary').click();
    await finding.getByText('It has every write that was acknowledged.').waitFor();
    expect(await finding.locator('.command code').allInnerTexts()).toContain(
      `quoratectl --endpoints ${survivor.endpoint} member replace --peer-urls=${lost.peerUrl} 'it'"'"'s$(x)'`,
    );
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  it('deletes the history, and says when a member has been defragmented', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await rowOf(page, 'm2')
      .getByText(/^Quorate \d\S+ \([\da-f]{8}/)
      .waitFor();
    await act(page, 'the cluster', 'Compact history', 'Compact');
    await page.getByText(/^The history before revision \d+ has been deleted/).waitFor();
    await act(page, 'm2', 'Defragment');
    await page.getByText(/^m2 has been defragmented in .* became/).waitFor();
    expect(complaints).toEqual([]);
  });

  it('clears an alarm', async () => {
    const { member_id } = (await gateway(endpoint, 'maintenance/status')).header as { member_id: string };
    await gateway(endpoint, 'maintenance/alarm', { action: 'ACTIVATE', memberID: member_id, alarm: 'NOSPACE' });
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByText('All writes are rejected').click();
    await page.getByText(`quoratectl --endpoints ${endpoint} alarm disarm`).waitFor();
    await page.getByRole('button', { name: 'Clear the alarm' }).click();
    await confirm(page, 'Clear the alarm');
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
    for (const name of ['m1', 'm2', 'm3']) {
      await page.getByRole('button', { name: `Actions for ${name}` }).click();
      const { x = -1, width = 0 } = (await page.getByRole('menu').boundingBox()) ?? {};
      expect([x >= 0, x + width <= 768]).toEqual([true, true]);
      await page.keyboard.press('Escape');
    }
    expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
  });
});
