/**
 * A database file is a sequence of pages of equal size. Pages 0 and 1 are the two metas; the others form the tree.
 *
 *   page      | id u64 | flags u16 | count u16 | overflow u32 | elements … | keys and values … |
 *   branch el.| pos u32 | ksize u32 | pgid u64 |
 *   leaf el.  | flags u32 | pos u32 | ksize u32 | vsize u32 |
 *   bucket    | root pgid u64 | sequence u64 | (root 0: a leaf page follows inline) |
 *
 * Numbers are little-endian. `pos` is relative to the start of the element. `overflow` is the number of pages after the
 * first.
 *
 * Whatever refers to a page also has the page's checksum, in a place that bbolt ignores:
 *
 *   meta      | bbolt's fields | checksum of the root u32 | CRC-32 of that, the root's id and the transaction id u32 |
 *   branch    | … keys | zeros | checksum of each child u32 … | trailer |
 *   bucket    | root pgid u64 | sequence u64 | checksum of the root u32 |
 *
 * So the meta vouches for every byte in use, and a page that is damaged, outdated or misplaced is detected. bbolt never
 * changes a page without writing everything above it anew, which drops exactly the checksums that no longer hold. A
 * missing checksum reads as 0. We store one only if there are checksums all the way down from its page.
 */
export const pageHeaderBytes = 16;
/** Branch and leaf elements have the same size, so one binary search works for both. */
export const elementBytes = 16;
export const bucketHeaderBytes = 16;
export const checksumBytes = 4;

export const branchFlag = 0x01;
export const leafFlag = 0x02;
export const metaFlag = 0x04;
export const freelistFlag = 0x10;
/** On a leaf element: the value is a bucket header. */
export const bucketElementFlag = 0x01;

/** In a meta: the list of free pages was not written (`NoFreelistSync`), so they must be found by walking the tree. */
export const freelistNotSynced = 0xffff_ffff_ffff_ffffn;

export const pageSizeMin = 1024;
export const pageSizeMax = 65_536;
export const pageSizeDefault = 4096;

/** bbolt's maximum size of a key and of a value, in bytes. */
export const keyBytesMax = 32_768;
export const valueBytesMax = 2 ** 31 - 2;

/** Number of pages in a new file: metas 0 and 1, an empty freelist page and an empty root leaf. */
export const initialPages = 4;
