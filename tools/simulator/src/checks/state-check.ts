import type { Member } from '@quorate/member';
import { encodeRangeResponse } from '@quorate/mvcc-store';
import { AuthUserGetRequest, emptyBytes, KeyValue, LeaseRecord, RangeRequest, RangeResponse } from '@quorate/protocol';
import { readAuth, requireKeys } from '../model/auth-model.ts';
import { compareResponse, isSameVersion, show } from '../model/compare-response.ts';
import { codeOf, refusalOf } from '../model/refusal.ts';
import type { ModelState, StateModel } from '../model/state-model.ts';
import type { AgreedHistory } from './agreed-history.ts';
import { Violation } from './violation.ts';

type State = Member['state'];

function requireSame(what: string, found: unknown, expected: unknown): void {
  if (found === expected || show(found) === show(expected)) return;
  throw new Violation('a member has the state of the model', `${what}: ${show(found)}, not ${show(expected)}`);
}

const sorted = (items: Iterable<unknown>) => Array.from(items, show).sort();

/** Checks that the members have written what the model has for its latest entry. Throws a Violation. */
export function checkChanges({ latest }: StateModel, history: AgreedHistory): void {
  const { index, asked, changes = [], revision } = latest;
  const found = changes.length > 0 ? (history.at(revision)?.encoded ?? []).map((kv) => KeyValue.decode(kv)) : [];
  const isSame = found.length === changes.length && found.every((kv, at) => isSameVersion(kv, changes[at]));
  if (isSame && history.lastRevision >= revision) return;
  const detail = `entry ${index}, ${show(asked)}, writes ${show(found)}, not ${show(changes)}`;
  throw new Violation('a request writes what it says', detail);
}

/**
 * Compares all that a member has besides its keys with the model's state at an index. It matters most after a start or
 * a snapshot, when the member has read all that from a database. Throws a Violation.
 */
export function checkState(who: string, state: State, model: StateModel, index: number): void {
  const expected = model.at(index);
  const where = `${who} at entry ${index}`;
  const { store, alarms, clusterStore } = state;
  requireSame(`${where}, revision`, store.revision, expected.revision);
  requireSame(`${where}, compacted`, store.compactRevision, expected.compactRevision);
  requireSame(`${where}, alarms`, sorted(alarms.list(0)), sorted(expected.alarms));
  requireSame(`${where}, cluster version`, clusterStore.clusterVersion, expected.clusterVersion);
  requireSame(`${where}, downgrade`, clusterStore.downgrade.targetVersion, expected.downgradeTarget);
  checkLeases(where, state, model, expected);
  checkAuth(where, state, expected);
}

function checkLeases(where: string, { lessor }: State, model: StateModel, { leases, revision }: ModelState): void {
  requireSame(`${where}, leases`, lessor.count, leases.size);
  const attached = model.keys.attachedAt(revision);
  for (const [id, { ttl, checkpoint }] of leases) {
    const { grantedTtl, remainingTtl, keys = [] } = lessor.lookup(id) ?? {};
    const expectedKeys = attached.get(id) ?? [];
    requireSame(
      `${where}, lease ${id}`,
      [grantedTtl, [...keys].sort()],
      [Math.max(ttl, lessor.minTtlSeconds), expectedKeys],
    );
    if (!lessor.isPrimary) requireSame(`${where}, checkpoint of lease ${id}`, remainingTtl, checkpoint || grantedTtl);
    for (const key of expectedKeys) requireSame(`${where}, lease of ${key}`, lessor.leaseOf(key), id);
  }
}

/**
 * Checks the keys, their history and the leases as they come from the database. It reads many pages at once, which a
 * member with a bad disk must not. Throws a Violation.
 */
