import { spawnSync } from 'node:child_process';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { realEtcdProgram } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  accessibilityProblems,
  choose,
  hasBrowser,
  openConsole,
  picture,
  startBrowser,
  takesPictures,
} from './browser/browser.ts';
import { base64, gateway, put, readValue } from './browser/gateway.ts';
import { Cluster } from './process/cluster.ts';

/** Allows for a two-core machine that runs several browsers and clusters at once. */
const patience = { timeout: 20_000 };

describe.runIf(hasBrowser)('the web console of a cluster of three', () => {
  let cluster: Cluster;
  let endpoint: string;

  beforeAll(async () => {
    cluster = await Cluster.start([{}, {}, {}]);
    endpoint = cluster.endpoints[0] as string;
    for (const service of ['billing', 'checkout', 'search']) {
      const settings = { host: `${service}-db.internal`, port: 5432, pool: { min: 2, max: 20 } };
      await put(endpoint, `/config/${service}/database`, JSON.stringify(settings));
      await put(endpoint, `/config/${service}/features.yaml`, 'newCart: true\nrollout:\n  percent: 25\n');
      for (let i = 0; i < 12; i++) await put(endpoint, `/services/${service}/${i}`, `10.0.0.${i}:8080`);
    }
    await put(endpoint, '/flags/maintenance', 'off');
  });

  afterAll(() => cluster?.[Symbol.asyncDispose]());

  it('shows the members, moves the leader, defragments, and saves a snapshot that etcdutl reads', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByText('3 of 3 members responding').waitFor();
    const leader = page.getByRole('row').filter({ has: page.getByText('Leader', { exact: true }) });
    const before = await leader.getByRole('rowheader').textContent();
    const other = page.getByRole('row').filter({ hasText: 'Follower' }).first();
    const wanted = await other.getByRole('rowheader').textContent();
    expect(wanted).not.toBe(before);
    await choose(page, wanted?.split(' ')[0] ?? '', 'Make leader');
    await page.getByRole('dialog').getByRole('button', { name: 'Make leader' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await expect.poll(() => leader.getByRole('rowheader').textContent(), patience).toBe(wanted);

    await choose(page, before?.split(' ')[0] ?? '', 'Defragment');
    await page.getByRole('dialog').getByRole('button', { name: 'Defragment' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    const [download] = await Promise.all([page.waitForEvent('download'), choose(page, 'm2', 'Save a snapshot')]);
    const status = spawnSync(realEtcdProgram('etcdutl', '3.5'), ['snapshot', 'status', await download.path()]);
    expect(status.stderr.toString()).toBe('');
    expect(status.stdout.toString()).toMatch(/^[0-9a-f]+, \d+, \d+, /);
    expect(complaints).toEqual([]);
  });

  it('reports a member that is down, and its return', async () => {
    await using window = await openConsole(endpoint, 'cluster');
    const { page, complaints } = window;
    await page.getByText('3 of 3 members responding').waitFor();
    const [, , third] = cluster.members;
    await third?.stop('SIGKILL');
    await page.getByText('m3 is not responding. If one more fails, writes will stop.').waitFor();
    await put(endpoint, '/while-down', 'still written');
    third?.restart();
    await third?.ready();
    await page.getByText('3 of 3 members responding').waitFor();
    // Only the screenshot needs data in the charts.
    for (let i = 0; takesPictures && i < 1000; i++) {
      const [chosen = endpoint] = cluster.endpoints.slice(i % 3);
      await put(chosen, `/sensors/${i % 20}`, JSON.stringify({ temperature: 18 + (i % 7) }));
      await page.waitForTimeout(40 + 30 * Math.sin(i / 60));
    }
    await picture(page, 'console-cluster');
    expect(complaints).toEqual([]);
  });

  it('shows the data of a single member without a quorum', async () => {
    const others = cluster.members.slice(1);
    await Promise.all(others.map((member) => member.stop('SIGKILL')));
    await using window = await openConsole(endpoint, 'keys?key=/flags/maintenance');
    const { page, complaints } = window;
    await page.getByRole('button', { name: "Show this member's copy" }).click();
    await page.getByText('may be out of date.').waitFor();
    await page.getByRole('region', { name: 'Value' }).getByText('off').waitFor();
    for (const member of others) member.restart();
    await Promise.all(others.map((member) => member.ready()));
    await page.getByRole('button', { name: 'Read from the whole cluster' }).click();
    await page.getByText('may be out of date.').waitFor({ state: 'detached' });
    await page.getByRole('region', { name: 'Value' }).getByText('off').waitFor();
    expect(complaints).toEqual([]);
  });

  it('finds keys in folders, shows values in their format, and keeps its state on reload', async () => {
    await using window = await openConsole(endpoint, 'keys');
    const { page, complaints } = window;
    await page.getByRole('button', { name: '/config/ 6' }).click();
    await page.getByRole('button', { name: 'checkout/ 2' }).click();
    await page.getByRole('button', { name: 'features.yaml' }).click();
    await page.getByText('percent').waitFor();
    expect(page.url()).toContain('#/keys?key=/config/checkout/features.yaml');
    await page.reload();
    await page.getByRole('radio', { name: 'YAML' }).waitFor();

    await page.getByLabel('Prefix, or from .. to').fill('/services/search/1');
    await page.keyboard.press('Enter');
    await page.getByText('3 keys at revision').waitFor();
    await page.getByLabel('Prefix, or from .. to').fill('/config/search .. /flags0');
    await page.keyboard.press('Enter');
    await page.getByText('3 keys at revision').waitFor();
    await page.getByRole('button', { name: '/flags/ 1' }).waitFor();
    expect(complaints).toEqual([]);
  });

  it('can be used with the keyboard alone', async () => {
    await using window = await openConsole(endpoint, 'keys');
    const { page, complaints } = window;
    await page.getByRole('button', { name: '/config/ 6' }).focus();
    await page.keyboard.press('ArrowRight');
    await page.getByRole('button', { name: 'billing/ 2' }).waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowRight');
    await page.getByRole('button', { name: /^database/ }).waitFor();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.getByText('billing-db.internal').waitFor();
    expect(complaints).toEqual([]);
  });

  it('changes a key after showing the difference, and never overwrites another change', async () => {
    await using window = await openConsole(endpoint, 'keys?key=/flags/maintenance');
    const { page, complaints } = window;
    await page.getByRole('button', { name: 'Edit' }).click();
    await page.getByRole('textbox', { name: 'Value' }).fill('on');
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− off').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await put(endpoint, '/flags/maintenance', 'planned');
    await page.getByRole('button', { name: 'Write' }).click();
    await page.getByRole('button', { name: 'Show what is there now' }).click();
    expect(await readValue(endpoint, '/flags/maintenance')).toBe('planned');
    await page.getByRole('region', { name: 'Difference' }).getByText('− planned').waitFor();
    await page.getByRole('button', { name: 'Overwrite' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await readValue(endpoint, '/flags/maintenance')).toBe('on');
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Edit');

    await page.getByRole('button', { name: 'New key' }).click();
    await page.getByRole('textbox', { name: 'Key' }).fill('/flags/maintenance');
    await page.getByRole('textbox', { name: 'Value' }).fill('not this way');
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByText('A key with this name exists.').waitFor();
    expect(await page.getByRole('button', { name: 'Create' }).isDisabled()).toBe(true);
    expect(await readValue(endpoint, '/flags/maintenance')).toBe('on');
    expect(complaints).toEqual([]);
  });

  it('shows the history of a key, and restores an old value, even after a deletion', async () => {
    for (const limit of [100, 200, 300]) await put(endpoint, '/config/limits', JSON.stringify({ limit, burst: 20 }));
    await using window = await openConsole(endpoint, 'keys?key=/config/limits');
    const { page, complaints } = window;
    await page.getByRole('button', { name: 'History' }).click();
    await page.getByRole('region', { name: 'Difference' }).getByText('− "limit": 200').waitFor();
    await page
      .getByRole('radio', { name: /^Compare from/ })
      .last()
      .check();
    await page.getByRole('region', { name: 'Difference' }).getByText('− "limit": 100').waitFor();
    await picture(page, 'console-history');
    expect(await accessibilityProblems(page)).toEqual([]);

    await page.getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Search the history' }).click();
    await page.getByText('Deleted', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Restore' }).first().click();
    await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await readValue(endpoint, '/config/limits')).toBe('{"limit":300,"burst":20}');
    expect(complaints).toEqual([]);
  });

  it('shows the whole store as it was at an earlier revision', async () => {
    await put(endpoint, '/then', 'old');
    const { header } = (await gateway(endpoint, 'kv/range', { key: base64('/then') })) as {
      header: { revision: string };
    };
    await put(endpoint, '/then', 'new');
    await using window = await openConsole(endpoint, `keys?at=${header.revision}&key=/then`);
    const { page, complaints } = window;
    await page.getByText(`The keys as of revision ${header.revision}.`).waitFor();
    await page.getByRole('region', { name: 'Value' }).getByText('old').waitFor();
    expect(await page.getByRole('button', { name: 'Edit' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Back to the present' }).click();
    await page.getByRole('region', { name: 'Value' }).getByText('new').waitFor();
    expect(complaints).toEqual([]);
  });

  it('follows a prefix live, and misses nothing while paused', async () => {
    await using window = await openConsole(endpoint, 'live?in=/live/');
    const { page, complaints } = window;
    await page.getByText('Waiting for changes below /live/').waitFor();
    await put(endpoint, '/elsewhere', 'x');
    await put(endpoint, '/live/a', 'first');
    await page.getByRole('button', { name: 'created /live/a first' }).waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    await put(endpoint, '/live/a', 'second');
    await gateway(endpoint, 'kv/deleterange', { key: base64('/live/a') });
    expect(await page.getByRole('listitem').count()).toBe(1);
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.getByRole('button', { name: 'deleted /live/a' }).waitFor();
    expect(await page.getByRole('listitem').count()).toBe(3);
    await page.getByRole('checkbox', { name: 'deleted' }).uncheck();
    expect(await page.getByRole('listitem').count()).toBe(2);
    expect(complaints).toEqual([]);
  });

  it('shows the holder of a lock and those waiting', async () => {
    const leases: string[] = [];
    for (let i = 0; i < 2; i++) {
      const { ID } = await gateway(endpoint, 'lease/grant', { TTL: 60 });
      leases.push(String(ID));
    }
    await gateway(endpoint, 'lock/lock', { name: base64('/locks/deploy'), lease: leases[0] });
    const waiting = gateway(endpoint, 'lock/lock', { name: base64('/locks/deploy'), lease: leases[1] });
    await using window = await openConsole(endpoint, 'leases');
    const { page, complaints } = window;
    const places = page.getByRole('listitem').filter({ hasText: 'since revision' });
    await expect.poll(() => places.count(), patience).toBe(2);
    const hex = (id = '0') => BigInt(id).toString(16);
    expect(await places.first().textContent()).toContain(`Holder${hex(leases[0])}`);
    await picture(page, 'console-leases');
    await page
      .getByRole('row')
      .filter({ hasText: hex(leases[0]) })
      .getByRole('button', { name: 'Revoke' })
      .click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
    await waiting;
    await expect.poll(() => places.first().textContent(), patience).toContain(`Holder${hex(leases[1])}`);
    expect(complaints).toEqual([]);
  });

  it('displays hostile keys and values safely', async () => {
    const hostile = [
      '/hostile/<img src=x onerror=alert(1)>',
      '/hostile/"><script>alert(1)</script>',
      "/hostile/javascript:alert('1')",
      '/hostile/user\u202egnp.exe',
      '/hostile/a\0b\nc\x1b[31m',
    ];
    for (const key of hostile) await put(endpoint, key, `<svg onload=alert(1)>${key}`);
    await put(endpoint, Buffer.from([...Buffer.from('/hostile/'), 0xff, 0xfe]), Buffer.alloc(1000, 0xff));
    await put(endpoint, '/hostile/megabytes', `{"text":"${'<b>x</b>'.repeat(150_000)}"}`);
    await put(endpoint, '/hostile/nested', '['.repeat(100_000) + ']'.repeat(100_000));
    await using window = await openConsole(endpoint, 'keys?find=%2Fhostile%2F&by=');
    const { page, complaints } = window;
    const names = page.getByRole('navigation', { name: 'Keys' }).getByRole('button');
    await page.getByText('8 keys at revision').waitFor();
    for (const name of await names.all()) {
      await name.click();
      await page.getByText(/^Changed$/).waitFor();
      await page.getByRole('button', { name: 'History' }).click();
      await page.getByRole('button', { name: 'Value', exact: true }).click();
    }
    await page.getByText('\\u{202e}').first().waitFor();
    await page.getByText('\\xff\\xfe').first().waitFor();
    await page.goto(`${endpoint}/console/#/live?in=/hostile/`);
    await page.getByText('Waiting for changes').waitFor();
    for (const key of hostile) await put(endpoint, key, 'again');
    await expect.poll(() => page.getByRole('listitem').count(), patience).toBe(hostile.length);
    expect(await page.locator('main img, main script, main svg').count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  it('rejects pages from other sites', async () => {
    // Everything that a page can do to another site without its consent: requests, forms, frames and sockets.
    const request = JSON.stringify({ key: base64('/stolen'), value: base64('x') });
    const attack = `<form id=f method=post enctype=text/plain target=frame action="${endpoint}/v3/kv/put">
      <input name='${request.replace(/\}$/, ',"x":"')}' value='"}'></form><iframe name=frame></iframe>
      <iframe id=console src="${endpoint}/console/"></iframe>
      <script>
        const log = [];
        const call = (mode) => fetch('${endpoint}/v3/kv/put', { method: 'POST', mode, body: '${request}' })
          .then(() => log.push(mode + ' answered'), () => log.push(mode + ' failed'));
        const socket = new WebSocket('${endpoint.replace('http', 'ws')}/v3/watch');
        const closed = new Promise((resolve) => { socket.onopen = () => resolve('open'); socket.onerror = () => resolve('refused'); });
        f.submit();
        Promise.all([call('cors'), call('no-cors'), closed]).then(([, , state]) => { document.title = log.sort().join() + ',' + state; });
      </script>`;
    const site = createServer((_request, response) => response.setHeader('content-type', 'text/html').end(attack));
    await new Promise<void>((resolve) => site.listen(0, '127.0.0.1', resolve));
    try {
      await using browser = await startBrowser();
      const page = await browser.newPage();
      await page.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
      await expect.poll(() => page.title(), patience).toBe('cors failed,no-cors answered,refused');
      await page.waitForTimeout(300);
      expect(await readValue(endpoint, '/stolen')).toBeUndefined();
      const framed = page.frames().find((frame) => frame.url().includes('/console/'));
      expect(framed?.url() ?? 'refused').toMatch(/refused|chrome-error/);
    } finally {
      site.close();
    }
  });

  describe.each([
    ['wide and light', {}],
    ['narrow and dark', { isNarrow: true, scheme: 'dark' }],
  ] as const)('has nothing that axe finds wrong, %s:', (_, options) => {
    const places = [
      'cluster',
      'keys?find=checkout&key=/config/checkout/database',
      'live?in=/config/',
      'leases',
      'users',
      'backups',
    ];
    it.each(places)('%s', async (place) => {
      await using window = await openConsole(endpoint, place, options);
      const { page, complaints } = window;
      await page.getByRole('heading', { level: 1 }).waitFor();
      await page.waitForTimeout(500);
      expect({ complaints, problems: await accessibilityProblems(page) }).toEqual({ complaints: [], problems: [] });
      expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
      const name = place.replace(/\?.*/, '');
      if (name === 'keys' && !('isNarrow' in options)) await picture(page, 'console-keys');
    });
  });
});
