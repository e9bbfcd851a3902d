import { readdir, readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * The build output folder of the page. The relative path is the same from `src/server` and from `dist/server`. Throws
 * in a CommonJS bundle.
 */
function pageFolder(): string {
  return fileURLToPath(new URL('../../dist/page/', import.meta.url));
}

/**
 * Reads all files of the built page, with their relative paths. This is a separate module, because the single
 * executable embeds the page and replaces this module with another. Rejects if the page has not been built.
 */
export async function readPageFolder(): Promise<readonly { readonly name: string; readonly bytes: Uint8Array }[]> {
  const folder = pageFolder();
  const names = (await readdir(folder, { recursive: true })).filter((name) => extname(name) !== '');
  return Promise.all(
    names.map(async (name) => ({ name: name.replaceAll('\\', '/'), bytes: await readFile(join(folder, name)) })),
  );
}
