import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import axe from 'axe-core';
import { type Browser, chromium, type Page } from 'playwright-core';
import { inRepository } from '../programs/repository.ts';

/** Chromium or Chrome from PATH. */
const browserPath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((folder) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name)))
  .find((path) => existsSync(path));

/** Whether the console's tests can run. */
export const hasBrowser = browserPath !== undefined;

if (!hasBrowser)
  console.warn('There is no Chromium in PATH: the tests of the web console do NOT run. apt-get install chromium');

export function startBrowser(): Promise<Browser> {
  // Chromium's sandbox does not work for root, the usual user in containers.
  return chromium.launch({ ...(browserPath && { executablePath: browserPath }), args: ['--no-sandbox'] });
}

/** A page in its own window. Dispose of it when done, because an open page keeps sending requests to the members. */
export interface ConsoleWindow extends AsyncDisposable {
  readonly page: Page;
  /**
   * Things that must never happen: script errors, violations of the security policy, dialogs, requests to other hosts.
   */
  readonly complaints: readonly string[];
}

export interface WindowOptions {
  readonly isNarrow?: boolean;
  readonly scheme?: 'light' | 'dark';
  /** Whether to accept a server's certificate from a test's own authority. */
  readonly acceptsAnyCertificate?: boolean;
}

/** Opens a page of the console, such as `keys?key=/a`, in its own browser: one that hangs spoils no other test. */
export async function openConsole(
  endpoint: string,
  place: string,
  { isNarrow = false, scheme = 'light', acceptsAnyCertificate = false }: WindowOptions = {},
): Promise<ConsoleWindow> {
  const viewport = isNarrow ? { width: 390, height: 780 } : { width: 1280, height: 800 };
  await using opened = new AsyncDisposableStack();
  const browser = opened.use(await startBrowser());
  const context = await browser.newContext({
    viewport,
    colorScheme: scheme,
    acceptDownloads: true,
    ignoreHTTPSErrors: acceptsAnyCertificate,
  });
  const page = await context.newPage();
  page.setDefaultTimeout(20_000);
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => {
    if (/Content Security Policy|TrustedHTML/.test(message.text())) complaints.push(message.text());
  });
  page.on('dialog', (dialog) => {
    // The browser's question before it reloads a page with unsaved text.
    if (dialog.type() === 'beforeunload') return void dialog.accept();
    complaints.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (!request.url().startsWith(endpoint) && !request.url().startsWith('blob:')) complaints.push(request.url());
  });
  await page.goto(`${endpoint}/console/#/${place}`);
  opened.move();
  return { page, complaints, [Symbol.asyncDispose]: () => browser.close() };
}

/** Opens the menu of a member, or of `the cluster`, and chooses an item. */
export async function choose(page: Page, owner: string, item: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for ${owner}`, exact: true }).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

/** Describes the accessibility problems that axe finds on a page in its current state. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>('axe.run()');
  return violations.flatMap(({ help, nodes }) => nodes.map(({ html }) => `${help}: ${html.slice(0, 200)}`));
}

/** Whether to take screenshots for the documentation. */
export const takesPictures = process.env.QUORATE_PICTURES !== undefined;

/** Takes a screenshot for the documentation, if enabled. */
export async function picture(page: Page, name: string): Promise<void> {
  if (!takesPictures) return;
  const folder = inRepository('docs/pictures');
  await mkdir(folder, { recursive: true });
  await page.screenshot({ path: join(folder, `${name}.png`) });
}
