import type { AuthRequest, Caller, LoggedRequests } from '@quorate/member';
import {
  AlarmAction,
  type AlarmMember,
  type AlarmRequest,
  AlarmType,
  type Entry,
  emptyBytes,
  InternalRaftRequest,
  type KeyValue,
  type ServerErrorCode,
} from '@quorate/protocol';
import type { Settings } from '../run/settings.ts';
import {
  changeAuth,
  isAdministrator,
  type ModelAuth,
  noAuth,
  readAuth,
  requireKeys,
  requireRight,
  withEntry,
} from './auth-model.ts';
import { KeyModel, type KeyOutcome, type Operation } from './key-model.ts';
import { Refusal, refusalOf } from './refusal.ts';

export interface ModelLease {
  readonly ttl: number;
  /** The seconds left at the last checkpoint; 0 for all of them. */
  readonly checkpoint: number;
  /** The entry that granted it. An id may be used again. */
  readonly index: number;
}

/** Everything that the members replicate, as of one entry of the log. Keys are in `StateModel.keys`. */
export interface ModelState {
  readonly index: number;
  readonly revision: number;
  readonly compactRevision: number;
  readonly leases: ReadonlyMap<bigint, ModelLease>;
  readonly auth: ModelAuth;
  readonly alarms: readonly AlarmMember[];
  readonly clusterVersion: string | undefined;
  /** Empty if no downgrade is in progress. */
  readonly downgradeTarget: string;
}

export type ModelRequest = {
  [Kind in keyof LoggedRequests]: { readonly kind: Kind; readonly request: LoggedRequests[Kind] };
}[keyof LoggedRequests];

/** The state after an entry, and what its request must have done. */
export interface ModelStep extends ModelState {
  readonly asked?: ModelRequest;
  readonly caller?: Caller;
  readonly refusal?: ServerErrorCode | undefined;
  readonly changes?: readonly KeyValue[];
  /** The response to a request on keys, or else the fields of the response. */
  readonly outcome?: KeyOutcome;
  readonly fields?: object;
}

const first: ModelStep = {
  index: 0,
  revision: 1,
  compactRevision: -1,
  leases: new Map(),
  auth: noAuth,
  alarms: [],
  clusterVersion: undefined,
  downgradeTarget: '',
};

/** An independent state machine for the committed log. It keeps every state that it has been in. */
export class StateModel {
  readonly keys = new KeyModel();
  readonly #steps: ModelStep[];

  /** The past of an old cluster is compacted. Its new members begin empty too. */
  constructor({ firstIndex: index, firstRevision: revision }: Pick<Settings, 'firstIndex' | 'firstRevision'>) {
    this.#steps = index > 0 ? [first, { ...first, index, revision, compactRevision: revision }] : [first];
  }

  get latest(): ModelStep {
    return this.#steps.at(-1) ?? first;
  }

  /** Whether the log has a compaction at exactly this revision. */
  wasCompactedAt(revision: number): boolean {
    return this.between(0, Number.POSITIVE_INFINITY).some(({ compactRevision }) => compactRevision === revision);
  }

  /** The state of a member that has applied the log up to an index. */
  at(index: number): ModelStep {
    return this.#steps[this.#placeOf(index)] ?? first;
  }

  /** The states from one index to another. */
  between(from: number, to: number): ModelStep[] {
    return this.#steps.slice(this.#placeOf(from), this.#placeOf(to) + 1);
  }

