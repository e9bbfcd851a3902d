import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A module that programs can import from a published package. */
export interface EntryPoint {
  /** The report's name: the package's, and the module's if it is not the main one, such as `client-testing`. */
  readonly name: string;
  /** The package's folder. */
  readonly folder: string;
  /** The path of the module's declarations, which the build writes. */
  readonly declarations: string;
}

interface Manifest {
  readonly name: string;
  readonly internal?: boolean;
  readonly exports?: Readonly<Record<string, { readonly types?: string }>>;
}

/** Lists the modules of all public packages in a checkout that their READMEs show. */
export function entryPoints(root: string): readonly EntryPoint[] {
  return ['packages', 'apps'].flatMap((parent) =>
    readdirSync(join(root, parent))
      .sort()
      .flatMap((child) => entryPointsOf(join(root, parent, child))),
  );
}

function entryPointsOf(folder: string): readonly EntryPoint[] {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  if (manifest.internal === true) return [];
  const packageName = manifest.name.replace('@quorate/', '');
  const readme = readFileSync(join(folder, 'README.md'), 'utf8');
  return Object.entries(manifest.exports ?? {}).flatMap(([path, { types }]) =>
    types === undefined || !readme.includes(path.replace('.', packageName))
      ? []
      : [{ name: path.replace('.', packageName).replaceAll('/', '-'), folder, declarations: join(folder, types) }],
  );
}
