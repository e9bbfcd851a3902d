import type { Fault } from './fault.ts';
import { ofBackups } from './of-backups.ts';
import { ofData } from './of-data.ts';
import { ofQuorum } from './of-quorum.ts';
import { ofResources } from './of-resources.ts';
import { ofRestarts } from './of-restarts.ts';

/** At least one for each condition of the catalogue, and for each of its alerts. */
export const faults: readonly Fault[] = [...ofQuorum, ...ofResources, ...ofRestarts, ...ofData, ...ofBackups];
