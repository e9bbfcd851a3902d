import { type Advice, adviceOf, conditionOf, type Steps } from '../conditions/advice.ts';
import { type ConditionName, conditions } from '../conditions/conditions.ts';
import type { Alarm } from './cluster-view.ts';

/** `unchecked`: a check could not run, so a problem may be hidden. */
type Harmless = 'unchecked' | 'note';
type Level = 'critical' | 'warning' | Harmless;

/** Every problem is one of the conditions. */
type AdviceAt<Of extends Level> = [Of] extends [Harmless]
  ? Advice
  : Exclude<Advice, `hint/${string}` | { readonly key: `hint/${string}` }>;

/** A step of a procedure: what to do, and the command or the flags for it. */
export interface PlannedStep {
  readonly advice: readonly Advice[];
  readonly command?: string;
}

/** One command, or the steps of a procedure. */
type Remedy = string | readonly PlannedStep[];

/** Something that an operator should know. Only {@link found} and {@link noted} make one. */
export type { Finding };

class Finding {
  readonly level: Level;
  readonly condition: ConditionName | undefined;
  /** What was seen, followed by the catalogue's advice. */
  readonly text: string;
  /** The start of `text` that only states facts. It may be empty. */
  readonly seen: string;
  /** A shell command that helps. */
  readonly command: string | undefined;
  /** What to do in order, if one command is not enough. */
  readonly steps: readonly { readonly text: string; readonly command?: string }[];
  /** The alarm that was raised, if that is the problem; one of them, if several members have raised it. */
  readonly alarm: Alarm | undefined;
  /** Keeps object literals, and copies with another text, from passing as findings. */
  declare protected readonly isFromCatalogue: true;

  constructor(level: Level, steps: readonly Advice[], seen: string, remedy: Remedy = [], alarm?: Alarm) {
    const [first] = steps;
    this.level = level;
    this.condition = first && conditionOf(first);
    const consequence = this.condition && first === this.condition && conditions[this.condition].consequence;
    this.text = [seen, consequence, adviceOf(...steps)].filter(Boolean).join(' ');
    this.seen = seen;
    this.command = typeof remedy === 'string' ? remedy : undefined;
    const plan = typeof remedy === 'string' ? [] : remedy;
    this.steps = plan.map(({ advice, ...rest }) => ({ text: adviceOf(...advice), ...rest }));
    this.alarm = alarm;
  }
}

/** A finding with advice. `seen` only states facts. */
export function found<Of extends Level>(
  level: Of,
  advice: AdviceAt<Of> | Steps<AdviceAt<Of>>,
  seen: string,
  remedy?: Remedy,
  alarm?: Alarm,
): Finding {
  return new Finding(level, [advice].flat() as Advice[], seen, remedy, alarm);
}

/** A finding that needs no advice. */
export function noted(level: Harmless, seen: string, command?: string): Finding {
  return new Finding(level, [], seen, command);
}
