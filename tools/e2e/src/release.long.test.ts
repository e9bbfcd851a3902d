import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { npmPrograms } from './acceptance/artifact.ts';
import { describeAcceptance } from './acceptance/describe-acceptance.ts';
import { Installation } from './acceptance/installation.ts';
import { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';
import { inRepository } from './programs/repository.ts';
import { EmptyProject, type NodeRelease } from './release/empty-project.ts';
import { asCommonJs, asModule, docstringExamples, type Example, readmeExamples } from './release/examples.ts';
import { PackedProject } from './release/packed-project.ts';

/** The number of programs that run at a time. */
const atATime = 2;

const nodes: readonly NodeRelease[] = ['pinned', 'oldest'];
const minutes = 60_000;

let project: PackedProject;

/** The version of a third-party package that the repository is tested with. */
function pinnedVersion(name: string, manifest: string): string {
  return JSON.parse(readFileSync(inRepository(manifest), 'utf8')).devDependencies[name];
}

beforeAll(async () => {
  project = await PackedProject.create({
    '@types/node': pinnedVersion('@types/node', 'package.json'),
    jest: '30.5.2',
    esbuild: '0.28.2',
    '@opentelemetry/api': pinnedVersion('@opentelemetry/api', 'packages/client/package.json'),
  });
  await project.addNodes(['oldest', 'unsupported']);
}, 15 * minutes);

afterAll(() => project[Symbol.dispose](), 15 * minutes);

describe.each(nodes)('on Node %s', (node) => {
  it('a CommonJS program exits after close(), whatever was in progress', async () => {
    project.write(
      `busy-${node}.cjs`,
      `const { EtcdClient, prefix } = require('@quorate/client');
const { startMember } = require('@quorate/server');
require('@quorate/client/testing');
(async () => {
  const server = await startMember({ inMemory: true });
  const client = new EtcdClient({ endpoints: server.clientUrl });
  const watcher = client.watch(prefix('common/'));
  watcher.on('put', () => {});
  await watcher.created;
  await client.leases.grant(60);
  await client.mutex('common/lock').acquire();
  const cache = client.cache(prefix('common/'));
  await cache.ready;
  const waiting = client.mutex('common/lock').acquire();
  waiting.catch((error) => console.log(error.code));
  client.election('common/office').campaign('me').catch(() => {});
  await client.kv.put('common/key', 'hello');
  console.log(await client.kv.getText('common/key'));
  await client.close();
  await client.kv.get('k').catch((error) => console.log(error.code));
  await server.stop();
})();
`,
    );
    expect(await project.run(`busy-${node}.cjs`, node)).toEqual({ exitCode: 0, output: 'hello\nclosed\nclosed\n' });
  });

  it('the packed client uses the packed server from an ES module, and the process exits', async () => {
    project.write(
      `esm-${node}.mjs`,
      `import { EtcdClient } from '@quorate/client';
import { startTestServer } from '@quorate/client/testing';
const server = await startTestServer();
const client = new EtcdClient({ endpoints: server.endpoint });
await client.kv.put('greeting', 'hello');
console.log(await client.kv.getText('greeting'));
await client.close();
await server.stop();
`,
    );
    expect(await project.run(`esm-${node}.mjs`, node)).toEqual({ exitCode: 0, output: 'hello\n' });
  });
});

it(
  'every package works with no other than its own dependencies',
  async () => {
    const { tarballs } = project;
    const waiting = Object.keys(tarballs).filter((name) => name !== '@quorate/quoratectl');
    expect(waiting.length).toBeGreaterThan(20);
    const failed: string[] = [];
    const work = async () => {
      for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
        using alone = new EmptyProject({ dependencies: { [name]: tarballs[name] }, overrides: tarballs });
        if (hasManyCases || name === '@quorate/server') await alone.npmInstall();
        else alone.takeFrom(project, name);
        alone.write('import.mjs', `await import('${name}');`);
        const { exitCode, output } = await alone.run('import.mjs');
        if (exitCode !== 0) failed.push(`${name}: ${output}`);
      }
    };
    await Promise.all(Array.from({ length: atATime }, work));
    expect(failed).toEqual([]);
  },
  10 * minutes,
);

