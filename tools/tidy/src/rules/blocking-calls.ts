import { basename } from 'node:path';
import { blankComments } from '../repository/blank-comments.ts';
import { type Finding, findLines, type Repository } from '../repository/repository.ts';
import { isSource, isTestCode } from '../repository/source-kind.ts';

const listPath = 'packages/node-ports/src/blocking-calls.ts';

/** Code that never runs in a member's process. All other code of packages and apps counts, also in a new folder. */
const elsewhere =
  /^(packages\/(client|ctl)|apps\/ctl|apps\/console\/src\/page|apps\/server\/src\/local-cluster|packages\/protocol\/src\/testing)\//;

/** Calls that are named like blocking ones, but only compute, with the limit on their input. */
const computations: Readonly<Record<string, string>> = {
  'compression.ts gzipSync': 'up to 16 KiB',
  'compression.ts gunzipSync': 'up to 16 KiB',
  'node-random.ts randomFillSync': 'ids and tokens',
  'encryption-key.ts hkdfSync': 'one key',
  'create-certificate.ts generateKeyPairSync': 'one key on P-256',
  'bcrypt-passwords.ts hashSync': 'one password in an entry of etcd 3.4, which every member must hash as it applies it',
};

/** Files whose calls are in the source text of another thread. */
const threads = ['packages/node-ports/src/file-thread.ts', 'packages/node-ports/src/names-in-pages.ts'];

/** Node's modules with blocking calls are the only source of these names: `node:fs`, `node:zlib` and the like. */
const nodeModules = ['fs', 'child_process', 'zlib', 'crypto'].map((name) => process.getBuiltinModule(name) as object);
const names = [...nodeModules.flatMap(Object.keys).filter((name) => name.endsWith('Sync')), 'hashSync', 'verifySync'];
const blockingCall = new RegExp(String.raw`(?:\b(\w+)\s*\.)?\b(${names.join('|')})\b|\bAtomics\.wait\b`, 'g');

/**
 * Finds calls that block a member's thread outside the list in `node-ports`, entries of that list without a reason, and
 * files that use an entry which does not name them.
 */
export function blockingCalls(repository: Repository): Finding[] {
  const list = repository.text(listPath);
  const entries = [...list.matchAll(/(?:\/\*\*((?:[^*]|\*(?!\/))*)\*\/\n)?export (?:const|function) (\w+)/g)].map(
    ([, comment = '', name = '']) => {
      const [reason = '', users = ''] = comment.split('Used by:');
      return { name, hasReason: /\w/.test(reason), users: users.match(/[\w-]+\.ts/g) ?? ([] as string[]) };
    },
  );
  const paths = repository.paths.filter(
    (path) => isSource(path) && !isTestCode(path) && /^(packages|apps)\/[^/]+\/src\//.test(path) && path !== listPath,
  );
  const findings: Finding[] = [];
  const used = new Set<string>();
  for (const path of paths.filter((path) => !elsewhere.test(path))) {
    const text = repository.text(path).replace(threads.includes(path) ? /(?<=Source = `)[^`]*/ : /^/, blank);
    if (!/Sync\b|Atomics|blocking/.test(text)) continue;
    const code = blankComments(text);
    const file = basename(path);
    const imported = /\{([^}]*)\} from '(?:@quorate\/node-ports\/blocking|\.\/blocking-calls\.ts)'/.exec(text);
    const own = entries.filter(({ name }) => imported?.[1]?.match(/\w+/g)?.includes(name));
    for (const { name, users } of own) {
      used.add(`${name} ${file}`);
      if (!users.includes(file)) findings.push({ path, line: 0, problem: `${listPath} does not name it at ${name}` });
    }
    const isAllowed = (entry: string | undefined, call: string | undefined) =>
      own.some(({ name }) => name === entry) || `${file} ${call}` in computations;
    const rest = code.replace(blockingCall, (match, entry, call) => (isAllowed(entry, call) ? blank(match) : match));
    const problem = (call: string) => `${call} blocks the thread: use its promise, or add it to ${listPath}`;
    findings.push(...findLines(path, rest, new RegExp(blockingCall.source), problem));
  }
  for (const { name, hasReason, users } of entries) {
    const report = (problem: string) => findings.push({ path: listPath, line: 0, problem });
    if (!hasReason) report(`${name} has no reason`);
    for (const file of users) if (!used.has(`${name} ${file}`)) report(`${file} does not use ${name}`);
  }
  return findings;
}

/** Keeps the numbers of later lines. */
function blank(text: string): string {
  return text.replace(/[^\n]/g, '');
}
