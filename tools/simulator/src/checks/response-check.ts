import type { Caller } from '@quorate/member';
import {
  DowngradeAction,
  type DowngradeRequest,
  emptyBytes,
  type LeaseTimeToLiveResponse,
  type TxnRequest,
} from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { signerOf } from '../cluster/simulated-passwords.ts';
import { type Exchange, loggedOf, readOf } from '../model/api.ts';
import { isAdministrator, requireKeys } from '../model/auth-model.ts';
import { compareResponse, type KeyResponse, show } from '../model/compare-response.ts';
import { textOf } from '../model/key-model.ts';
import { refusalOf } from '../model/refusal.ts';
import type { ModelState, ModelStep, StateModel } from '../model/state-model.ts';

/** What is wrong with the response to a request that has succeeded in the log; undefined if nothing is. */
export function problemOfLogged(exchange: Exchange, step: ModelStep, minTtlSeconds: number): string | undefined {
  const { name, request, response } = exchange;
  if (name === 'Downgrade') {
    const target = request.action === DowngradeAction.Enable ? `${request.version}.0` : '';
    const isRight = request.action !== DowngradeAction.Validate && step.downgradeTarget === target;
    return isRight ? undefined : `entry ${step.index} has ${show(step.asked)}`;
  }
  const logged = step.asked?.request as TxnRequest;
  // A txn may be logged within another one.
  const inner = logged.success?.[0]?.request?.value;
  const expected = { ...loggedOf(exchange)?.request };
  if (name === 'LeaseGrant') {
    Object.assign(expected, { id: request.id || response?.id, ttl: Math.max(request.ttl, minTtlSeconds) });
  } else if ((name === 'UserAdd' && !request.options?.noPassword) || name === 'UserChangePassword') {
    Object.assign(expected, { password: '', hashedPassword: btoa(`hash of ${request.password}`) });
  }
  const text = show(expected);
  const isEnclosed = text !== show(logged);
  if (isEnclosed && text !== show(inner)) return `entry ${step.index} has ${show(logged)}`;
  if (step.outcome) {
    const outcome = isEnclosed && step.outcome.kind === 'txn' ? step.outcome.responses[0] : step.outcome;
    return outcome && compareResponse(outcome, response as KeyResponse);
  }
  const { header, ...fields } = response as { header?: { revision: number } };
  // etcd's responses about users and roles tell no revision of their own.
  if (!/^(Auth|User|Role)/.test(name) && header?.revision !== step.revision) return `its revision is ${step.revision}`;
  const textsOf = (value: unknown) => (name === 'Alarm' && Array.isArray(value) ? value.map(show).sort() : value);
  for (const [field, value] of Object.entries(step.fields ?? {})) {
    const found = (fields as Record<string, unknown>)[field];
    if (show(textsOf(found)) !== show(textsOf(value))) return `its ${field} is ${show(value)}`;
  }
  return undefined;
}

/** The states that a call may have met. */
export interface MetStates {
  /** At its member. */
  readonly own: readonly ModelStep[];
  /** At a leader that has caught up. */
  readonly latest: readonly ModelStep[];
  /** Whether a leader may have been in the middle of a request that `latest` lacks. */
  readonly isChanging: boolean;
  /** Shorter leases are granted for this long. */
  readonly minTtlSeconds: number;
  callerIn(state: ModelState): Caller | undefined;
}