it(
  'the server alone says at the start which optional package is missing',
  async () => {
    const { tarballs } = project;
    using alone = new EmptyProject({
      dependencies: { '@quorate/server': tarballs['@quorate/server'] },
      overrides: tarballs,
    });
    await alone.npmInstall();
    await using installed = await Installation.prepare(npmPrograms(alone.path('node_modules/.bin'), process.execPath));
    await expect(installed.start('--enable-distributed-tracing')).rejects.toThrow('needs the package @quorate/tracing');
    await expect(installed.start('--backup-to=s3://bucket?endpoint=http://127.0.0.1:1')).rejects.toThrow(
      'need the package @quorate/backup-s3',
    );
  },
  10 * minutes,
);

// The oldest Node on each change, and all at night and before a release.
for (const node of hasManyCases || process.env.QUORATE_PACKAGES ? nodes : nodes.slice(-1)) {
  describeAcceptance(`the packed programs on Node ${node}`, () =>
    npmPrograms(project.path('node_modules/.bin'), project.node(node)),
  );
}

it('a Node that is too old is told which one is needed', async () => {
  project.write('embed.mjs', `await (await import('@quorate/server')).startMember({ inMemory: true });`);
  for (const name of ['node_modules/.bin/quorate', 'node_modules/.bin/quoratectl', 'embed.mjs']) {
    const output = expect.stringMatching(/needs Node(\.js)? 26 or newer.*24\.21\.0/);
    expect(await project.run(name, 'unsupported')).toEqual({ exitCode: 1, output });
  }
});

it('the examples of the README of raft have the right types, and run', async () => {
  for (const { name, code } of readmeExamples(project.packageFolder('@quorate/raft'))) {
    project.write(`raft-${name}.mts`, code);
    const strict = [
      '--strict',
      '--noUncheckedIndexedAccess',
      '--exactOptionalPropertyTypes',
      '--skipLibCheck',
      'false',
    ];
    const args = ['--module', 'nodenext', '--target', 'es2024', '--types', 'node', ...strict, `raft-${name}.mts`];
    expect(await project.compile(args)).toEqual({ exitCode: 0, output: '' });
    expect((await project.run(`raft-${name}.mjs`, 'oldest')).output).toContain('one two three');
  }
});

describe('tools that know only CommonJS, or bundle', () => {
  const greet = `import { EtcdClient } from '@quorate/client';
import { startTestServer } from '@quorate/client/testing';
import { quorateVersion } from '@quorate/server';

async function main(): Promise<void> {
  const server = await startTestServer();
  const client: EtcdClient = server.client();
  await client.kv.put('greeting', 'hello');
  console.log(await client.kv.getText('greeting'), quorateVersion());
  await client.close();
  await server.stop();
}

void main();
`;
  const greeting = `hello ${JSON.parse(readFileSync(inRepository('apps/server/package.json'), 'utf8')).version}\n`;

  it.each(['node16', 'node20'])('TypeScript with --module %s', async (module) => {
    project.write(`greet-${module}.cts`, greet);
    const args = ['--module', module, '--target', 'es2022', '--types', 'node', '--strict', `greet-${module}.cts`];
    expect(await project.compile(['--skipLibCheck', 'false', ...args])).toEqual({ exitCode: 0, output: '' });
    expect(await project.run(`greet-${module}.cjs`, 'oldest')).toEqual({ exitCode: 0, output: greeting });
  });

  it('Jest as it comes', async () => {
    project.write(
      'greet.test.js',
      `const { startTestServer } = require('@quorate/client/testing');
it('a key comes back', async () => {
  const server = await startTestServer();
  const client = server.client();
  await client.kv.put('greeting', new Uint8Array([104, 105]));
  expect(await client.kv.getText('greeting')).toBe('hi');
  await client.close();
  await server.stop();
});
`,
    );
    const { exitCode, output } = await project.run('node_modules/jest/bin/jest.js', 'oldest', ['greet.test.js']);
    expect(output).toContain('1 passed');
    expect(exitCode).toBe(0);
  });

  it.each(['cjs', 'esm'])('esbuild, which makes one file of a server (%s)', async (format) => {
    project.write(`greet-${format}.ts`, greet);
    const name = format === 'cjs' ? 'bundle.cjs' : 'bundle.mjs';
    const args = ['--bundle', '--platform=node', `--format=${format}`, '--loader:.node=copy', `--outfile=${name}`];
    // CommonJS packages need this in an ES module. See the client's README.
    if (format === 'esm') {
      args.push(
        "--banner:js=import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
      );
    }
    await promisify(execFile)(project.path('node_modules/.bin/esbuild'), [`greet-${format}.ts`, ...args], {
      cwd: project.path(),
    });
    expect(await project.run(name)).toEqual({ exitCode: 0, output: greeting });
  });
});

