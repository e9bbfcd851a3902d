import { EntryType } from '@quorate/protocol';
import type { RawNode } from '@quorate/raft';
import { type LoggedRequest, unwrapRequest } from '../../state/entry/request-envelope.ts';
import type { Lessor } from '../../state/lease/lessor/lessor.ts';
import type { WritePath } from '../write-path/write-path.ts';

export interface ReusedLeaseIdsOptions {
  readonly node: Pick<RawNode, 'term' | 'entryAt'>;
  readonly writes: Pick<WritePath, 'queued'>;
  readonly lessor: Pick<Lessor, 'has'>;
  readonly appliedIndex: () => number;
}

/**
 * Finds the leases that are about to be revoked and granted again with the same id. An entry names a lease only by its
 * id, so what the leader has decided about the old lease would then hit the new one.
 */
export class ReusedLeaseIds {
  readonly #options: ReusedLeaseIdsOptions;
  /** The grants and revocations that are not applied yet, each with its last entry. Oldest first. */
  readonly #logged = new Map<string, number>();
  #readIndex = 0;
  #readTerm = 0;

  constructor(options: ReusedLeaseIdsOptions) {
    this.#options = options;
  }

  /**
   * Returns a test for the ids that are reused before a queued request, or else before the next one. It holds until
   * anything else runs. Only a leader has all entries that come first.
   */
  before(request?: object): (id: bigint) => boolean {
    const { writes, lessor } = this.#options;
    this.#readLog();
    const queued = new Set<string | undefined>();
    for (const write of writes.queued) {
      if (write.request === request) break;
      queued.add(keyOf(write as unknown as LoggedRequest));
    }
    const isAhead = (key: string) => this.#logged.has(key) || queued.has(key);
    return (id) => isAhead(`leaseGrant ${id}`) && (isAhead(`leaseRevoke ${id}`) || !lessor.has(id));
  }

  /** A leader only appends to its log, so each entry is read once in a term. */
  #readLog(): void {
    const { node } = this.#options;
    const appliedIndex = this.#options.appliedIndex();
    if (node.term !== this.#readTerm) {
      this.#logged.clear();
      this.#readIndex = 0;
      this.#readTerm = node.term;
    }
    for (const [key, index] of this.#logged) {
      if (index > appliedIndex) break;
      this.#logged.delete(key);
    }
    this.#readIndex = Math.max(this.#readIndex, appliedIndex);
    for (let entry = node.entryAt(this.#readIndex + 1); entry; entry = node.entryAt(this.#readIndex + 1)) {
      this.#readIndex = entry.index;
      const key = entry.type === EntryType.EntryNormal && entry.data.length > 0 && keyOf(unwrapRequest(entry.data));
      if (!key) continue;
      this.#logged.delete(key);
      this.#logged.set(key, entry.index);
    }
  }
}

function keyOf(logged: ReturnType<typeof unwrapRequest>): string | undefined {
  const isWanted = logged.kind === 'leaseGrant' || logged.kind === 'leaseRevoke';
  return isWanted ? `${logged.kind} ${logged.request.id}` : undefined;
}
