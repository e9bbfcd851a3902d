import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';

const conditions = ['@quorate/source', 'node', 'import', 'default'];

/** Set by `npm run mutate`: the sources to test in place of the files. */
const mutant = process.env.QUORATE_MUTANT && JSON.parse(process.env.QUORATE_MUTANT);

const mutantPlugin: Plugin = {
  name: 'mutant',
  enforce: 'pre',
  // Vitest's cache knows a file by its text on the disk.
  configureVitest: ({ defineCacheKeyGenerator }) => defineCacheKeyGenerator(({ id }) => !(id in mutant.sources) && ''),
  load(path) {
    if (!(path in mutant.sources)) return undefined;
    writeFileSync(mutant.loadedPath, '');
    return mutant.sources[path];
  },
};

/** For tests that mock no modules: Node.js loads the sources itself, which takes a fifth less processor time. */
export const withoutVite = {
  execArgv: ['--conditions=@quorate/source'],
  experimental: { viteModuleRunner: false, nodeLoader: false },
};

/** Every package's tests run on the sources of its neighbours, so that no build is needed before them. */
export default defineConfig({
  plugins: mutant ? [mutantPlugin] : [],
  resolve: { conditions },
  ssr: { resolve: { conditions, externalConditions: ['node', 'import', 'default'] } },
  test: {
    environment: 'node',
    include: ['src/**/*.test.ts'],
    setupFiles: [join(import.meta.dirname, 'vitest.seed.ts')],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    passWithNoTests: true,
    // Three files at a time, although there may be only two processors: long tests wait for servers much of the time.
    // Vitest takes this number from each project, and by default runs one file at a time on such a machine.
    // With many cases they also compute, and three files leave a member too little time to answer.
    maxWorkers: process.env.QUORATE_CASES === 'many' ? 2 : 3,
    // Each concurrent test may run a cluster. With more of them, members take over ten seconds to respond.
    maxConcurrency: 3,
    // A program that has to start first takes longer than the second that is the default.
    expect: { poll: { timeout: 30_000 } },
  },
});