describe('the examples of the README and the docstrings of the packed client', () => {
  let ours: MemberProcess;
  let etcd: MemberProcess;
  let examples: readonly Example[];

  beforeAll(async () => {
    [ours, etcd] = await Promise.all([
      MemberProcess.single({ kind: 'quorate' }),
      MemberProcess.single({ kind: 'etcd' }),
    ]);
    const folder = project.packageFolder('@quorate/client');
    examples = [...readmeExamples(folder), ...docstringExamples(folder)];
    for (const example of examples) {
      project.write(`${example.name}.mts`, asModule(example, ours.endpoint));
      project.write(`${example.name}.cts`, asCommonJs(example, etcd.endpoint));
    }
    const compilerOptions = {
      // These settings make TypeScript compile `await using` away.
      target: 'es2023',
      lib: ['es2024', 'esnext.disposable'],
      module: 'nodenext',
      types: ['node'],
      strict: true,
      noUncheckedIndexedAccess: true,
      exactOptionalPropertyTypes: true,
      noEmitOnError: true,
    };
    project.write('tsconfig.json', JSON.stringify({ compilerOptions, include: ['*.mts', '*.cts'] }));
  });

  afterAll(async () => {
    await ours[Symbol.asyncDispose]();
    await etcd[Symbol.asyncDispose]();
  });

  it('are there, and have the right types', async () => {
    expect(examples.filter(({ name }) => name.startsWith('README')).length).toBeGreaterThan(7);
    expect(examples.filter(({ name }) => !name.startsWith('README')).length).toBeGreaterThan(15);
    expect(new Set(examples.map(({ name }) => name)).size).toBe(examples.length);
    expect(await project.compile()).toEqual({ exitCode: 0, output: '' });
  });

  /**
   * ES modules use our server, and CommonJS uses etcd 3.5. The pinned Node runs TypeScript with `await using` directly.
   */
  it.each([
    ['pinned', 'mts'],
    ['oldest', 'cjs'],
  ] as const)('run, and end by themselves, on Node %s as .%s', async (node, ending) => {
    const waiting = [...examples];
    const failed: string[] = [];
    const work = async () => {
      for (let example = waiting.shift(); example !== undefined; example = waiting.shift()) {
        // A service runs until it is stopped. The client's own tests run it.
        if (example.code.includes("'SIGTERM'")) continue;
        const { exitCode, output } = await project.run(`${example.name}.${ending}`, node);
        if (exitCode !== 0) failed.push(`${example.name}: exit status ${exitCode}\n${output}`);
      }
    };
    await Promise.all(Array.from({ length: atATime }, work));
    expect(failed).toEqual([]);
  });

  it('print what they say', async () => {
    expect(await project.run('README-1.mts')).toEqual({ exitCode: 0, output: 'hello\n' });
  });
});
