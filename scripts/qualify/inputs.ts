import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { lstatSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Part, scopes } from './parts.ts';

/** Everything that the result of a part depends on, apart from the machine. */
export interface Inputs {
  readonly fingerprint: string;
  /** A file among them that has been written or deleted since the fingerprint was taken. */
  findChange(): string | undefined;
}

/** A task in the output of `turbo run --dry=json`. */
interface Task {
  readonly task: string;
  readonly hash: string;
  /** The hash of each file, by its path. */
  readonly inputs: Readonly<Record<string, string>>;
}

/** Lets turbo hash the files in the repository `root`, and returns the inputs that parts have at this time. */
export function readInputs(root: string): (part: Part) => Inputs {
  const env = { ...process.env, DO_NOT_TRACK: '1' };
  const output = (program: string, ...words: string[]) =>
    execFileSync(program, words, { cwd: root, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 28 });
  const turbo = join(import.meta.dirname, '../../node_modules/.bin/turbo');
  const tasks: Task[] = JSON.parse(
    output(turbo, 'run', '--dry=json', ...scopes.map((name) => `qualify:${name}`)),
  ).tasks;
  const taskOf = (scope: Part['scope']) => {
    const found = tasks.find(({ task }) => task === `qualify:${scope}`);
    if (found === undefined) throw new Error(`turbo.json has no task //#qualify:${scope}`);
    return found;
  };
  const hashes = taskOf('repository').inputs;
  const paths = Object.keys(hashes);
  const writtenMs = (path: string) => lstatSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs;
  const atStart = new Map(paths.map((path) => [path, writtenMs(path)]));
  const explained = output('git', 'log', '--format=%(trailers:key=Explains,valueonly)').split(/[\s,]+/);
  const committed = output('git', 'rev-parse', 'HEAD^{tree}');

  return (part) => {
    const { name, scope, reads = [] } = part;
    const task = taskOf(scope);
    const documents = documentsNamedIn(reads.map((path) => join(root, path)));
    const own = paths.filter((path) => reads.includes(path) || documents.has(path.replace(/.*\//, '')));
    const facts = [
      part,
      task.hash,
      own.map((path) => [path, hashes[path]]),
      // Some of these parts clone the repository, and get what is committed.
      scope === 'repository' && committed,
      explained.filter((word) => word === name).length,
    ];
    return {
      fingerprint: hash('sha256', JSON.stringify(facts)).slice(0, 16),
      findChange: () => [...Object.keys(task.inputs), ...own].find((path) => writtenMs(path) !== atStart.get(path)),
    };
  };
}

/** The names of the Markdown files that end a string in these sources, or in one that they import by its path. */
function documentsNamedIn(paths: readonly string[]): Set<string> {
  const sources = new Set(paths.filter((path) => path.endsWith('.ts')));
  const names = new Set<string>();
  for (const source of sources) {
    // Programs in strings import files that do not exist.
    const text = lstatSync(source, { throwIfNoEntry: false }) ? readFileSync(source, 'utf8') : '';
    for (const [name] of text.matchAll(/[\w-]+\.md(?=['"]|`[,)])/g)) names.add(name);
    for (const [path] of text.matchAll(/(?<=(from |import[ (])')\.[^']+\.ts(?=')/g)) {
      sources.add(join(dirname(source), path));
    }
  }
  return names;
}
