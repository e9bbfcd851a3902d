import { writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';

/**
 * Loaded before everything else (`node --import`). Hands Node the mutated source in place of the file. Vitest reads
 * files itself, so `vitest.shared.ts` does the same there.
 */
const { path, source, loadedPath } = JSON.parse(process.env.QUORATE_MUTANT ?? '{}');

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (path === undefined || url !== pathToFileURL(path).href) return loaded;
    writeFileSync(loadedPath, '');
    return { ...loaded, source };
  },
});
