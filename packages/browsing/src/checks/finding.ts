import type { Alarm } from './cluster-view.ts';

/** Something that an operator should know, with advice on how to fix it. */
export interface Finding {
  /** `unchecked`: a check could not run, so a problem may be hidden. */
  readonly level: 'critical' | 'warning' | 'unchecked' | 'note';
  readonly text: string;
  /** A shell command that helps. */
  readonly command?: string;
  /** The alarm that was raised, if that is the problem; one of them, if several members have raised it. */
  readonly alarm?: Alarm;
}
