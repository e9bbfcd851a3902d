import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { choose, hasBrowser, openConsole } from './browser/browser.ts';
import { Authority } from './cluster/certificates.ts';
import { findSeaweed, SeaweedServer } from './object-store/seaweed.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const seaweed = findSeaweed();
const environment = {
  AWS_ACCESS_KEY_ID: SeaweedServer.accessKey,
  AWS_SECRET_ACCESS_KEY: SeaweedServer.secretKey,
  AWS_EC2_METADATA_DISABLED: 'true',
};
const patience = { timeout: 60_000, interval: 500 };
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const inDialog = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });

describe.runIf(hasBrowser && seaweed)('the console of three members with TLS, users and backups in S3', () => {
  const resources = new AsyncDisposableStack();
  let authority: Authority;
  let options: Parameters<typeof MemberProcess.prepare>[0] & object;
  let members: readonly [MemberProcess, MemberProcess, MemberProcess];

  const ctl = async (...words: string[]) => {
    const flags = [
      `--endpoints=${members[0].endpoint}`,
      `--cacert=${authority.caFile}`,
      '--user=root:r',
      '--command-timeout=30s',
      '--dial-timeout=30s',
    ];
    const env = { ...process.env, ...environment };
    return (await promisify(execFile)(inRepository('bin/quoratectl'), [...flags, ...words], { env })).stdout.trim();
  };
  const open = (member: MemberProcess, place: string) =>
    openConsole(member.endpoint, place, { acceptsAnyCertificate: true });
  const logIn = async (page: Page) => {
    await page.getByLabel('User').fill('root');
    await page.getByLabel('Password').fill('r');
    await button(page, 'Log in').click();
  };

  beforeAll(async () => {
    authority = resources.use(new Authority());
    const store = resources.use(await SeaweedServer.start(seaweed as string));
    const { cert, key } = authority.issue('member');
    const peers = resources.use(new Authority()).issue('peer');
    options = {
      scheme: 'https',
      peerScheme: 'https',
      flags: [
        ...[
          `--cert-file=${cert}`,
          `--key-file=${key}`,
          `--peer-cert-file=${peers.cert}`,
          `--peer-key-file=${peers.key}`,
        ],
        ...[`--peer-trusted-ca-file=${peers.ca}`, '--peer-client-cert-auth'],
        `--backup-to=s3://${SeaweedServer.bucket}/console?endpoint=http://127.0.0.1:${store.port}`,
      ],
      environment,
    };
    members = resources.use(await Cluster.start([options, options, options])).members as typeof members;
    for (const command of ['user add root:r', 'user grant-role root root', 'auth enable'])
      await ctl(...command.split(' '));
  });
  afterAll(() => resources.disposeAsync());

  it('recovers a renamed key at a learner, and overwrites only if asked', async () => {
    await using learner = await MemberProcess.prepare({ ...options, name: 'm4' });
    await vi.waitFor(() => ctl('member', 'add', 'm4', '--learner', `--peer-urls=${learner.peerUrl}`), patience);
    learner.start([...members, learner], 'existing');
    await learner.ready();
    for (const key of ['/app/a', '/app/b']) await ctl('put', key, 'then');
    await ctl('backup', 'verify');
    const atMs = Date.now();

    await using window = await open(learner, 'keys?key=/app/a');
    const { page, complaints } = window;
    await logIn(page);
    await button(page, 'Rename').click();
    await page.getByLabel('Rename /app/a to').fill('/app/c');
    for (const label of ['Compare', 'Rename 1 key']) await button(page, label).click();
    await page.getByRole('heading', { name: '/app/c' }).waitFor();
    await ctl('put', '/app/b', 'now');
    await ctl('backup', 'verify');
    await page.goto(`${learner.endpoint}/console/#/backups?at=${atMs}`);
    await page.getByLabel('Select all').check();
    await button(page, 'Recover 2 keys…').click();
    await inDialog(page, 'Recover').click();
    await page.getByText('1 key was recovered.').waitFor();
    expect(await ctl('get', '--prefix', '/app/', '--print-value-only')).toBe('then\nnow\nthen');

    await page.goto(`${learner.endpoint}/console/#/cluster`);
    await page.getByText('4 of 4 members responding').waitFor();
    expect(complaints).toEqual([]);
    await ctl('member', 'remove', /^(\w+), .*, m4,/m.exec(await ctl('member', 'list'))?.[1] ?? '');
  });

  it('does not replace a member that has returned, and ends its advice once it was followed', async () => {
    const [first, , third] = members;
    await using window = await open(first, 'cluster');
    const { page, complaints } = window;
    await logIn(page);
    await page.getByText('3 of 3 members responding').waitFor();
    const askToReplace = async () => {
      await third.stop('SIGKILL');
      await page.getByText('No response', { exact: true }).waitFor();
      await choose(page, 'm3', 'Replace');
    };
    await askToReplace();
    third.restart();
    await third.ready();
    await page.getByText('3 of 3 members responding').waitFor();
    await inDialog(page, 'Replace').click();
    await button(page, 'Show what is there now').click();
    await page.getByText('“Replace” no longer applies to this member.').waitFor();
    await button(page, 'Cancel').click();

    await askToReplace();
    await third.wipe();
    const notice = page.locator('.notice').getByText('m3 was replaced.');
    // The cluster refuses until the others have been connected for five seconds.
    await vi.waitFor(async () => {
      if (await inDialog(page, 'Replace').isVisible()) await inDialog(page, 'Replace').click({ timeout: 1000 });
      await notice.waitFor({ timeout: 2000 });
    }, patience);
    third.restart();
    await third.log.waitFor('promoting it', 60_000);
    await notice.waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  });

  it('says why nobody can log in without a quorum', async () => {
    const [first, ...others] = members;
    await Promise.all(others.map((member) => member.stop('SIGKILL')));
    await using window = await open(first, 'cluster');
    await logIn(window.page);
    await window.page.getByText('Nobody can log in while the cluster has no quorum').waitFor();
  });
});
