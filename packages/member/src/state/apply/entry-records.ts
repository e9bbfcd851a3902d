import { DeleteRangeRequest, type Entry, EntryType, type RequestOp } from '@quorate/protocol';
import { unwrapRequest } from '../entry/request-envelope.ts';
import type { MemberState } from '../member-state.ts';

/** The keys of small leases are fetched together. For a larger one, the watch hub fetches them as it goes. */
const operationsWithLeasesMax = 500;

type State = Pick<MemberState, 'store' | 'watchHub' | 'consistentIndex' | 'lessor'>;

/** Brings the records that entries read into memory, so that applying them does not wait for a slow disk. */
export class EntryRecords {
  readonly #state: State;
  /** The last entry for which this was done. */
  #index = 0;
  #fetching: Promise<void> | undefined;

  constructor(state: State) {
    this.#state = state;
  }

  /** Undefined if the entries can be applied; otherwise resolves when to check again. */
  fetch(entries: readonly Entry[]): Promise<void> | undefined {
    const { store, watchHub, consistentIndex } = this.#state;
    const last = entries.at(-1)?.index ?? 0;
    if (this.#fetching || !store.backend.isSlow || last <= this.#index) return this.#fetching;
    this.#index = last;
    const operations: RequestOp[] = [];
    for (const { type, index, data } of entries) {
      if (type !== EntryType.EntryNormal || index <= consistentIndex.index || data.length === 0) continue;
      const logged = unwrapRequest(data);
      const operation = operationOf(logged);
      if (operation) operations.push({ request: operation });
      else if (logged.kind === 'leaseRevoke' && watchHub.wantsPrevious) this.#addKeysOf(logged.request.id, operations);
    }
    this.#fetching = store.fetchFor(operations, { withPrevious: watchHub.wantsPrevious })?.then(() => {
      this.#fetching = undefined;
    });
    return this.#fetching;
  }

  #addKeysOf(leaseId: bigint, operations: RequestOp[]): void {
    const { lessor } = this.#state;
    if (operations.length + (lessor.keyCount(leaseId) ?? 0) > operationsWithLeasesMax) return;
    for (const key of lessor.lookup(leaseId)?.keys ?? []) {
      const value = DeleteRangeRequest.create({ key: Buffer.from(key, 'latin1') });
      operations.push({ request: { case: 'requestDeleteRange', value } });
    }
  }
}

function operationOf(logged: ReturnType<typeof unwrapRequest>): RequestOp['request'] {
  switch (logged.kind) {
    case 'put':
      return { case: 'requestPut', value: logged.request };
    case 'deleteRange':
      return { case: 'requestDeleteRange', value: logged.request };
    case 'txn':
      return { case: 'requestTxn', value: logged.request };
    default:
      return undefined;
  }
}
