import { isTransient } from '@quorate/client-core';
import { type MethodDescriptor, RangeRequest, type StatusResponse, services } from '@quorate/protocol';
import { databaseDamagedPrefix } from '@quorate/protocol/conventions';
import type { CallOptions } from '../connection/call-options.ts';
import type { Transport } from '../connection/transport.ts';
import { type EtcdError, isEtcdError } from '../errors/etcd-error.ts';

const { Status } = services['etcdserverpb.Maintenance'];
const { MemberList } = services['etcdserverpb.Cluster'];
const { Range } = services['etcdserverpb.KV'];

/**
 * The first endpoint whose member shows that it has all writes that were acknowledged before this call. With
 * `options.endpoint`, only that one is asked. A member whose data is known to be wrong is the last choice. If none
 * shows it, it rejects with the error of one of them.
 */
export async function currentEndpoint(transport: Transport, options: CallOptions = {}): Promise<string> {
  const endpoints = options.endpoint === undefined ? transport.endpoints.names : [options.endpoint];
  const found = new AbortController();
  const signal = options.signal ? AbortSignal.any([options.signal, found.signal]) : found.signal;
  const checks = endpoints.map(async (endpoint) => ({
    endpoint,
    status: await catchUp(transport, { ...options, endpoint, signal }),
  }));
  const sound = checks.map((check) => check.then((each) => (isWrong(each.status) ? Promise.reject() : each)));
  try {
    return (await Promise.any(sound).catch(() => Promise.any(checks))).endpoint;
  } catch (error) {
    const { errors } = error as AggregateError;
    throw (
      errors.find((each) => !mayBeStale(each) && each.code !== 'unreachable') ?? errors.find(mayBeStale) ?? errors[0]
    );
  } finally {
    found.abort();
  }
}

/** Whether an error of `currentEndpoint` is of a member that was reached, and might still give what it has. */
export function mayBeStale(error: unknown): error is EtcdError {
  if (!isEtcdError(error) || error.code === 'unreachable') return false;
  return isTransient(error.code) || ['timeout', 'not-supported-for-learner'].includes(error.code);
}

/**
 * A linearizable list of members waits for a quorum and for the member's log, as a read of keys does. Unlike that read,
 * it is also served by our learners, and by a member whose keys are disputed. A member without a leader refuses at
 * once, so that a proxy passes the next attempt to another one.
 */
async function catchUp(transport: Transport, options: CallOptions): Promise<StatusResponse> {
  const read = <Request, Response>(method: MethodDescriptor<Request, Response>, request: Request) =>
    transport.unary(method, request, 'read', { ...options, requireLeader: true });
  const status = await read(Status, {});
  // Before 3.5, etcd ignores `linearizable`. So does a proxy that lists proxies, which have no ids.
  const list = /^3\.[0-4]\./.test(status.version) ? undefined : await read(MemberList, { linearizable: true });
  if (!list?.members.some(({ id }) => id !== 0n))
    await read(Range, RangeRequest.create({ key: Buffer.from('health'), countOnly: true }));
  return status;
}

function isWrong({ header, errors }: StatusResponse): boolean {
  const alarm = new RegExp(`^memberID:${header?.memberId}\\s+alarm:CORRUPT`);
  return errors.some((text) => text.startsWith(databaseDamagedPrefix) || alarm.test(text));
}
