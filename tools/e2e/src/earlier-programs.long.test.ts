import { execFile, execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { startTestServer } from '@quorate/client/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { inRepository } from './programs/repository.ts';
import { deliberateBreaks } from './release/deliberate-breaks.ts';
import { asModule, examplesIn } from './release/examples.ts';

/** 0.4.0. What its manual shows must work with today's build. */
const release = 'e5d5cd8a';
const timeout = 30 * 60_000;
let folder: string;
let documents: string[];

const textOf = (path: string) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '');
const breaksOf = (kind: string) =>
  deliberateBreaks.map(({ name }) => name).filter((name) => name.includes(`: ${kind} `));

const run = (words: string[], cwd = folder) =>
  promisify(execFile)(process.execPath, words, { cwd, timeout: timeout / 2, maxBuffer: 2 ** 28 });

/** Resolves with the output of a program that fails, and otherwise with undefined. */
const failureOf = (words: string[], cwd = folder) =>
  run(words, cwd).then(
    () => undefined,
    ({ stdout, stderr }) => `${stdout}${stderr}`,
  );

beforeAll(() => {
  // Inside the repository, so that its tools are found.
  fs.mkdirSync(inRepository('build'), { recursive: true });
  folder = fs.mkdtempSync(inRepository('build/earlier-programs-'));
  const archive = join(folder, 'archive.tar');
  execFileSync('git', ['archive', '--output', archive, release, '*.md', 'examples', 'tsconfig.*.json'], {
    cwd: inRepository('.'),
  });
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  documents = fs.globSync(['README.md', 'docs/*.md', '{deploy,examples}/README.md'], { cwd: folder });
  fs.writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const manifest of fs.globSync(inRepository('{packages,apps}/*/package.json'))) {
    const { name, internal, repository } = JSON.parse(textOf(manifest));
    if (!internal) documents.push(join(repository.directory, 'README.md'));
    const link = join(folder, 'node_modules', name);
    fs.mkdirSync(dirname(link), { recursive: true });
    fs.symlinkSync(dirname(manifest), link);
  }
  // What two examples leave to the reader.
  fs.symlinkSync(
    inRepository('packages/client/node_modules/@opentelemetry'),
    join(folder, 'node_modules/@opentelemetry'),
  );
  fs.writeFileSync(join(folder, 'given.d.ts'), 'declare const value: Uint8Array;');
});

afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

it('a changelog or a waiting changeset explains each deliberate break', () => {
  const text = fs.globSync(inRepository('{{apps,packages}/*/CHANGELOG,.changeset/*}.md')).map(textOf).join(' ');
  expect(deliberateBreaks.filter(({ change }) => !text.replaceAll(/\s+/g, ' ').includes(change))).toEqual([]);
});

it('the commands of its documents work', { timeout }, async () => {
  const stepsOf = (path: string) =>
    textOf(path)
      .match(/^```.*?^```$|^<!--.*?-->/gms)
      ?.join() ?? '';
  // Today's documents have their own test.
  const changed = documents.filter((file) => {
    const steps = stepsOf(join(folder, file));
    return steps.includes('```sh') && steps !== stepsOf(inRepository(file));
  });
  const within = relative(inRepository('.'), folder);
  const main = ['--conditions=@quorate/source', inRepository('tools/documents/src/main.ts')];
  const words = [...main, ...changed.map((file) => join(within, file))];
  const { stdout, stderr } = await run(words).catch((failure: { stdout: string; stderr: string }) => failure);
  const failed = [...stdout.matchAll(/^FAILED: [^/]+\/[^/]+\/(\S+\.md).*?: (line \d+)?/gm)];
  const names = new Set(failed.map(([, file, line]) => `${file}: ${line}`));
  expect([...names].sort(), stdout).toEqual(breaksOf('line').sort());
  const hasRun = (file: string) => stdout.includes(`/${file}: as written`) || failed.some(([, name]) => name === file);
  expect(changed.filter(hasRun), stdout + stderr).toEqual(changed);
  console.log(stdout);
});

it('the examples of its READMEs compile, and those of the client and of raft run', { timeout }, async () => {
  await using server = await startTestServer();
  const examples = documents
    .filter((file) => file.endsWith('README.md'))
    .flatMap((file) => examplesIn(textOf(join(folder, file))).map((example, at) => ({ file, example, at })))
    .map(({ file, example, at }) => {
      const path = join(dirname(file), `example-${at + 1}.ts`);
      fs.writeFileSync(join(folder, path), asModule(example, server.endpoint));
      return { name: `${file}: example ${at + 1}`, path };
    });
  expect(examples.length).toBeGreaterThan(20);
  const flags = '--ignoreConfig --noEmit --strict --skipLibCheck --module nodenext --target esnext --types node'.split(
    ' ',
  );
  const errors = await failureOf([
    inRepository('node_modules/typescript/bin/tsc'),
    ...flags,
    'given.d.ts',
    ...examples.map(({ path }) => path),
  ]);
  const failures = new Map(
    examples.filter(({ path }) => errors?.includes(`${path}(`)).map(({ name }) => [name, errors]),
  );
  expect(errors === undefined, errors).toBe(failures.size === 0);
  for (const { name, path } of examples.filter((each) => /^packages\/(client|raft)\//.test(each.path))) {
    // A service runs until it is stopped.
    const failure = textOf(join(folder, path)).includes("'SIGTERM'") ? undefined : await failureOf([path]);
    if (failure !== undefined) failures.set(name, failure);
  }
  expect([...failures.keys()].sort(), [...new Set(failures.values())].join('\n')).toEqual(breaksOf('example').sort());
});

it('its examples work', { timeout }, async () => {
  const vitest = inRepository('node_modules/vitest/vitest.mjs');
  expect(await failureOf([vitest, 'run'], join(folder, 'examples'))).toBeUndefined();
});