  #placeOf(index: number): number {
    return this.#steps.findLastIndex((step) => step.index <= index);
  }

  /** Applies the next entry that has a request. */
  apply({ index, data }: Entry): ModelStep {
    const { header, id: _id, ...fields } = InternalRaftRequest.decode(Uint8Array.from(data));
    const [kind, request] = Object.entries(fields).find(([, value]) => value !== undefined) ?? [];
    const asked = { kind, request } as ModelRequest;
    const caller = { name: header?.username ?? '', revision: header?.authRevision ?? 0 };
    const { latest } = this;
    const { compactRevision, leases, auth, alarms, clusterVersion, downgradeTarget } = latest;
    const changes: KeyValue[] = [];
    let effect: Partial<ModelStep> = {};
    const refusal = refusalOf(() => {
      requireNoAlarm(asked, latest);
      this.permit(asked, caller, latest);
      effect = this.#run(asked, index, changes);
    });
    const revision = latest.revision + Math.min(1, changes.length);
    const step = {
      index,
      revision,
      compactRevision,
      leases,
      auth,
      alarms,
      clusterVersion,
      downgradeTarget,
      asked,
      caller,
      refusal,
      changes,
      ...effect,
    };
    this.#steps.push(step);
    return step;
  }

  /** Throws a Refusal if a request in the log lacks a permission. */
  permit(asked: ModelRequest, caller: Caller, state: ModelState): void {
    if (!state.auth.isEnabled) return;
    const operation = operationOf(asked);
    if (operation) this.permitKeys(operation, caller, state);
    else if (asked.kind === 'leaseRevoke') this.permitLease('write', asked.request.id, caller, state);
    else if (isAuthRequest(asked)) requireRight(state.auth, caller, asked);
  }

  /** A txn needs the permissions for both of its branches. */
  permitKeys({ case: kind, value }: Operation, caller: Caller, state: ModelState): void {
    const { auth } = state;
    if (kind === 'requestTxn') {
      for (const compare of value.compare) requireKeys(auth, caller, 'read', compare);
      for (const { request } of [...value.success, ...value.failure]) {
        if (request) this.permitKeys(request, caller, state);
      }
      return;
    }
    const keys = { rangeEnd: emptyBytes, ...value };
    if (kind !== 'requestRange') requireKeys(auth, caller, 'write', keys);
    if (kind === 'requestPut') this.permitLease('write', value.lease, caller, state);
    if (kind === 'requestRange' || value.prevKv) requireKeys(auth, caller, 'read', keys);
  }

  permitLease(access: 'read' | 'write', id: bigint, caller: Caller, { auth, revision }: ModelState): void {
    if (id === 0n || isAdministrator(auth, caller)) return;
    for (const { key } of this.#keysOf(id, revision)) requireKeys(auth, caller, access, { key, rangeEnd: emptyBytes });
  }

  #keysOf(lease: bigint, revision: number): { key: Uint8Array }[] {
    return (this.keys.attachedAt(revision).get(lease) ?? []).map((key) => ({ key: Buffer.from(key, 'latin1') }));
  }

  #run(asked: ModelRequest, index: number, changes: KeyValue[]): Partial<ModelStep> {
    const { latest } = this;
    const { revision, compactRevision, auth, alarms } = latest;
    let { leases } = latest;
    const operation = operationOf(asked);
    if (operation) return { outcome: this.keys.run(operation, latest, changes) };
    if (isAuthRequest(asked)) return { fields: readAuth(auth, asked), auth: changeAuth(auth, asked, index) };
    const { kind, request } = asked;
    switch (kind) {
      case 'compaction':
        if (request.revision <= compactRevision) throw new Refusal('compacted');
        if (request.revision > revision) throw new Refusal('future-revision');
        return { compactRevision: request.revision };
      case 'leaseGrant': {
        const { id, ttl } = request;
        if (leases.has(id)) throw new Refusal('lease-exists');
        return { leases: withEntry(leases, id, { ttl, checkpoint: 0, index }), fields: { id, ttl } };
      }
      case 'leaseRevoke':
        if (!leases.has(request.id)) throw new Refusal('lease-not-found');
        this.keys.remove(this.#keysOf(request.id, revision), revision, changes);
        return { leases: withEntry(leases, request.id, undefined) };
      case 'leaseCheckpoint':
        for (const { id, remainingTtl: checkpoint } of request.checkpoints) {
          const lease = leases.get(id);
          leases = withEntry(leases, id, lease && { ...lease, checkpoint });
        }
        return { leases };
      case 'clusterVersionSet':
        return { clusterVersion: request.ver };
      case 'downgradeInfoSet':
        return { downgradeTarget: request.enabled ? request.ver : '' };
      case 'alarm':
        return changeAlarms(alarms, request);
      default:
        return {};
    }
  }
}

export function operationOf({ kind, request }: ModelRequest): Operation | undefined {
  if (kind === 'put') return { case: 'requestPut', value: request };
  if (kind === 'deleteRange') return { case: 'requestDeleteRange', value: request };
  return kind === 'txn' ? { case: 'requestTxn', value: request } : undefined;
}

function isAuthRequest(asked: ModelRequest): asked is AuthRequest {
  return asked.kind.startsWith('auth');
}

function requireNoAlarm(asked: ModelRequest, { alarms }: ModelState): void {
  const isRaised = (type: AlarmType) => alarms.some(({ alarm }) => alarm === type);
  const operation = operationOf(asked);
  const changesKeys = operation || ['compaction', 'leaseGrant', 'leaseRevoke'].includes(asked.kind);
  if (changesKeys && isRaised(AlarmType.Corrupt)) throw new Refusal('corrupt');
  if (isRaised(AlarmType.Nospace) && (asked.kind === 'leaseGrant' || mayPut(operation))) throw new Refusal('no-space');
}

function mayPut(operation: Operation | undefined): boolean {
  if (operation?.case !== 'requestTxn') return operation?.case === 'requestPut';
  return [...operation.value.success, ...operation.value.failure].some(({ request }) => mayPut(request));
}

function changeAlarms(alarms: readonly AlarmMember[], { action, memberId, alarm }: AlarmRequest): Partial<ModelStep> {
  const others = alarms.filter((each) => each.memberId !== memberId || each.alarm !== alarm);
  const named = [{ memberId, alarm }];
  if (action === AlarmAction.Deactivate) {
    return { alarms: others, fields: { alarms: others.length < alarms.length ? named : [] } };
  }
  if (action === AlarmAction.Get) {
    return { fields: { alarms: alarms.filter((each) => alarm === AlarmType.None || each.alarm === alarm) } };
  }
  return alarm === AlarmType.None ? {} : { alarms: [...others, ...named], fields: { alarms: named } };
}