export function checkStored(who: string, { backend, store, consistentIndex }: State, model: StateModel): void {
  const state = model.at(consistentIndex.index);
  const { leases, revision, compactRevision } = state;
  const oldest = Math.max(1, compactRevision);
  for (const at of new Set([revision, oldest, Math.floor((oldest + revision) / 2)])) {
    // The keys after the decoy.
    const request = RangeRequest.create({ key: Buffer.from('e'), rangeEnd: Uint8Array.of(0), revision: at });
    const response = RangeResponse.decode(
      encodeRangeResponse({ clusterId: 0n, memberId: 0n, raftTerm: 0 }, store.range(request)),
    );
    const problem = compareResponse(model.keys.run({ case: 'requestRange', value: request }, state), response);
    if (problem) throw new Violation('a database reads back as it was written', `${who} at revision ${at}: ${problem}`);
  }
  requireSame(`${who}, keys`, store.keyCount, model.keys.countAt(revision));
  const stored: unknown[] = [];
  backend.bucket('lease').forEach((_key, value = emptyBytes) => {
    const { id, ttl, remainingTtl } = LeaseRecord.decode(value);
    stored.push([id, ttl, remainingTtl]);
  });
  const expected = [...leases].map(([id, { ttl, checkpoint }]) => [id, ttl, checkpoint]);
  requireSame(`${who}, stored leases`, sorted(stored), sorted(expected));
}

/** Checks that a finished compaction has left no more and no fewer records than it should. Throws a Violation. */
export function checkRecords(who: string, { backend, store }: State, model: StateModel): void {
  let records = 0;
  backend.bucket('key').forEach(() => void records++);
  requireSame(`${who}, records`, records, model.keys.recordsAfter(store.compactRevision));
}

function checkAuth(where: string, { auth }: State, { auth: expected }: ModelState): void {
  const questions = [
    { kind: 'authStatus', request: {} },
    { kind: 'authUserList', request: {} },
    { kind: 'authRoleList', request: {} },
    ...[...expected.users.keys()].map((name) => ({
      kind: 'authUserGet',
      request: AuthUserGetRequest.create({ name }),
    })),
    ...[...expected.roles.keys()].map((role) => ({ kind: 'authRoleGet', request: { role } })),
  ] as Parameters<typeof readAuth>[1][];
  for (const asked of questions)
    requireSame(
      `${where}, ${asked.kind} ${Object.values(asked.request)}`,
      auth.apply(asked, 0),
      readAuth(expected, asked),
    );
  for (const [name, { passwordHash, roles }] of expected.users) {
    if (passwordHash !== undefined) requireSame(`${where}, password of ${name}`, auth.passwordOf(name), passwordHash);
    if (!expected.isEnabled || roles.includes('root')) continue;
    const caller = { name, revision: expected.revision };
    const readable = auth.readableRanges(caller) ?? [{ start: Uint8Array.of(0), end: undefined }];
    // Each range that the member takes for readable must be so, and each permission of the model must be in effect.
    const probes = [
      ...readable.map(({ start, end = Uint8Array.of(0) }) => ({ key: start, rangeEnd: end })),
      ...[...expected.roles.values()].flat(),
    ];
    for (const keys of probes) {
      for (const access of ['read', 'write'] as const) {
        const refusal = errorOf(() => auth.requireKeys(access, caller, keys.key, keys.rangeEnd));
        const wanted = refusalOf(() => requireKeys(expected, caller, access, keys));
        if (refusal !== wanted) requireSame(`${where}, ${name} may ${access} ${show(keys)}`, !refusal, !wanted);
      }
    }
  }
}

/** Checks who may use each lease, which members remember for its keys. Throws a Violation. */
export function checkLeaseRights(who: string, { authorization }: Member, model: StateModel, state: ModelState): void {
  const { auth, leases, index } = state;
  for (const name of auth.isEnabled ? auth.users.keys() : []) {
    const caller = { name, revision: auth.revision };
    for (const id of leases.keys()) {
      for (const access of ['read', 'write'] as const) {
        const refusal = errorOf(() => authorization.permissions.requireLeaseKeys(access, caller, id));
        const wanted = refusalOf(() => model.permitLease(access, id, caller, state));
        requireSame(`${who} at entry ${index}, ${name} is refused to ${access} lease ${id}`, refusal, wanted);
      }
    }
  }
}

function errorOf(action: () => void): string | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    return codeOf(error) ?? String(error);
  }
}