/** What is wrong with the response to a request that is not logged; undefined if it is right for one of the states. */
export function problemOfRead(cluster: SimulatedCluster, exchange: Exchange, met: MetStates): string | undefined {
  const { model } = cluster;
  const { name, request, response } = exchange;
  const read = readOf(exchange);
  if (read) {
    // Of the states with the same keys, the first has the least compacted.
    const state = met.own.find(({ revision }) => revision === (response as KeyResponse).header?.revision);
    if (!state) return 'the member was not at that revision';
    let problem: string | undefined;
    const refusal = refusalOf(() => {
      problem = compareResponse(model.keys.run(read, state), response as KeyResponse);
    });
    return refusal ? `it must be refused with ${refusal}` : problem;
  }
  if (!response) return 'there is no response';
  switch (name) {
    case 'Authenticate': {
      const signer = signerOf(response.token);
      const { auth } =
        met.own.find((state) => state.auth.revision === signer?.revision) ??
        model.at(Number(response.token.split('.')[1]) + 1);
      const isOwn = (signer ?? auth.tokens.get(response.token))?.name === request.name;
      const isRight = auth.users.get(request.name)?.passwordHash === `hash of ${request.password}`;
      return isOwn && isRight ? undefined : 'the user had another password at the login';
    }
    case 'LeaseKeepAlive':
      if (response.ttl > 0)
        return cluster.leaseTimes.hasHad(request.id, response.ttl) ? undefined : 'it has no such TTL';
      return met.latest.some(({ leases }) => !leases.has(request.id)) ? undefined : 'the lease exists';
    case 'LeaseTimeToLive':
      return problemOfLease(model, request.keys, response, met);
    case 'LeaseLeases': {
      const ids = show(response.leases.map(({ id }) => id).sort());
      return met.own.some(({ leases }) => show([...leases.keys()].sort()) === ids) ? undefined : 'there were others';
    }
    case 'Downgrade': {
      const needsNoEntry = (state: ModelState) =>
        request.action !== DowngradeAction.Enable && !state.downgradeTarget && !refusalOfDowngrade(request, state);
      return met.own.some(needsNoEntry) ? undefined : 'it must be refused or logged';
    }
    case 'MemberAdd':
    case 'Replace':
      return `${response.member?.peerUrls}` === `${request.peerUrls}` ? undefined : 'another member was added';
    case 'MemberRemove':
      return response.members.some(({ id }) => id === request.id) ? 'the member is still listed' : undefined;
    case 'MemberPromote':
      return response.members.some(({ id, isLearner }) => id === request.id && !isLearner)
        ? undefined
        : 'it is no voter';
    case 'Status': {
      const isRight = (state: ModelState) =>
        state.revision === response.header?.revision && state.downgradeTarget === response.downgradeInfo?.targetVersion;
      return met.own.some(isRight) ? undefined : 'the member was not in that state';
    }
    case 'HashKV': {
      const { hash, hashRevision, compactRevision } = response;
      // A hash covers the compacted records that are still there if no key is left, as in etcd.
      const isCertain = !cluster.hasDecoy && model.keys.countAt(hashRevision) > 0;
      const known = cluster.hashes.get(`${hashRevision} ${compactRevision}`) ?? hash;
      if (isCertain) cluster.hashes.set(`${hashRevision} ${compactRevision}`, known);
      return hash === known || !isCertain ? undefined : `another member has the hash ${known}`;
    }
    default:
      return undefined;
  }
}

/** A cluster goes back by one minor version at a time. */
export function refusalOfDowngrade({ action, version }: DowngradeRequest, state: ModelState): string | undefined {
  if (action === DowngradeAction.Cancel) return undefined;
  const next = version.replace(/\d+$/, (minor) => `${Number(minor) + 1}.0`);
  if (state.clusterVersion !== next) return 'invalid-downgrade-target-version';
  return state.downgradeTarget ? 'downgrade-in-progress' : undefined;
}

/** The keys of a lease are listed a little after it is looked up. */
function problemOfLease(model: StateModel, withKeys: boolean, response: LeaseTimeToLiveResponse, met: MetStates) {
  const { id, grantedTtl, keys } = response;
  const ttlIn = ({ leases }: ModelState) =>
    leases.has(id) ? Math.max(leases.get(id)?.ttl ?? 0, met.minTtlSeconds) : 0;
  if (!met.latest.some((state) => ttlIn(state) === grantedTtl)) return 'it had another TTL';
  if (grantedTtl === 0) return response.ttl === -1 ? undefined : 'a missing lease has the TTL -1';
  const lists = withKeys ? met.latest.map(({ revision }) => model.keys.attachedAt(revision).get(id) ?? []) : [[]];
  const found = keys.map(textOf);
  const isListed = found.every((key, at) => (found[at - 1] ?? '') < key && lists.some((list) => list.includes(key)));
  const lacking = lists[0]?.find((key) => !found.includes(key) && lists.every((list) => list.includes(key)));
  if (!met.isChanging && (!isListed || lacking !== undefined)) return `it had the keys ${show(lists[0])}`;
  const mayRead = (state: ModelState) => {
    const caller = met.callerIn(state);
    const check = () =>
      keys.map((key) => caller && requireKeys(state.auth, caller, 'read', { key, rangeEnd: emptyBytes }));
    // As in etcd, an administrator's token may be older than the last change of users.
    return caller && (isAdministrator(state.auth, caller) || !refusalOf(check));
  };
  return met.own.some(mayRead) ? undefined : 'the caller may not read all of these keys';
}
