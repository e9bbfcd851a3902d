import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** What the build leaves out of a package: tests, and what helps them. */
const unpublished = /\.(test|bench)\.tsx?$|\/src\/(.*\/testdata|testdata|e2e|bench|mutations|simulation|traces)\//;

/** The imports and re-exports that remain when types are stripped. Biome has formatted them all alike. */
const staticImport = /^(?:import|export) (?!type )(?:([\w\s,*{}$]+?) from )?'([^']+)';/gm;
const dynamicImport = /\b(?:import|vi\.mock)\('([^']+)'/g;

interface Import {
  readonly from: string;
  /** Each name in the imported module, with what the importer calls it. `*` stands for the whole module. */
  readonly names: readonly (readonly [name: string, alias: string])[];
}

/** Knows which names in the sources of a checkout are exported by its packages, and which tests need no others. */
export class PublicNames {
  /** The folders of the published packages, from the root. */
  readonly packages: readonly string[];
  /** For each source with public names, a statement for each that exports it from its package. */
  readonly #exports = new Map<string, Map<string, string>>();
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
    this.packages = ['packages', 'apps'].flatMap((parent) =>
      readdirSync(join(root, parent)).map((child) => `${parent}/${child}`),
    );
    for (const folder of this.packages) {
      const { name, exports = {} } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
      for (const [path, conditions] of Object.entries<Record<string, string>>(exports)) {
        const source = conditions['@quorate/source'];
        if (source && !path.startsWith('./internal')) this.#addEntry(join(folder, source), join(name, path));
      }
    }
  }

  /** Whether a file becomes part of a package. */
  isSource(file: string): boolean {
    const helpsTests = unpublished.test(file) || /^packages\/(?!client\/)[^/]+\/src\/testing\//.test(file);
    return /^(packages|apps)\/[^/]+\/src\/.*\.tsx?$/.test(file) && !helpsTests;
  }

  /** A module with the public names of a source, taken from the installed packages. */
  replacementOf(source: string): string {
    return [...(this.#exports.get(source)?.values() ?? [])].join('\n');
  }

  /** A test and the helpers that it imports. Undefined if any of them needs a name that is not public. */
  filesOf(test: string): readonly string[] | undefined {
    const files = new Set([test]);
    for (const file of files) {
      for (const { from, names } of this.#importsOf(file)) {
        if (/^@quorate\/[^/]+\/internal/.test(from)) return undefined;
        if (!from.startsWith('.')) continue;
        const imported = join(dirname(file), from);
        const known = this.#exports.get(imported);
        if (!this.isSource(imported)) files.add(imported);
        else if (!known?.has('*') && !names.every(([name]) => known?.has(name))) return undefined;
      }
    }
    return [...files].filter((file) => existsSync(join(this.#root, file)));
  }

  #addEntry(entry: string, module: string): void {
    this.#exports.set(entry, new Map([['*', `export * from '${module}';`]]));
    for (const { from, names } of this.#importsOf(entry, 'export')) {
      if (!from.startsWith('.')) continue;
      const source = join(dirname(entry), from);
      const known = this.#exports.get(source) ?? new Map<string, string>();
      for (const [name, alias] of names) known.set(name, `export { ${alias} as ${name} } from '${module}';`);
      this.#exports.set(source, known);
    }
  }

  #importsOf(file: string, keyword = ''): readonly Import[] {
    const path = join(this.#root, file);
    const code = /\.tsx?$/.test(file) && existsSync(path) ? readFileSync(path, 'utf8') : '';
    const whole = [['*', '*']] as const;
    const statements = [...code.replaceAll(/^\s*\/\/.*$/gm, '').matchAll(staticImport)];
    return [
      ...statements
        .filter(([statement]) => statement.startsWith(keyword))
        .map(([, clause = '', from = '']) => ({ from, names: clause.startsWith('{') ? namesIn(clause) : whole })),
      ...(keyword ? [] : [...code.matchAll(dynamicImport)]).map(([, from = '']) => ({ from, names: whole })),
    ];
  }
}

function namesIn(clause: string): Import['names'] {
  const specifiers = clause.split(/\s*[{},]\s*/).filter((each) => each !== '' && !each.startsWith('type '));
  return specifiers.map((specifier) => {
    const [name = '', alias = name] = specifier.split(' as ');
    return [name, alias];
  });
}
