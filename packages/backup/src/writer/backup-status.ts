/** For status and metrics. A writer's own has every field. */
export interface BackupStatus {
  /** Whether this member writes the backups. */
  readonly isWriting: boolean;
  /** The time and revision of the newest recovery point that can be restored; undefined if none is known. */
  readonly savedMs: number | undefined;
  readonly savedRevision: number | undefined;
  /** When the newest intact base backup was begun. */
  readonly copiedMs: number | undefined;
  /**
   * The age of the oldest change that cannot be restored, by the monotonic clock. A follower notices it after minutes.
   * It also counts while there are `rivalTimelines` or `unsharedMembers`.
   */
  readonly missingMs?: number;
  /** The same as a time; undefined if there is no such change. */
  readonly unsavedSinceMs: number | undefined;
  readonly failures: number;
  /** How often backups started over because the earlier ones, or changes that they lacked, were gone. */
  readonly restarts: number;
  /** The size of the cluster's backups in bytes, as last listed. */
  readonly sizeBytes?: number;
  /**
   * The bytes in timelines that nobody writes to any more, as last listed: of this cluster's id, and of other ids,
   * which never expire.
   */
  readonly endedBytes?: number;
  readonly abandonedBytes?: number;
  /** The timelines of clones, and of predecessors that have written on, as last listed. A restore must then choose. */
  readonly rivalTimelines?: number;
  /** The ids of the members that do not see this one's target. A restore must then choose. */
  readonly unsharedMembers?: readonly string[];
  /** How often backups were removed early because of `sizeBytesMax`. */
  readonly evictions?: number;
  /** Why the last attempt failed; undefined if it succeeded. */
  readonly problem: string | undefined;
}
