import { PutRequest, services, TxnRequest } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { hasBrowser, openConsole } from './browser/browser.ts';
import { put } from './browser/gateway.ts';
import { callUnary, openChannel } from './client/unary-call.ts';
import { MemberProcess } from './process/member-process.ts';

const keysTotal = 1_000_000;
const keysPerTransaction = 5_000;

/** Keys as Kubernetes names them: a few kinds, many namespaces and many objects. */
function keyAt(index: number): string {
  const kind = ['pods', 'events', 'leases', 'configmaps'][index % 4];
  const namespace = String(index % 500).padStart(3, '0');
  return `/registry/${kind}/ns-${namespace}/object-${String(index).padStart(7, '0')}`;
}

async function fill(endpoint: string): Promise<void> {
  const channel = openChannel(endpoint);
  const value = Buffer.from('{"kind":"Object"}');
  for (let first = 0; first < keysTotal; first += keysPerTransaction) {
    const success = Array.from({ length: keysPerTransaction }, (_, i) => {
      const put = PutRequest.create({ key: Buffer.from(keyAt(first + i)), value });
      return { request: { case: 'requestPut' as const, value: put } };
    });
    await callUnary(channel, services['etcdserverpb.KV'].Txn, TxnRequest.create({ success }));
  }
  channel.close();
}

describe.runIf(hasBrowser)('the web console of a store with a million keys', () => {
  it('opens with a handful of small requests, and finds its way to a single key', async () => {
    await using member = await MemberProcess.single({ flags: [`--max-txn-ops=${keysPerTransaction}`] });
    await fill(member.endpoint);
    await using window = await openConsole(member.endpoint, 'keys');
    const { page, complaints } = window;
    await page.getByText('1,000,000 keys at revision').waitFor();
    // There is only one folder at the top, so the console shows the folders inside it right away.
    await page.getByRole('button', { name: 'configmaps/ 250,000' }).waitFor();
    const sizes = await page.evaluate<number[]>(
      `performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('/v3/kv/range')).map((entry) => entry.decodedBodySize)`,
    );
    expect(sizes.length).toBeLessThanOrEqual(8);
    expect(Math.max(...sizes)).toBeLessThan(50_000);
    await page.reload();
    const openedMs = await page.evaluate<number>(
      `new Promise((resolve) => { const look = () => document.querySelector('.entry') ? resolve(performance.now()) : requestAnimationFrame(look); look(); })`,
    );
    console.log(`the first page of 1,000,000 keys was there after ${Math.round(openedMs)} ms`);

    await page.getByRole('button', { name: 'pods/ 250,000' }).click();
    await page.getByRole('button', { name: 'ns-004/ 2,000' }).click();
    await page.getByRole('button', { name: 'Show more' }).first().click();
    await page.getByRole('button', { name: 'object-0050004' }).click();
    await page.getByRole('region', { name: 'Value' }).getByText('Object').waitFor();
    await page.getByLabel('Folders by').selectOption('');
    await page
      .getByRole('button', { name: keyAt(3) })
      .first()
      .waitFor();

    const search = page.getByLabel('Part of a name');
    await search.fill('');
    await search.pressSequentially('0777777', { delay: 50 });
    const sentMs = performance.now();
    await put(member.endpoint, '/while-searching', 'still quick');
    console.log(`a put took ${Math.round(performance.now() - sentMs)} ms during the search`);
    // The search waits for its turn behind everything else that the machine does.
    page.setDefaultTimeout(120_000);
    await page.getByRole('button', { name: keyAt(777_777) }).click();
    await page.getByText('1 key with “0777777” in the name').waitFor();
    await page.getByRole('button', { name: 'Search in values' }).click();
    await page.getByLabel('Text in the values').fill('quick');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: '/while-searching still quick' }).waitFor();
    expect(complaints).toEqual([]);
  }, 600_000);
});
