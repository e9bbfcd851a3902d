import { writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

/**
 * Loaded before everything else (`node --import`). Hands Node the changed sources in place of the files. Vitest reads
 * files itself, so `vitest.shared.ts` does the same there.
 */
const { sources = {}, loadedPath } = JSON.parse(process.env.QUORATE_MUTANT ?? '{}');

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    const source = url.startsWith('file:') ? sources[fileURLToPath(url)] : undefined;
    if (source === undefined) return loaded;
    if (loadedPath) writeFileSync(loadedPath, '');
    return { ...loaded, source };
  },
});
