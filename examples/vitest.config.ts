import { defineConfig } from 'vitest/config';

// The examples run against the built packages, as they do for readers.
export default defineConfig({ test: { include: ['examples.long.test.ts'], testTimeout: 90_000, maxWorkers: 3 } });
