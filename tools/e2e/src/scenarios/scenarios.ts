import type { Scenario } from './suite/scenario.ts';
import { filesAndSettings } from './topics/files-and-settings.ts';
import { names } from './topics/names.ts';

/** All scenarios. */
export const scenarios: readonly Scenario[] = [...names, ...filesAndSettings];
