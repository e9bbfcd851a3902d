import { RequestError, type ServerErrorCode } from '@quorate/protocol';

/** Reasons for rejecting a request about a lease, and what the client is told. */
const responses = {
  'lease-not-found': 'lease-not-found',
  'lease-exists': 'lease-exists',
  'ttl-too-large': 'lease-ttl-too-large',
  'not-primary': 'not-primary-lessor',
} as const satisfies Record<string, ServerErrorCode>;

export type LeaseErrorCode = keyof typeof responses;

/** A request about a lease was rejected. */
export class LeaseError extends RequestError<LeaseErrorCode> {
  override readonly name = 'LeaseError';

  constructor(code: LeaseErrorCode) {
    super(code, responses[code]);
  }
}
