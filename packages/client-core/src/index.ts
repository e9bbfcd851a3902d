// Which member is asked next.

export { type EndpointAddress, placeOf, readEndpoint, tidyEndpoint } from './endpoints/endpoint-address.ts';
export { isServedByLearners, urlsOfVoters } from './endpoints/learners.ts';
export { Liveness, type PingedConnection } from './endpoints/liveness.ts';
export { MemberHealth } from './endpoints/member-health.ts';
export { type RotatedMember, Rotation } from './endpoints/rotation.ts';

// What an error means.

export { type CallStatus, codeOfReason, codeOfStatus } from './errors/code-of-status.ts';
export { isTransient, mayHaveExecuted, speaksAgainstMember, wantsToken } from './errors/error-handling.ts';
export { type ClientErrorCode, type EtcdErrorCode, serverErrorCodes } from './errors/etcd-error-code.ts';

// Keys.

export { type KeyRange, onlyReads, overlap, writtenRanges } from './keys/key-range.ts';
export { KeySpace } from './keys/key-space.ts';
export { type KvTranslations, kvInKeySpace, type Translation } from './keys/kv-in-key-space.ts';

// Leases.

export { type LeaseTimes, leaseTimes } from './leasing/lease-times.ts';
export { LeasedKeys } from './leasing/leased-keys.ts';
export type { LeasingCalls } from './leasing/leasing-calls.ts';

// Reads that never go back in time.

export { linearizableRange, linearizableTxn, readInOrder } from './ordering/ordered-reads.ts';

// Tokens.

export { type Credentials, renewalsMax, renewalsMaxAfter, TokenSource } from './tokens/token-source.ts';

// Waiting.

export { backoffMs } from './waiting/backoff.ts';
export { Changes, pause } from './waiting/changes.ts';
export { hostRuntime, type RandomSource, type Runtime } from './waiting/runtime.ts';
export { delayMsMax, repeat, setTimer, type Timer, type TimerClock } from './waiting/timer.ts';
