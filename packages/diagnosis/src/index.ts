export type { ConditionName } from './conditions/conditions.ts';
