import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { inspect, promisify } from 'node:util';
import { inRepository } from '../programs/repository.ts';
import { skippedTests } from './expected-failures.ts';
import { PublicNames } from './public-names.ts';

/** Failures by name, with the start of the reason. */
export type Failures = ReadonlyMap<string, string>;

/** Tests and documents of an earlier commit, with everything they need to run on today's build. */
export class EarlierTests implements Disposable {
  readonly #commit: string;
  readonly #folder: string;
  readonly #files: readonly string[];
  readonly #names: PublicNames;

  /** Returns `undefined` if the commit is missing, e.g. from a shallow clone. */
  static checkOut(commit: string): EarlierTests | undefined {
    const isThere = spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: inRepository('.') }).status === 0;
    return isThere ? new EarlierTests(commit) : undefined;
  }

  private constructor(commit: string) {
    // Inside the repository, so that its dependencies are found.
    fs.mkdirSync(inRepository('build'), { recursive: true });
    const folder = fs.mkdtempSync(inRepository('build/earlier-tests-'));
    const git = (...words: string[]) => execFileSync('git', words, { cwd: inRepository('.'), encoding: 'utf8' });
    git('archive', '--output', join(folder, 'archive.tar'), commit);
    execFileSync('tar', ['-xf', 'archive.tar'], { cwd: folder });
    this.#commit = commit;
    this.#folder = folder;
    this.#files = git('ls-tree', '-r', '-z', '--name-only', commit).split('\0');
    this.#names = new PublicNames(folder);
    this.#replaceProduct();
  }

  /** A file as it was. */
  text(path: string): string {
    return fs.readFileSync(join(this.#folder, path), 'utf8');
  }

  /**
   * The tests of packages, programs and examples that use only public names. Leaves out those that today's tree has
   * unchanged, with their helpers and data, and those in `seen`, to which it adds.
   */
  tests(seen: Set<string>): readonly string[] {
    const data = this.#files.filter((file) => !/\.tsx?$/.test(file));
    return this.#files.filter((test) => {
      const files = /^((packages|apps)\/.*|examples\/examples.*)\.test\.ts$/.test(test) && this.#names.filesOf(test);
      const sources = test.replace(/^((?:packages|apps)\/[^/]+\/src\/|examples\/).*/, '$1');
      const others = (sources === 'examples/' ? this.#files : data).filter((file) => file.startsWith(sources));
      return files && this.#isNew([...files, ...others], seen, (content) => content);
    });
  }

  /** The same for the users' documents, of which only commands, their output and their markers count. */
  documents(seen: Set<string>): readonly string[] {
    const steps = (content: string) => content.match(/^```.*?^```$|^<!--.*?-->/gms)?.join() ?? '';
    return this.#files
      .filter((file) => /^(docs\/.*|((packages|apps)\/[^/]+\/|deploy\/|examples\/)?README)\.md$/.test(file))
      .filter((file) => this.text(file).includes('```sh') && this.#isNew([file], seen, steps));
  }

  /** Runs tests. A failure is named `FILE: TEST`, or `FILE` if that cannot be loaded. */
  async failuresOfTests(files: readonly string[], env: NodeJS.ProcessEnv, ...flags: string[]): Promise<Failures> {
    const failures = new Map<string, string>();
    if (files.length === 0) return failures;
    const report = join(this.#folder, 'report.json');
    fs.writeFileSync(
      join(this.#folder, 'earlier.config.mjs'),
      `export default ${inspect(configOf(files), { depth: null, maxArrayLength: null })};`,
    );
    const vitest = [inRepository('node_modules/vitest/vitest.mjs'), 'run', '--config=earlier.config.mjs', ...flags];
    const output = await this.#run([...vitest, '--reporter=json', `--outputFile=${report}`], env);
    if (!fs.existsSync(report)) throw new Error(`the tests did not run:\n${output}`);
    const { testResults }: Report = JSON.parse(fs.readFileSync(report, 'utf8'));
    for (const file of files) {
      const result = testResults.find(({ name }) => relative(this.#folder, name) === file);
      const failed = result?.assertionResults.filter(({ status }) => status === 'failed') ?? [];
      for (const { fullName, failureMessages } of failed)
        failures.set(`${file}: ${fullName}`, failureMessages[0] ?? '');
      if (result?.status !== 'passed' && failed.length === 0) failures.set(file, result?.message ?? output);
      for (const { fullName, status, failureMessages } of result?.assertionResults ?? []) {
        if (status !== 'passed' || failureMessages.length === 0) continue;
        // `npm run test:all` prints this file at its end.
        fs.appendFileSync(inRepository('build/retried.log'), `RETRIED: ${file} of ${this.#commit}: ${fullName}\n`);
      }
    }
    return failures;
  }

  /** Runs the commands of documents. A failure is named `FILE: line N`. */
  async failuresOfDocuments(files: readonly string[]): Promise<Failures> {
    const failures = new Map<string, string>();
    if (files.length === 0) return failures;
    const folder = relative(inRepository('.'), this.#folder);
    const main = ['--conditions=@quorate/source', inRepository('tools/documents/src/main.ts')];
    const output = await this.#run([...main, ...files.map((file) => join(folder, file))], {});
    const results = output.replaceAll(`${this.#folder}/`, '').split(new RegExp(`^(?:FAILED: )?${folder}/`, 'm'));
    for (const file of files) {
      const own = results.filter((result) => result.startsWith(file));
      if (own.length === 0) failures.set(file, output);
      for (const result of own.filter((each) => !/^[^\n:]+: (as written|not run)/.test(each))) {
        for (const reason of result.split(/^(?=line \d+: )/m))
          failures.set([file, ...(/line \d+/.exec(reason) ?? [])].join(': '), reason);
      }
    }
    return failures;
  }

  /** Runs a program that imports the packages. Returns what it printed if it failed, and otherwise `undefined`. */
  failureOf(code: string): Promise<string | undefined> {
    const file = join(this.#folder, 'packages/client/program.ts');
    fs.writeFileSync(file, code);
    return promisify(execFile)(process.execPath, [file], { timeout: 60_000 }).then(
      () => undefined,
      ({ stdout, stderr }) => stdout + stderr,
    );
  }

  [Symbol.dispose](): void {
    fs.rmSync(this.#folder, { recursive: true, force: true });
  }

  #isNew(files: readonly string[], seen: Set<string>, relevant: (content: string) => string): boolean {
    const [earlier = '', today = ''] = [this.#folder, inRepository('.')].map((root) => {
      const paths = files.map((file) => join(root, file));
      const contents = paths.map((path) => (fs.existsSync(path) ? relevant(fs.readFileSync(path, 'latin1')) : ''));
      return createHash('sha256').update(contents.join('\0')).digest('hex');
    });
    const isNew = !seen.add(today).has(earlier);
    seen.add(earlier);
    return isNew;
  }

  /** Resolves with the output, whatever the exit status. */
  async #run(words: readonly string[], env: NodeJS.ProcessEnv): Promise<string> {
    // Earlier tests get few random cases, also with many cases, and must not look for this machine's credentials.
    const own = { QUORATE_CASES: undefined, AWS_EC2_METADATA_DISABLED: 'true' };
    const options = { cwd: this.#folder, env: { ...process.env, ...own, ...env }, maxBuffer: 2 ** 28 };
    const { stdout, stderr } = await promisify(execFile)(process.execPath, words, options).catch((error) => error);
    return stdout + stderr;
  }

  /** Nothing of the earlier product may run, so today's takes the place of its sources, builds and programs. */
  #replaceProduct(): void {
    const link = (path: string, today = path): void => {
      if (!fs.existsSync(inRepository(today))) return;
      fs.rmSync(join(this.#folder, path), { force: true });
      fs.mkdirSync(dirname(join(this.#folder, path)), { recursive: true });
      fs.symlinkSync(inRepository(today), join(this.#folder, path));
    };
    for (const file of this.#files) {
      if (this.#names.isSource(file)) fs.writeFileSync(join(this.#folder, file), this.#names.replacementOf(file));
      // The start scripts look for the build next to the file that a link leads to.
      if (file.startsWith('bin/')) link(file);
    }
    for (const folder of [...this.#names.packages, 'tools/real-etcd']) {
      if (!fs.existsSync(inRepository(folder))) continue;
      const { name } = JSON.parse(fs.readFileSync(inRepository(`${folder}/package.json`), 'utf8'));
      link(`node_modules/${name}`, folder);
      for (const part of ['dist', 'node_modules', 'package.json']) link(`${folder}/${part}`);
    }
    for (const path of ['node_modules/node', 'tools/e2e/node_modules', 'examples/node_modules']) link(path);
  }
}

/** Node.js loads the build itself, as it does for users. Timeouts are generous, because earlier ones were not. */
function configOf(include: readonly string[]): object {
  const namesTools = include.some((file) => file.startsWith('apps/ctl/'));
  return {
    resolve: { alias: { '@quorate/real-etcd': inRepository('tools/real-etcd/src/index.ts') } },
    test: {
      include,
      testNamePattern: `^${skippedTests.map(({ name }) => `(?!${name})`).join('')}`,
      setupFiles: [inRepository('vitest.seed.ts')],
      globalSetup: namesTools ? ['apps/ctl/src/e2e/tool-names.ts'] : [],
      server: { deps: { external: [/\/dist\//] } },
      maxWorkers: 3,
      retry: 2,
      testTimeout: 120_000,
      hookTimeout: 120_000,
      expect: { poll: { timeout: 30_000 } },
    },
  };
}

/** The part of Vitest's JSON report that is needed here. */
interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
}
