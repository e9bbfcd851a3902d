/** A finding in the output of `quoratectl doctor -w json`. */
export interface ReportedFinding {
  /** `unchecked`: a check could not run, so a problem may be hidden. */
  readonly level: 'critical' | 'warning' | 'unchecked' | 'note';
  /** The name of its condition, which is also a label of the alerts. Every problem has one. */
  readonly condition?: string;
  /** What was seen, and what to do. */
  readonly text: string;
  /** A shell command that helps. */
  readonly command?: string;
}
