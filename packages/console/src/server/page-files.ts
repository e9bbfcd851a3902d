import { extname } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { readPageFolder } from './page-folder.ts';

const compress = promisify(gzip);

const mediaTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/** A file of the built page. */
export interface PageFile {
  readonly mediaType: string;
  readonly bytes: Uint8Array;
  readonly gzipped: Uint8Array;
}

let loaded: Promise<ReadonlyMap<string, PageFile>> | undefined;

/** The files of the page by relative path, read only once. Rejects if the page has not been built. */
export function pageFiles(): Promise<ReadonlyMap<string, PageFile>> {
  loaded ??= load().catch((error: unknown) => {
    loaded = undefined;
    throw error;
  });
  return loaded;
}

async function load(): Promise<ReadonlyMap<string, PageFile>> {
  const files = (await readPageFolder()).flatMap(({ name, bytes }) => {
    const mediaType = mediaTypes[extname(name)];
    return mediaType === undefined ? [] : [{ name, mediaType, bytes }];
  });
  return new Map(
    await Promise.all(
      files.map(async ({ name, mediaType, bytes }) => {
        return [name, { mediaType, bytes, gzipped: await compress(bytes, { level: 9 }) }] as const;
      }),
    ),
  );
}
