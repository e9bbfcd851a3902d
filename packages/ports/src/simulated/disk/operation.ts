import type { DiskErrorCode } from '../../disk.ts';

/**
 * The operations of a disk and its files that are counted, because they access the medium. Lookups (`size`, `kind`,
 * `list`) and `close` are not counted.
 */
export type OperationKind =
  | 'open'
  | 'create'
  | 'make-directory'
  | 'rename'
  | 'remove'
  | 'remove-tree'
  | 'sync-directory'
  | 'read'
  | 'write'
  | 'truncate'
  | 'sync'
  | 'lock';

/** A counted operation, as passed to a fault plan before it takes effect. */
export interface DiskOperation {
  /** 1 for the first operation of this disk. */
  readonly number: number;
  readonly kind: OperationKind;
  readonly path: string;
  /** Bytes read or written; the new size for `truncate`; 0 otherwise. */
  readonly bytes: number;
  /** Where in its file a write begins. */
  readonly position?: number;
}

/** A fault in an operation. */
export type Fault =
  /**
   * the operation has no effect and the call rejects; a failed `sync` also leaves its data in an unknown state
   * permanently, as on Linux
   */
  | { readonly kind: 'fail'; readonly code: DiskErrorCode }
  /** only the first `bytes` bytes are written, then the call rejects */
  | { readonly kind: 'short-write'; readonly bytes: number; readonly code: DiskErrorCode }
  /** the operation takes effect, then the power fails: this call and all later ones reject until `crash` */
  | { readonly kind: 'power-cut-after' }
  /** the power fails before the operation takes effect */
  | { readonly kind: 'power-cut-before' };

/** Decides whether an operation fails; undefined lets it succeed. */
export type FaultPlan = (operation: DiskOperation) => Fault | undefined;
