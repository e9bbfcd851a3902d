import { type MethodDescriptor, type RangeRequest, services, type TxnRequest } from '@quorate/protocol';
import { requireAdministrator, requireKeys } from './auth-model.ts';
import type { Operation } from './key-model.ts';
import type { ModelRequest, ModelState, StateModel } from './state-model.ts';

/** Locks and elections. Their calls consist of several requests. */
export const queueApi = { ...services['v3lockpb.Lock'], ...services['v3electionpb.Election'] };

/** The methods that clients call, by their names. */
export const api = {
  ...services['etcdserverpb.KV'],
  ...services['etcdserverpb.Watch'],
  ...services['etcdserverpb.Lease'],
  ...services['etcdserverpb.Cluster'],
  ...services['quoratepb.Members'],
  ...services['etcdserverpb.Maintenance'],
  ...services['etcdserverpb.Auth'],
  ...queueApi,
};

export type MethodName = keyof typeof api;
export type RequestOf<Name extends MethodName> =
  (typeof api)[Name] extends MethodDescriptor<infer T, object> ? T : never;
export type ResponseOf<Name extends MethodName> = ReturnType<(typeof api)[Name]['response']['decode']>;

/** A request, and the response if the call has succeeded. */
export type Exchange = {
  [Name in MethodName]: {
    readonly name: Name;
    readonly request: RequestOf<Name>;
    readonly response?: ResponseOf<Name>;
  };
}[MethodName];

/** The read that a call asks for, if it does not go through the log. */
export function readOf({ name, request }: Exchange): Operation | undefined {
  if (name === 'Range' || name === 'RangeStream') return { case: 'requestRange', value: request };
  const isRead = name === 'Txn' && rangesOf(request).length === request.success.length + request.failure.length;
  return isRead ? { case: 'requestTxn', value: request } : undefined;
}

export function rangesOf({ success, failure }: TxnRequest): RangeRequest[] {
  return [...success, ...failure].flatMap(({ request }) => (request?.case === 'requestRange' ? request.value : []));
}

/** Whether the member must ask a quorum before it responds from its own state. */
export function isLinearizableRead(exchange: Exchange): boolean {
  const read = readOf(exchange);
  if (read?.case === 'requestRange') return !read.value.serializable;
  if (read?.case === 'requestTxn') return rangesOf(read.value).some(({ serializable }) => !serializable);
  const { name, request } = exchange;
  return name === 'LeaseTimeToLive' || name === 'Downgrade' || (name === 'MemberList' && request.linearizable);
}

/** Whether the caller needs its right in a state that has everything that was committed when the call arrived. */
export function changesCluster({ name, request }: Exchange): boolean {
  return /^(Compact|Member[ARUP].*|Replace)$/.test(name) || (name === 'Alarm' && request.action !== 0);
}

/** The request as it goes into the log, if it does. */
export function loggedOf(exchange: Exchange): ModelRequest | undefined {
  const { name, request } = exchange;
  if (/^(User|Role)/.test(name)) return { kind: `auth${name}`, request } as ModelRequest;
  if (readOf(exchange) || !/^(Put|DeleteRange|Txn|Compact|Lease(Grant|Revoke)|Alarm|Auth[EDS].*)$/.test(name)) return;
  const kind = name === 'Compact' ? 'compaction' : name.replace(/./, (letter) => letter.toLowerCase());
  return { kind, request } as ModelRequest;
}

/** Throws a Refusal if a caller may not make a call. */
export function permitCall(
  model: StateModel,
  exchange: Exchange,
  caller: Parameters<StateModel['permit']>[1],
  state: ModelState,
): void {
  const { name, request } = exchange;
  const { auth } = state;
  const [read, logged] = [readOf(exchange), loggedOf(exchange)];
  const isForAdministrators =
    /^(Compact|Hash|HashKV|Defragment|Snapshot|Downgrade|MoveLeader|Member[ARUP].*|Replace)$/.test(name) ||
    (name === 'Alarm' && request.action);
  const isForUsers = /^(Lease.*|Alarm|Status|MemberList)$/.test(name);
  if (isForAdministrators || (isForUsers && caller.revision === 0)) requireAdministrator(auth, caller);
  if (read) model.permitKeys(read, caller, state);
  if (logged) model.permit(logged, caller, state);
  if (name === 'LeaseKeepAlive') model.permitLease('write', request.id, caller, state);
  if (name === 'LeaseTimeToLive' && request.keys) model.permitLease('read', request.id, caller, state);
  if (name === 'LeaseLeases') for (const id of state.leases.keys()) model.permitLease('read', id, caller, state);
  if (name === 'Watch' && request.requestUnion?.case === 'createRequest') {
    requireKeys(auth, caller, 'read', request.requestUnion.value);
  }
}
