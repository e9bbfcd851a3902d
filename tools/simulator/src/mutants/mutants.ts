import { backupMutants } from './backup-mutants.ts';
import { blindMutants } from './blind-mutants.ts';
import { clientMutants } from './client-mutants.ts';
import { comebackMutants } from './comeback-mutants.ts';
import { doctorMutants } from './doctor-mutants.ts';
import { durabilityMutants } from './durability-mutants.ts';
import { etcdMutants } from './etcd-mutants.ts';
import { failoverMutants } from './failover-mutants.ts';
import { leaseMutants } from './lease-mutants.ts';
import { memoryMutants } from './memory-mutants.ts';
import type { Mutant } from './mutant.ts';
import { otherMutants } from './other-mutants.ts';
import { pauseMutants } from './pause-mutants.ts';
import { proxyMutants } from './proxy-mutants.ts';
import { repairMutants } from './repair-mutants.ts';
import { replacementMutants } from './replacement-mutants.ts';
import { sharingMutants } from './sharing-mutants.ts';
import { steeringMutants } from './steering-mutants.ts';
import { stressMutants } from './stress-mutants.ts';

/** The table of known bugs. The checks must detect every one. */
export const mutants: readonly Mutant[] = [
  ...etcdMutants,
  ...otherMutants,
  ...blindMutants,
  ...durabilityMutants,
  ...stressMutants,
  ...comebackMutants,
  ...steeringMutants,
  ...pauseMutants,
  ...memoryMutants,
  ...failoverMutants,
  ...leaseMutants,
  ...sharingMutants,
  ...backupMutants,
  ...repairMutants,
  ...replacementMutants,
  ...clientMutants,
  ...proxyMutants,
  ...doctorMutants,
];
