import { EtcdError } from './etcd-error.ts';

const grpcCancelled = 1;
const grpcDeadlineExceeded = 4;
const grpcUnavailable = 14;

/** The caller's signal fired. */
export function abortedError(what: string, signal: AbortSignal, mayHaveExecuted: boolean): EtcdError {
  return new EtcdError('aborted', {
    message: `${what} was aborted`,
    grpcCode: grpcCancelled,
    mayHaveExecuted,
    cause: signal.reason,
  });
}

/** The call exceeded its time limit before a response arrived. */
export function timeoutError(what: string, timeoutMs: number, mayHaveExecuted: boolean, cause?: unknown): EtcdError {
  return new EtcdError('timeout', {
    message: `${what} took longer than ${timeoutMs} ms`,
    grpcCode: grpcDeadlineExceeded,
    mayHaveExecuted,
    cause,
  });
}

/** Nothing was sent, because no endpoint was connected in time. */
export function unreachableError(what: string, reasons: string, timeoutMs: number, cause?: unknown): EtcdError {
  return new EtcdError('unreachable', {
    message: `${what}: no endpoint could be reached within ${timeoutMs} ms\n${reasons}`,
    grpcCode: grpcUnavailable,
    mayHaveExecuted: false,
    cause,
  });
}

/** The client, or one of its watches, leases, caches or locks, was closed. */
export function closedError(what: string, mayHaveExecuted: boolean): EtcdError {
  return new EtcdError('closed', {
    message: `${what} was closed`,
    grpcCode: grpcCancelled,
    mayHaveExecuted,
  });
}

/** An argument that every server would reject. */
export function invalidArgument(message: string): EtcdError {
  return new EtcdError('invalid-argument', { message, grpcCode: 3, mayHaveExecuted: false });
}

/**
 * Looks up an argument that has a fixed set of values. Callers without TypeScript may pass anything.
 *
 * @throws {EtcdError} `invalid-argument` for any other value
 */
export function choose<Name extends string, Value>(
  what: string,
  values: Readonly<Record<Name, Value>>,
  name: Name,
): Value {
  if (typeof name === 'string' && Object.hasOwn(values, name)) return values[name];
  const names = Object.keys(values).map((known) => `'${known}'`);
  throw invalidArgument(`${what} must be one of ${names.join(', ')}, got ${describeValue(name)}`);
}

/** The same for one of the protocol's enumerations, whose values are numbers. */
export function checkEnum(what: string, values: Readonly<Record<string, number>>, value: number): void {
  if (Object.values(values).includes(value)) return;
  const names = Object.keys(values).map((name) => `${what}.${name}`);
  throw invalidArgument(`expected one of ${names.join(', ')}, got ${describeValue(value)}`);
}

const shownCharactersMax = 40;

/** Describes a rejected value for an error message: its type, and the value itself if it is short. */
export function describeValue(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (typeof value === 'string') return `the string ${JSON.stringify(value.slice(0, shownCharactersMax))}`;
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return `the ${typeof value} ${value}`;
  if (typeof value !== 'object') return `a ${typeof value}`;
  const name: unknown = value.constructor?.name;
  return typeof name === 'string' && name !== '' && name !== 'Object' ? `an object of type ${name}` : 'an object';
}
