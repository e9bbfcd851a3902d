import type { Condition } from './condition.ts';
import { ofBackups } from './of-backups.ts';
import { ofData } from './of-data.ts';
import { ofQuorum } from './of-quorum.ts';
import { ofResources } from './of-resources.ts';
import { ofRestarts } from './of-restarts.ts';

/** With the exact type of each text, from which the keys and the details of advice follow. */
export const all = { ...ofQuorum, ...ofResources, ...ofRestarts, ...ofData, ...ofBackups };

export type ConditionName = keyof typeof all;

/**
 * Everything that can be wrong with a cluster. Each problem that `doctor` and the console report names one of these.
 * The alert rules and the manual's table are generated from them, and each has a scenario in `tools/e2e`.
 */
export const conditions: Readonly<Record<ConditionName, Condition>> = all;
