import { defineConfig } from 'vitest/config';

const conditions = ['@quorate/source', 'node', 'import', 'default'];

/** Every package's tests run on the sources of its neighbours, so that no build is needed before them. */
export default defineConfig({
  resolve: { conditions },
  ssr: { resolve: { conditions, externalConditions: ['node', 'import', 'default'] } },
  test: {
    environment: 'node',
    include: ['src/**/*.test.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    passWithNoTests: true,
    // Four files at a time, although there may be only two processors: long tests wait for servers much of the time.
    // Vitest takes this number from each project, and by default runs one file at a time on such a machine.
    maxWorkers: 4,
    // A program that has to start first takes longer than the second that is the default.
    expect: { poll: { timeout: 30_000 } },
    // Real processes share two cores in continuous integration, and one that is starved for a moment is no failure.
    retry: process.env.CI ? 1 : 0,
  },
});
