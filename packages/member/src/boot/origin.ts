import { emptyFingerprint } from '@quorate/snapshot/cluster';

/**
 * Where a cluster's data comes from. A restore and a forced start keep the ids of members and cluster, so only this
 * tells two such clusters apart. A part is undefined where it is not known, as in a cluster that etcd has founded.
 */
export interface Origin {
  readonly kind?: 'empty' | 'restored' | 'forced' | undefined;
  /** The fingerprint of the data that the cluster began with. Its members know it before they have met. */
  readonly data?: string | undefined;
  /**
   * Tells apart two clusters that began with the same data. It is a hash of the entry in which the first member
   * published itself, so it exists before anybody serves. A forced start draws a random one.
   */
  readonly id?: string | undefined;
}

/** What a member shows on every connection. etcd shows nothing, and Quorate 0.4 at most `data`. */
export interface ShownOrigin extends Origin {
  /** `new` until it has published itself with this log. `serving` only while it also has a leader. */
  readonly status?: 'new' | 'starting' | 'serving' | undefined;
  /** Whether its store has never had a key, a lease or a user. */
  readonly isBlank?: boolean | undefined;
}

/** The texts in which another member has shown its origin. */
export interface OriginTexts {
  readonly origin?: string | undefined;
  readonly fingerprint?: string | undefined;
}

const kinds = ['empty', 'restored', 'forced'] as const;
const statuses = ['new', 'starting', 'serving'] as const;

export function encodeOrigin({ kind, data, id, status, isBlank }: ShownOrigin): string {
  const fields = Object.entries({ kind, data, id, status, blank: isBlank ? 'true' : undefined });
  return String(new URLSearchParams(fields.flatMap(([name, value]) => (value ? [[name, value]] : []))));
}

export function decodeOrigin({ origin, fingerprint }: OriginTexts): ShownOrigin {
  if (origin === undefined) return originOfData(fingerprint);
  const fields = new URLSearchParams(origin);
  return {
    kind: kinds.find((kind) => kind === fields.get('kind')),
    data: fields.get('data') ?? undefined,
    id: fields.get('id') ?? undefined,
    status: statuses.find((status) => status === fields.get('status')),
    isBlank: fields.has('blank'),
  };
}

export function originOfData(data: string | undefined): Origin {
  return { kind: data === undefined ? undefined : data === emptyFingerprint ? 'empty' : 'restored', data };
}

/** Whether two origins are known to differ. */
export function originsDiffer(one: Origin, other: Origin): boolean {
  return one.id && other.id ? one.id !== other.id : dataDiffers(one, other);
}

export function dataDiffers(one: Origin, other: Origin): boolean {
  return one.data !== undefined && other.data !== undefined && one.data !== other.data;
}

/** Completes "its cluster …". */
export function describeOrigin({ kind, data, id }: Origin): string {
  const began = {
    empty: 'was founded empty',
    restored: `was restored${data ? ` from data with ${data}` : ''}`,
    forced: 'began with --force-new-cluster',
    unknown: 'is of unknown origin',
  }[kind ?? 'unknown'];
  return id ? `${began} (origin ${id})` : began;
}
