import { RequestError, type ServerErrorCode } from '@quorate/protocol';

/** Reasons why the store rejects a request, and what the client is told. */
const responses = {
  compacted: 'compacted',
  'future-revision': 'future-revision',
  'key-not-found': 'key-not-found',
  'lease-not-found': 'lease-not-found',
  'invalid-sort-option': 'invalid-sort-option',
  'too-many-operations': 'too-many-ops',
  'answer-too-large': 'answer-too-large',
  'answer-beyond-memory': 'answer-beyond-memory',
  'deletion-beyond-memory': 'deletion-beyond-memory',
  closed: 'store-closed',
  corrupt: 'store-damaged',
} as const satisfies Record<string, ServerErrorCode>;

export type StoreErrorCode = keyof typeof responses;

/** The store rejected a request, which has changed nothing. */
export class StoreError extends RequestError<StoreErrorCode> {
  override readonly name = 'StoreError';

  constructor(code: StoreErrorCode, detail?: string, options?: ErrorOptions) {
    super(code, responses[code], detail, options);
  }
}
