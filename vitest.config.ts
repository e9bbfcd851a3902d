import { defineConfig, mergeConfig } from 'vitest/config';
import shared from './vitest.shared.ts';

/**
 * The tests of `npm test`: the short ones of all packages. They share two processes, in which each source is loaded
 * once.
 */
export default mergeConfig(
  shared,
  defineConfig({
    test: {
      include: ['{packages,apps,tools}/*/src/**/*.test.ts', 'scripts/qualify/*.test.ts'],
      exclude: ['**/*.long.test.ts'],
      isolate: false,
      maxWorkers: 2,
    },
  }),
);
