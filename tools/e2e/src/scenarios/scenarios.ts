import { scenarioOf } from './signals/fault.ts';
import { faults } from './signals/faults.ts';
import { healthy } from './signals/healthy.ts';
import type { Scenario } from './suite/scenario.ts';
import { chart, held, kubeadm } from './suite/setups.ts';
import { disks } from './topics/disks.ts';
import { filesAndSettings } from './topics/files-and-settings.ts';
import { heldVersion } from './topics/held-version.ts';
import { leases } from './topics/leases.ts';
import { links } from './topics/links.ts';
import { nameServers } from './topics/name-servers.ts';
import { names } from './topics/names.ts';
import { networks } from './topics/networks.ts';
import { newAddresses } from './topics/new-addresses.ts';
import { olderCopies } from './topics/older-copies.ts';
import { options } from './topics/options.ts';
import { origins } from './topics/origins.ts';
import { recovery } from './topics/recovery.ts';
import { spellings } from './topics/spellings.ts';
import { surroundings } from './topics/surroundings.ts';

/** No option of ours may spoil a recovery, so each runs again as we deploy members. */
const deployed = [chart, kubeadm].flatMap((setup) =>
  [...recovery, ...options]
    .filter((each) => !each.setup)
    .map((each) => ({ ...each, name: `${each.name}, ${setup.label}`, setup, isVariation: true })),
);

/** Everybody who comes from etcd 3.5 recovers with its version held. */
const whileHeld = [...recovery, ...olderCopies, ...options]
  .filter(({ foundsAnew }) => !foundsAnew)
  .map((each) => {
    const setup = held(each.setup);
    return { ...each, name: `${each.name}, ${setup.label}`, setup, isVariation: true };
  });

/** All scenarios. */
export const scenarios: readonly Scenario[] = [
  ...names,
  ...nameServers,
  ...spellings,
  ...recovery,
  ...olderCopies,
  ...origins,
  ...options,
  ...deployed,
  ...heldVersion,
  ...whileHeld,
  ...newAddresses,
  ...filesAndSettings,
  ...networks,
  ...links,
  ...disks,
  ...leases,
  ...surroundings,
  ...faults.map(scenarioOf),
  healthy,
];
