import type { Scenario } from './suite/scenario.ts';
import { disks } from './topics/disks.ts';
import { filesAndSettings } from './topics/files-and-settings.ts';
import { names } from './topics/names.ts';
import { networks } from './topics/networks.ts';
import { newAddresses } from './topics/new-addresses.ts';
import { recovery } from './topics/recovery.ts';
import { surroundings } from './topics/surroundings.ts';

/** All scenarios. */
export const scenarios: readonly Scenario[] = [
  ...names,
  ...recovery,
  ...newAddresses,
  ...filesAndSettings,
  ...networks,
  ...disks,
  ...surroundings,
];
