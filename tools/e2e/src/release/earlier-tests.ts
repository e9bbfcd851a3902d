import { execFile, execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { inspect, promisify } from 'node:util';
import { inRepository } from '../programs/repository.ts';
import { expectedFailures } from './expected-failures.ts';
import { PublicNames } from './public-names.ts';

/** Failures by name, with the start of the reason. */
export type Failures = ReadonlyMap<string, string>;

/** The pieces of a test or document: its cases, functions and tables, or their hashes. */
export type Version = readonly string[];

/** What marks a test of how the work is done, which no user could have written. */
const signsOfInternals = [
  // It replaces the machine, or a part of the product.
  /@quorate\/simulated-ports|\bvi\.(mock|spyOn|useFakeTimers)/,
  // It starts or reads a source, or another file that is neither its data nor a README.
  /[(,] ?'[^']*\.(ts|proto)'[,)]|readFileSync\(new URL\((?![^)]*(testdata|README))/,
];

const sourceFlag = "'--conditions=@quorate/source', ";

/** Tests and documents of an earlier commit, with everything they need to run on today's build. */
export class EarlierTests implements Disposable {
  readonly #folder: string;
  readonly #files: readonly string[];
  readonly #names: PublicNames;

  /** Throws if the commit is missing, as it is from a shallow clone. */
  constructor(commit: string) {
    // Inside the repository, so that its dependencies are found.
    fs.mkdirSync(inRepository('build'), { recursive: true });
    const folder = fs.mkdtempSync(inRepository('build/earlier-tests-'));
    const git = (...words: string[]) => execFileSync('git', words, { cwd: inRepository('.'), encoding: 'utf8' });
    git('archive', '--output', join(folder, 'archive.tar'), commit);
    execFileSync('tar', ['-xf', 'archive.tar'], { cwd: folder });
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
   * The tests that a user could have written: they import only public names, and have no sign of internals. Leaves
   * out those whose cases and data are all in today's tree or in one of `seen`, to which it adds.
   */
  tests(seen: Version[]): readonly string[] {
    const data = this.#files.filter((file) => !/\.tsx?$/.test(file));
    return this.#files.filter((test) => {
      const isTest = /^((packages|apps)\/.*|examples\/examples.*)\.test\.ts$/.test(test);
      const files = isTest && this.#names.filesOf(test)?.filter((file) => !file.startsWith('tools/'));
      if (!files || files.some((file) => signsOfInternals.some((sign) => sign.test(this.text(file))))) return false;
      const sources = test.replace(/^((?:packages|apps)\/[^/]+\/src\/|examples\/).*/, '$1');
      const others = (sources === 'examples/' ? this.#files : data).filter((file) => file.startsWith(sources));
      const stating = files.filter((file) => statesSomething(file, this.text(file)));
      return this.#isNew([...stating, ...others], seen, (content) =>
        content.split(/^(?= *it[.(]|\S)/m).filter((piece) => !/^(import |\} from |\/\*\*|\/\/)/.test(piece)),
      );
    });
  }

  /** The same for the users' documents, of which only commands, their output and their markers count. */
  documents(seen: Version[]): readonly string[] {
    const steps = (content: string) => [content.match(/^```.*?^```$|^<!--.*?-->/gms)?.join() ?? ''];
    return this.#files
      .filter((file) => /^(docs\/.*|((packages|apps)\/[^/]+\/|deploy\/|examples\/)?README)\.md$/.test(file))
      .filter((file) => this.text(file).includes('```sh') && this.#isNew([file], seen, steps));
  }

  /** Runs tests. A failure is named `FILE: TEST`, or `FILE` if that cannot be loaded. */
  async failuresOfTests(files: readonly string[], env: NodeJS.ProcessEnv): Promise<Failures> {
    const failures = new Map<string, string>();
    if (files.length === 0) return failures;
    const report = join(this.#folder, 'report.json');
    fs.writeFileSync(
      join(this.#folder, 'earlier.config.mjs'),
      `export default ${inspect(configOf(files), { depth: null, maxArrayLength: null })};`,
    );
    const vitest = [inRepository('node_modules/vitest/vitest.mjs'), 'run', '--config=earlier.config.mjs'];
    const output = await this.#run([...vitest, '--reporter=json', '--reporter=dot', `--outputFile=${report}`], env);
    if (!fs.existsSync(report)) throw new Error(`the tests did not run:\n${output}`);
    const { testResults }: Report = JSON.parse(fs.readFileSync(report, 'utf8'));
    // These belong to no test, so the report lacks them.
    const [unhandled] = /Unhandled Errors.*/s.exec(output) ?? [];
    if (unhandled) failures.set('outside of the tests', unhandled);
    for (const file of files) {
      const result = testResults.find(({ name }) => relative(this.#folder, name) === file);
      const failed = result?.assertionResults.filter(isFailure) ?? [];
      for (const { fullName, failureMessages, status } of failed)
        failures.set(`${file}: ${fullName}`, failureMessages[0] ?? status);
      if (result?.status !== 'passed' && failed.length === 0) failures.set(file, result?.message ?? output);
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

  #isNew(files: readonly string[], seen: Version[], split: (content: string) => Version): boolean {
    const [earlier = [], today = []] = [this.#folder, inRepository('.')].map((root) =>
      files
        .map((file) => join(root, file))
        .flatMap((path) =>
          fs.existsSync(path) ? split(fs.readFileSync(path, 'latin1').replaceAll(sourceFlag, '')) : [],
        )
        .map((piece) => hash('sha256', piece.trim())),
    );
    const isNew = ![today, ...seen].some((other) => earlier.every((piece) => other.includes(piece)));
    if (isNew) seen.push(earlier);
    return isNew;
  }

  /** Resolves with the output, whatever the exit status. */
  async #run(words: readonly string[], env: NodeJS.ProcessEnv): Promise<string> {
    // Earlier tests get few cases and a fixed seed, and must not look for this machine's credentials.
    const own = { QUORATE_CASES: undefined, QUORATE_CLIENT_SEED: '1', AWS_EC2_METADATA_DISABLED: 'true' };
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
      else if (file.endsWith('.test.ts')) {
        // Programs that a test starts must get the build too.
        fs.writeFileSync(join(this.#folder, file), withUpgradeSteps(this.text(file).replaceAll(sourceFlag, '')));
      }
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

/**
 * Takes the step that the changelog asks of programs that embed a member, so that their tests check everything else.
 */
function withUpgradeSteps(code: string): string {
  if (!/^import .*\bstartMember\b.*'(@quorate\/server|\.\/start-member\.ts|.*\/embed\/.*)';$/m.test(code)) return code;
  return `${code.replace(/\bstartMember\(/g, 'startInMemoryByDefault(')}
function startInMemoryByDefault(options = {}) {
  return startMember({ inMemory: !options.dataDir && !options.flags?.['data-dir'], ...options });
}
`;
}

/** A skipped test counts as failed, except those that we skip, and one that runs only against etcd. */
function isFailure({ status, fullName }: { readonly status: string; readonly fullName: string }): boolean {
  const isExcused =
    expectedFailures.some(({ skips }) => skips && fullName.startsWith(skips)) ||
    /^a watch that etcd's proxy/.test(fullName);
  return status === 'failed' || (status !== 'passed' && !isExcused);
}

/** Whether a file has checks, commands or data. Other helpers only start programs, or carry requests. */
function statesSomething(file: string, code: string): boolean {
  return /\/(steps|testdata)\/|\.test\.ts$/.test(file) || /\b(expect|assert)\b/.test(code);
}

/** Node.js loads the build itself, as it does for users. Timeouts are generous, because earlier ones were not. */
function configOf(include: readonly string[]): object {
  const namesTools = include.some((file) => file.startsWith('apps/ctl/'));
  return {
    resolve: { alias: { '@quorate/real-etcd': inRepository('tools/real-etcd/src/index.ts') } },
    test: {
      include,
      testNamePattern: `^${expectedFailures.map(({ skips }) => (skips ? `(?!${skips})` : '')).join('')}`,
      setupFiles: [inRepository('vitest.seed.ts')],
      globalSetup: namesTools ? ['apps/ctl/src/e2e/tool-names.ts'] : [],
      server: { deps: { external: [/\/dist\//] } },
      maxWorkers: 2,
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
