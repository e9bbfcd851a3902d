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

/** Something that an operator should know. Only {@link found} and {@link noted} make one. */
export type { Finding };

class Finding {
  readonly level: Level;
  readonly condition: ConditionName | undefined;
  /** What was seen, followed by the catalogue's advice. */
  readonly text: string;
  /** The start of `text` that only states facts. It may be empty. */
  readonly seen: string;
  /** The flags to copy from `text`, if the advice has a list of them. */
  readonly flags: string | undefined;
  /** A shell command that helps. */
  readonly command: string | undefined;
  /** The alarm that was raised, if that is the problem; one of them, if several members have raised it. */
  readonly alarm: Alarm | undefined;
  /** Keeps object literals, and copies with another text, from passing as findings. */
  declare protected readonly isFromCatalogue: true;

  constructor(level: Level, steps: readonly Advice[], seen: string, command?: string, alarm?: Alarm) {
    const [first] = steps;
    this.level = level;
    this.condition = first && conditionOf(first);
    const consequence = this.condition && first === this.condition && conditions[this.condition].consequence;
    this.text = [seen, consequence, adviceOf(...steps)].filter(Boolean).join(' ');
    this.seen = seen;
    [this.flags] = steps.flatMap((step) => (typeof step === 'object' && 'flags' in step ? [step.flags] : []));
    this.command = command;
    this.alarm = alarm;
  }
}

/** A finding with advice. `seen` only states facts. */
export function found<Of extends Level>(
  level: Of,
  advice: AdviceAt<Of> | Steps<AdviceAt<Of>>,
  seen: string,
  command?: string,
  alarm?: Alarm,
): Finding {
  return new Finding(level, [advice].flat() as Advice[], seen, command, alarm);
}

/** A finding that needs no advice. */
export function noted(level: Harmless, seen: string, command?: string): Finding {
  return new Finding(level, [], seen, command);
}
