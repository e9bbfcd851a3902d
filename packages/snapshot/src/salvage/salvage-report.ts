/** Something that a salvaged snapshot does not have as the cluster had it. */
export interface SalvageFinding {
  readonly kind: 'key' | 'lease' | 'user' | 'role';
  /** For a lease, its id as hexadecimal text. */
  readonly name: Uint8Array;
  /**
   * - `lost`: the snapshot lacks it.
   * - `outdated`: the snapshot has it, but it was changed or deleted later.
   * - `uncertain`: the snapshot has it, and a record that cannot be read may have changed or deleted it.
   * - `unleased`: the key is intact, but its lease is lost, so it does not expire.
   */
  readonly state: 'lost' | 'outdated' | 'uncertain' | 'unleased';
}

export interface SalvageReport {
  readonly revision: number;
  /** The snapshot has no history before this revision; 0 if it has all. */
  readonly compactRevision: number;
  /** The number of keys in the snapshot. */
  readonly keyCount: number;
  /** Whether the snapshot has everything that the newest file had. */
  readonly isComplete: boolean;
  /** Every key that is in the snapshot and not listed here has its right value at `revision`. */
  readonly findings: readonly SalvageFinding[];
  /** Revisions with records that no file can name. Keys that they wrote may be missing. The last may have no end. */
  readonly unreadableRevisions: readonly { readonly first: number; readonly last: number | undefined }[];
  /** Other things that may be lost, each as a sentence. */
  readonly doubts: readonly string[];
  /** What else the operator should know, each as a sentence. */
  readonly notes: readonly string[];
}
