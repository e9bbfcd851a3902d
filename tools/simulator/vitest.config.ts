import { mergeConfig } from 'vitest/config';
import shared, { withoutVite } from '../../vitest.shared.ts';

export default mergeConfig(shared, { test: withoutVite });
