/** The type of a record in the log (walpb). */
export const RecordType = {
  /** Data of the log's owner, the same in every segment: in etcd, the member's and the cluster's id. */
  Metadata: 1,
  Entry: 2,
  State: 3,
  /** The checksum of everything before, without data. The first record of every segment. */
  Crc: 4,
  /** Records that a snapshot at this index is on disk. */
  Snapshot: 5,
} as const;

/**
 * Says where writes begin, which tells damage from a torn write. It is the number of needless bytes in the varint of a
 * record's data length, so etcd reads a marked record like any other.
 */
export const WriteMark = {
  None: 0,
  /** The first record of a write. */
  First: 1,
  /** A hard state later in a write. Unlike one of etcd's, it need not be the last record. */
  Inner: 2,
} as const;

/** Size in bytes of the length field before every record. */
export const frameBytes = 8;

/** Records begin at multiples of this, so that a frame's length never crosses a sector. */
export const alignmentBytes = 8;

/** The unit in bytes that a drive writes completely or not at all. etcd uses it to tell a torn write from damage. */
export const sectorBytes = 512;
