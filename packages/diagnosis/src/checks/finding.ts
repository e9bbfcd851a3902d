import { type AdviceKey, adviceOf, type ConditionName, conditionOf, conditions } from '../conditions/conditions.ts';
import type { Alarm } from './cluster-view.ts';

/** Something that an operator should know, with advice on how to fix it. */
export type Finding = Grade & {
  readonly text: string;
  /** A shell command that helps. */
  readonly command?: string;
  /** The alarm that was raised, if that is the problem; one of them, if several members have raised it. */
  readonly alarm?: Alarm;
};

/** Every problem is one of the conditions. `unchecked`: a check could not run, so a problem may be hidden. */
type Grade =
  | { readonly level: 'critical' | 'warning' | 'unchecked' | 'note'; readonly condition: ConditionName }
  | { readonly level: 'unchecked' | 'note'; readonly condition?: ConditionName | undefined };

/** A finding that says what was seen, followed by the consequence and the advice of its condition. */
export function found(level: Finding['level'], key: AdviceKey, seen: string, command?: string): Finding {
  const condition = conditionOf(key);
  const text = `${seen} ${conditions[condition].consequence} ${adviceOf(key)}`.replaceAll('`', '"');
  return { level, condition, text, ...(command !== undefined && { command }) };
}
