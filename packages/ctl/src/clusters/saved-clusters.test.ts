import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Tool } from '../command-spec.ts';
import { connectionSettings } from '../connection/connection-settings.ts';
import { runCtl } from '../run-ctl.ts';
import { quoratectl } from '../tools/quoratectl.ts';

const tool = quoratectl();

/** The tool with another command, which prints how it would connect. */
const asking: Tool = {
  ...tool,
  root: {
    ...tool.root,
    subcommands: [
      ...(tool.root.subcommands ?? []),
      {
        name: 'where',
        short: '',
        load: async () => async (context) => {
          const { endpoints, credentials } = await connectionSettings(context);
          context.io.stdout.write(JSON.stringify({ endpoints, credentials }));
        },
      },
    ],
  },
};

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-clusters-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function run(words: string, env: Record<string, string> = {}): Promise<string> {
  const printed: string[] = [];
  const output = { isTerminal: false, columns: 80, write: (part: string | Uint8Array) => void printed.push(`${part}`) };
  const io = { stdin: Readable.from([]), stdout: output, stderr: output, interrupted: new AbortController().signal };
  await runCtl(asking, words.split(' '), { ...io, env: { XDG_CONFIG_HOME: folder, ...env } });
  return printed.join('');
}

const saved = { endpoints: ['10.0.0.1:2379', '10.0.0.2:2379'], credentials: { username: 'alice', password: 'secret' } };

it('talks to the cluster that was chosen', async () => {
  await run('cluster save production --endpoints 10.0.0.1:2379,10.0.0.2:2379 --user alice:secret');
  expect(JSON.parse(await run('where'))).toEqual({ endpoints: ['127.0.0.1:2379'] });
  expect(JSON.parse(await run('where --cluster-name production'))).toEqual(saved);
  await run('cluster use production');
  expect(JSON.parse(await run('where'))).toEqual(saved);
  expect(await run('cluster list')).toBe('* production  10.0.0.1:2379,10.0.0.2:2379  user alice\n');
  await run('cluster use --none');
  expect(JSON.parse(await run('where'))).toEqual({ endpoints: ['127.0.0.1:2379'] });
});

it('prefers flags and variables, and does not send a password to another address', async () => {
  await run('cluster save production --user alice:secret', { ETCDCTL_ENDPOINTS: '10.0.0.1:2379' });
  await run('cluster use production');
  const other = { endpoints: ['10.0.0.9:2379'] };
  expect(JSON.parse(await run('where --endpoints 10.0.0.9:2379'))).toEqual(other);
  expect(JSON.parse(await run('where', { ETCDCTL_ENDPOINTS: '10.0.0.9:2379' }))).toEqual(other);
  expect(await run('where --cluster-name production', { ETCDCTL_ENDPOINTS: '10.0.0.9:2379' })).toBe(
    'Error: ETCDCTL_ENDPOINTS and --cluster-name name two clusters\n' +
      'Hint: Unset ETCDCTL_ENDPOINTS, or leave out --cluster-name.\n',
  );
  expect(JSON.parse(await run('where --user bob:b'))).toEqual({
    endpoints: ['10.0.0.1:2379'],
    credentials: { username: 'bob', password: 'b' },
  });
});

it('keeps the file for its owner', async () => {
  await run('cluster save production --endpoints a:1 --cacert ca.pem');
  const path = join(folder, 'quorate', 'clusters.json');
  expect(statSync(path).mode & 0o777).toBe(0o600);
  expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({
    clusters: { production: { endpoints: ['a:1'], cacert: join(process.cwd(), 'ca.pem') } },
  });
});

it('does not quote a password when the file is malformed', async () => {
  await run('cluster save production --endpoints a:1 --password hunter2');
  const path = join(folder, 'quorate', 'clusters.json');
  writeFileSync(path, readFileSync(path, 'utf8').replace('"hunter2"', 'hunter2'));
  expect(await run('cluster list')).toBe(`Error: ${path} is not valid JSON: Unexpected token 'h'\n`);
});

it('says which names it knows', async () => {
  expect(await run('where --cluster-name nowhere')).toContain('None is saved yet');
  await run('cluster save production --endpoints a:1');
  expect(await run('cluster use nowhere')).toBe(
    'Error: there is no saved cluster "nowhere"\nHint: The saved ones are production.\n',
  );
});

it.each(['utf8', 'utf16le'] as const)('the file may have a byte order mark, in %s', async (encoding) => {
  await run('cluster save one --endpoints one:2379');
  const path = join(folder, 'quorate', 'clusters.json');
  writeFileSync(path, `\ufeff${readFileSync(path, 'utf8')}`, encoding);
  expect(await run('where --cluster-name one')).toContain('"endpoints":["one:2379"]');
});
