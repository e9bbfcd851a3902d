import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { EtcdClient } from '@quorate/client';
import { objectToYaml } from '@quorate/kubernetes-objects/yaml';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasBrowser, openConsole } from './browser/browser.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

/** Objects as an API server stored them. */
const recorded = gunzipSync(readFileSync(inRepository('packages/kubernetes-objects/src/testdata/objects.jsonl.gz')))
  .toString()
  .trim()
  .split('\n')
  .map((line): { key: string; value: string } => JSON.parse(line));

describe.runIf(hasBrowser)('Kubernetes objects in the web console', () => {
  let member: MemberProcess;
  let client: EtcdClient;

  beforeAll(async () => {
    member = await MemberProcess.single();
    client = new EtcdClient({ endpoints: member.endpoint });
    for (const { key, value } of recorded) await client.kv.put(key, Buffer.from(value, 'base64'));
  });
  afterAll(async () => {
    await client?.close();
    await member?.[Symbol.asyncDispose]();
  });

  it('are shown and edited as YAML', async () => {
    const key = '/registry/deployments/shop/checkout';
    await using window = await openConsole(member.endpoint, `keys?key=${key}`);
    const { page, complaints } = window;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const field = page.getByRole('textbox', { name: 'Kubernetes object, as YAML' });
    await page.getByRole('region', { name: 'Value' }).getByText('image: shop/sidecar:7').waitFor();
    await page.getByText('Deployment shop/checkout').waitFor();

    await button('Edit').click();
    const before = await client.kv.get(key);
    const yaml = objectToYaml(before?.value ?? Buffer.of()) ?? '';
    await field.fill(yaml.replace('replicas: 3', 'replicas: three'));
    await button('Review').click();
    await page.getByText(/^Line \d+: spec\.replicas must be a whole number\.$/).waitFor();
    await field.fill(yaml.replace('replicas: 3', 'replicas: 4'));
    await button('Review').click();
    await page.getByRole('region', { name: 'Difference' }).getByText('+   replicas: 4').waitFor();
    await button('Write').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    const stored = await client.kv.get(key);
    expect(objectToYaml(stored?.value ?? Buffer.of())).toBe(yaml.replace('replicas: 3', 'replicas: 4'));
    await button('History').click();
    await page.getByRole('region', { name: 'Difference' }).getByText('−   replicas: 3').waitFor();
    expect(complaints).toEqual([]);
  });
});
