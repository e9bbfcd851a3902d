import type { Finding, Repository } from '../repository/repository.ts';

type Exports = Readonly<Record<string, unknown>>;

interface Manifest {
  readonly exports?: Exports;
  readonly publishConfig?: { readonly exports?: Exports };
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

/**
 * Checks the `internal` entry points, which may change in any release. Each must be published, a package that imports
 * one must depend on that exact version, and examples and documents must not import any.
 */
export function internalEntryPoints(repository: Repository): Finding[] {
  const findings = new Map<string, Finding>();
  const report = (path: string, problem: string) => findings.set(path + problem, { path, line: 0, problem });
  for (const path of repository.paths.filter((path) => /\.(ts|md)$/.test(path))) {
    const imported = [...repository.text(path).matchAll(/(?:from |import\()'(@quorate\/[\w-]+)\/internal[/']/g)];
    if (imported.length > 0 && /^examples\/|\.md$/.test(path)) report(path, 'shows users an internal entry point');
    const [, folder] = /^((?:packages|apps)\/[^/]+)\/src\/.*\.ts$/.exec(path) ?? [];
    const isEntryPoint = path === `${folder}/src/internal.ts`;
    if (folder === undefined || (imported.length === 0 && !isEntryPoint)) continue;
    const manifestPath = `${folder}/package.json`;
    const manifest: Manifest = JSON.parse(repository.text(manifestPath));
    if (isEntryPoint && ![manifest.exports, manifest.publishConfig?.exports].every((all) => all?.['./internal'])) {
      report(manifestPath, 'needs ./internal in both exports and publishConfig.exports');
    }
    if (/\.(test|bench)\.ts$|\/testdata\//.test(path)) continue;
    for (const [, name = ''] of imported) {
      const range = manifest.dependencies?.[name] ?? manifest.peerDependencies?.[name];
      // pnpm publishes `workspace:*` as the exact version.
      if (range !== undefined && range !== 'workspace:*') {
        report(manifestPath, `imports ${name}/internal, so it needs "workspace:*" for it, here and in pnpm-lock.yaml`);
      }
    }
  }
  return [...findings.values()];
}
