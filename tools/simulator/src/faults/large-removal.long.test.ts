import { expect, it } from 'vitest';
import { fewClients } from '../mutants/mutant.ts';
import { leaseDrills } from '../run/settings.ts';
import { simulate } from '../run/simulate.ts';

it.each(['large revocation', 'large deletion'] as const)(
  'a %s on slow disks costs no leader, lease or event',
  async (drill) => {
    const settings = { ...fewClients, faultsMs: 0, leaseDrill: leaseDrills.indexOf(drill) + 1 };
    const { violation, marks } = await simulate({ seed: 1, settings });
    expect(violation).toBeUndefined();
    expect(marks.get('changes are published over several turns')).toBeGreaterThanOrEqual(3);
  },
);
