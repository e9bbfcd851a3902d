import { mergeConfig } from 'vitest/config';
import shared, { withoutVite } from '../../vitest.shared.ts';

/** Two documents at a time: each has a machine of its own, and waits for its servers much of the time. */
export default mergeConfig(shared, {
  test: { ...withoutVite, maxConcurrency: 2, testTimeout: 240_000, hookTimeout: 300_000 },
});
