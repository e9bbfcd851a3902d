import { mergeConfig } from 'vitest/config';
import shared, { withoutVite } from '../../vitest.shared.ts';

/** Several clusters share the processors, so a test that takes half a minute alone may take minutes. */
export default mergeConfig(shared, { test: { ...withoutVite, testTimeout: 300_000 } });
