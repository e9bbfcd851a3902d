import type { Finding, Repository } from '../repository/repository.ts';

interface Manifest {
  readonly name: string;
  readonly internal?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/**
 * Internal packages may change in any release. So whoever depends on one needs that exact version, and no document or
 * example imports one.
 */
export function internalPackages(repository: Repository): Finding[] {
  const manifests = repository.paths
    .filter((path) => /^(packages|apps)\/[^/]+\/package\.json$/.test(path))
    .map((path) => ({ path, ...(JSON.parse(repository.text(path)) as Manifest) }));
  const documents = repository.paths.filter((path) => /^examples\/|(?<!\.api)\.md$/.test(path));
  return manifests
    .filter(({ internal }) => internal)
    .flatMap(({ name, path: own }) => [
      // pnpm publishes `workspace:*` as the exact version.
      ...manifests
        .filter(({ dependencies }) => (dependencies?.[name] ?? 'workspace:*') !== 'workspace:*')
        .map(({ path }) => ({ path, line: 0, problem: `needs "workspace:*" for ${name}, which is internal` })),
      ...documents
        .filter((path) => path !== own.replace('package.json', 'README.md'))
        .filter((path) => new RegExp(`from '${name}['/]`).test(repository.text(path)))
        .map((path) => ({ path, line: 0, problem: `imports ${name}, which is internal` })),
    ]);
}
