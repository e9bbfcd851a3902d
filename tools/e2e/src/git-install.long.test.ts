import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { npmPrograms } from './acceptance/artifact.ts';
import { describeAcceptance } from './acceptance/describe-acceptance.ts';
import { hasManyCases } from './programs/cases.ts';
import { inRepository } from './programs/repository.ts';
import { EmptyProject, type NodeRelease } from './release/empty-project.ts';
import { tryRaftCounter } from './release/raft-counter.ts';

const run = promisify(execFile);
const minutes = 60_000;
/** An installation takes half a minute on a machine that does nothing else. */
const installMsMax = 15 * minutes;
const installedBytesMax = 60 * 2 ** 20;

/** npm 12 installs from git only if told so; older ones ignore the flag. */
const allowGit = '--allow-git=root';

const folder = mkdtempSync(join(tmpdir(), 'quorate-git-'));
/** The last commit, without what lies around in the working tree. */
const repository = join(folder, 'quorate.git');
const url = `git+file://${repository}`;

beforeAll(async () => {
  await run('git', ['clone', '--quiet', '--bare', inRepository('.'), repository]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The imports are those of the documentation, or those of the package `quorate` itself. */
const greet = (server: string, client: string) => `import { startMember } from '${server}';
import { EtcdClient } from '${client}';

const member = await startMember({ inMemory: true });
const client = new EtcdClient({ endpoints: member.clientUrl });
await client.kv.put('greeting', 'hello');
console.log(await client.kv.getText('greeting'));
await client.close();
await member.stop();
`;

describe('installed from git with npm', () => {
  const project = new EmptyProject();
  beforeAll(async () => {
    await project.npmInstall([allowGit, url, '@types/node@26']);
    await project.addNodes();
    project.write('greet.mts', greet('@quorate/server', '@quorate/client'));
    project.write('same.mts', greet('quorate/server', 'quorate/client'));
    project.write('both.mts', greet('quorate', 'quorate'));
  }, installMsMax + minutes);
  afterAll(() => project[Symbol.dispose]());

  it('takes less than 60 MB', () => {
    expect(bytesIn(project.path('node_modules'))).toBeLessThan(installedBytesMax);
  });

  it('has types', async () => {
    const settings = ['--module', 'nodenext', '--target', 'es2024', '--types', 'node', '--strict'];
    const args = [...settings, '--skipLibCheck', 'false', 'greet.mts', 'same.mts', 'both.mts'];
    expect(await project.compile(args)).toEqual({ exitCode: 0, output: '' });
  });

  it.each<NodeRelease>(['oldest', 'pinned'])('has both libraries on Node %s', async (node) => {
    for (const name of ['greet.mjs', 'same.mjs', 'both.mjs']) {
      expect(await project.run(name, node)).toEqual({ exitCode: 0, output: 'hello\n' });
    }
  });

  it(
    'runs the example of raft, which survives a crash after each step of storing',
    () => tryRaftCounter(project),
    5 * minutes,
  );

  describeAcceptance('its programs', () => npmPrograms(project.path('node_modules/.bin'), project.node('oldest')));
});

// npx builds the clone with the same code of npm as the installation above.
if (hasManyCases) {
  it(
    'npx starts a member from git',
    async () => {
      const [clients, peers] = [await freePort(), await freePort()].map((port) => `http://127.0.0.1:${port}`);
      const urls = [
        `--listen-client-urls=${clients}`,
        `--advertise-client-urls=${clients}`,
        `--listen-peer-urls=${peers}`,
      ];
      const args = ['--yes', allowGit, url, '--data-dir', 'd', ...urls, `--initial-advertise-peer-urls=${peers}`];
      const initial = `--initial-cluster=default=${peers}`;
      const member = spawn('npx', [...args, initial], { cwd: folder, stdio: 'ignore', detached: true });
      const ended = once(member, 'exit');
      try {
        const health = async () => (await fetch(`${clients}/health`).catch(() => undefined))?.status;
        await expect.poll(health, { timeout: installMsMax, interval: 500 }).toBe(200);
        expect(readdirSync(join(folder, 'd'))).toContain('member');
      } finally {
        // npx starts the member through a shell, so only the whole group can be stopped. Group 0 would be this one.
        if (member.pid !== undefined) process.kill(-member.pid, 'SIGTERM');
        await ended;
      }
    },
    installMsMax + minutes,
  );
}

it(
  'npm install --global gives both programs',
  async () => {
    const prefix = join(folder, 'global');
    await run('npm', ['install', '--global', '--prefix', prefix, allowGit, url], { timeout: installMsMax });
    const env = { PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
    expect((await run(join(prefix, 'bin/quorate'), ['--version'], { env })).stdout).toContain('Quorate Version');
    expect((await run(join(prefix, 'bin/quoratectl'), ['version'], { env })).stdout).toContain('API version');
  },
  installMsMax + minutes,
);

describe('the archive that npm pack writes, installed with pnpm', () => {
  const [clone, project] = [join(folder, 'clone'), join(folder, 'with-pnpm')];
  beforeAll(async () => {
    mkdirSync(project);
    await run('git', ['clone', '--quiet', repository, clone]);
    await run('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: clone, timeout: installMsMax });
    const { packageManager } = JSON.parse(readFileSync(inRepository('scripts/package.json'), 'utf8'));
    const archive = join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? '');
    await run('npx', ['--yes', packageManager, 'add', archive], { cwd: project, timeout: installMsMax });
  }, installMsMax + minutes);

  it('has both libraries', async () => {
    const script = greet('quorate/server', 'quorate/client');
    const { stdout } = await run(process.execPath, ['--input-type=module', '--eval', script], { cwd: project });
    expect(stdout).toBe('hello\n');
  });

  describeAcceptance('its programs', () => npmPrograms(join(project, 'node_modules/.bin'), process.execPath));
});

function bytesIn(path: string): number {
  const stat = lstatSync(path);
  if (!stat.isDirectory()) return stat.size;
  return readdirSync(path).reduce((sum, name) => sum + bytesIn(join(path, name)), 0);
}
