import type { Condition } from './condition.ts';
import { ofBackups } from './of-backups.ts';
import { ofData } from './of-data.ts';
import { ofQuorum } from './of-quorum.ts';
import { ofResources } from './of-resources.ts';

const all = { ...ofQuorum, ...ofResources, ...ofData, ...ofBackups };

export type ConditionName = keyof typeof all;

/**
 * Everything that can be wrong with a cluster. Each problem that `doctor` and the console report names one of these.
 * The alert rules and the manual's table are generated from them, and each has a scenario in `tools/e2e`.
 */
export const conditions: Readonly<Record<ConditionName, Condition>> = all;

/** A condition, or one of its cases. */
export type AdviceKey = {
  [Name in ConditionName]:
    | Name
    | ((typeof all)[Name] extends { cases: infer Cases } ? `${Name}/${keyof Cases & string}` : never);
}[ConditionName];

export function conditionOf(key: AdviceKey): ConditionName {
  return key.split('/')[0] as ConditionName;
}

/** What to do, as plain text for a terminal or a log. */
export function adviceOf(key: AdviceKey): string {
  const { advice, cases } = conditions[conditionOf(key)];
  return (cases?.[key.split('/')[1] ?? ''] ?? advice).replaceAll('`', '"');
}
