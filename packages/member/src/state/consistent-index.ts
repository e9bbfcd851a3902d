import type { Backend } from '@quorate/mvcc-store';
import type { ConfState } from '@quorate/protocol';
import { decodeConfState, encodeConfState } from '@quorate/snapshot/cluster';

const indexKey = new TextEncoder().encode('consistent_index');
const termKey = new TextEncoder().encode('term');
const confStateKey = new TextEncoder().encode('confState');

function encodeCounter(value: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value));
  return bytes;
}

function decodeCounter(bytes: Uint8Array | undefined): number {
  if (bytes?.length !== 8) return 0;
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0));
}

/**
 * The last log entry that the database includes, and the cluster configuration at that entry. It is written in the same
 * transaction as the entry's changes, so that a restart continues exactly there.
 */
export class ConsistentIndex {
  index = 0;
  term = 0;
  confState: ConfState | undefined;
  readonly #left = new WeakMap<Backend, Pick<ConsistentIndex, 'index' | 'term' | 'confState'>>();

  /** Loads the values from a database. */
  restore(backend: Pick<Backend, 'get'>): void {
    this.index = decodeCounter(backend.get('meta', indexKey));
    this.term = decodeCounter(backend.get('meta', termKey));
    const confState = backend.get('meta', confStateKey);
    this.confState = confState && decodeConfState(new TextDecoder().decode(confState));
  }

  /** Call it before `restore`. The old database may still commit, and be kept, so it keeps the present values. */
  leave(old: Backend): void {
    this.#left.set(old, { index: this.index, term: this.term, confState: this.confState });
  }

  /** Writes the values into the open transaction. Call it before each commit. */
  save(backend: Backend): void {
    const { index, term, confState } = this.#left.get(backend) ?? this;
    if (index === 0) return;
    backend.put('meta', indexKey, encodeCounter(index));
    backend.put('meta', termKey, encodeCounter(term));
    if (confState) backend.put('meta', confStateKey, new TextEncoder().encode(encodeConfState(confState)));
  }
}
