import type { Scenario } from './suite/scenario.ts';
import { filesAndSettings } from './topics/files-and-settings.ts';
import { names } from './topics/names.ts';
import { newAddresses } from './topics/new-addresses.ts';
import { recovery } from './topics/recovery.ts';

/** All scenarios. */
export const scenarios: readonly Scenario[] = [...names, ...recovery, ...newAddresses, ...filesAndSettings];
