/** The state that a client knows from all answers so far. New requests are based on it. */
export interface KnownState {
  /** The latest revision in any response. */
  readonly revision: number;
  /** The revision of the last successful compaction, or 0. */
  readonly compactedRevision: number;
}
