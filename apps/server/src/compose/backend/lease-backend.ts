import type { Caller } from '@quorate/auth';
import type { Call, LeaseBackend } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import {
  emptyBytes,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseLeasesResponse,
  type LeaseRevokeRequest,
  LeaseRevokeResponse,
  LeaseStatus,
  type LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
  ResponseHeader,
} from '@quorate/protocol';
import type { Slices } from '@quorate/sharing';
import type { Activity } from '../../activity/activity.ts';
import type { CallIdentity } from './call-identity.ts';

/** Ids chosen by the server are positive as signed 64-bit integers. */
const positiveIdMask = (1n << 63n) - 1n;

/** Permissions to check in one go: less than a millisecond of work. */
const checksPerSlice = 1_000;

/** Checks each item. Other calls run in between, because a lease can have hundreds of thousands of keys. */
function* checkEach<T>(items: readonly T[], check: (item: T) => void): Slices<void> {
  for (const [index, item] of items.entries()) {
    if (index % checksPerSlice === checksPerSlice - 1) yield;
    check(item);
  }
}

/** A member's leases: granted and revoked through the log, renewed on the leader. */
export class MemberLeaseBackend implements LeaseBackend {
  readonly #member: Member;
  readonly #identity: CallIdentity;
  readonly #activity: Activity | undefined;

  constructor(member: Member, identity: CallIdentity, activity?: Activity) {
    this.#member = member;
    this.#identity = identity;
    this.#activity = activity;
  }

  async grant(asked: LeaseGrantRequest, _raw: Uint8Array, call: Call): Promise<LeaseGrantResponse> {
    const caller = await this.#identify(call);
    const request = LeaseGrantRequest.create({
      id: asked.id || this.#member.nextRequestId() & positiveIdMask,
      ttl: Math.max(asked.ttl, this.#member.state.lessor.minTtlSeconds),
    });
    const raw = LeaseGrantRequest.encode(request);
    const { id, ttl, revision } = await this.#member.propose('leaseGrant', request, raw, caller, call);
    this.#activity?.addLease(call, id);
    return LeaseGrantResponse.create({ header: ResponseHeader.create({ revision }), id, ttl });
  }

  async revoke(request: LeaseRevokeRequest, raw: Uint8Array, call: Call): Promise<LeaseRevokeResponse> {
    const caller = await this.#identify(call);
    const { revision } = await this.#member.propose('leaseRevoke', request, raw, caller, call);
    return LeaseRevokeResponse.create({ header: ResponseHeader.create({ revision }) });
  }

  async renew(id: bigint, call: Call): Promise<number> {
    const caller = await this.#identify(call);
    this.#member.admission.permissions.requireLeaseKeys('write', caller, id);
    return (await this.#member.leases.renew(id)) ?? 0;
  }

  async timeToLive({ id, keys }: LeaseTimeToLiveRequest, call: Call): Promise<LeaseTimeToLiveResponse> {
    const {
      admission: { permissions },
      leases,
    } = this.#member;
    const caller = await this.#identify(call);
    if (keys) permissions.requireLeaseKeys('read', caller, id);
    const { revision, lease } = await leases.timeToLive(id, keys, () => call.cancelled);
    const header = ResponseHeader.create({ revision });
    if (!lease) return LeaseTimeToLiveResponse.create({ header, id, ttl: -1 });
    const { remainingTtl, grantedTtl, keys: attached } = lease;
    // The leader's answer may include keys that were attached after the first check.
    if (permissions.administratorError(caller)) {
      const check = (key: Uint8Array) => permissions.requireRead(caller, key, emptyBytes);
      await this.#member.state.store.sharing.reads.run(() => checkEach(attached, check));
    }
    return LeaseTimeToLiveResponse.create({ header, id, ttl: remainingTtl, grantedTtl, keys: [...attached] });
  }

  async leases(call: Call): Promise<LeaseLeasesResponse> {
    const {
      admission: { permissions },
      state,
    } = this.#member;
    const caller = await this.#identify(call);
    const { revision } = state.store;
    const ids = await state.lessor.leases(() => call.cancelled);
    if (permissions.administratorError(caller)) {
      const check = (leaseId: bigint) => permissions.requireLeaseKeys('read', caller, leaseId);
      await state.store.sharing.reads.run(() => checkEach(ids, check));
    }
    return LeaseLeasesResponse.create({
      header: ResponseHeader.create({ revision }),
      leases: ids.map((id) => LeaseStatus.create({ id })),
    });
  }

  /** Lease requests require an authenticated user, but no particular permission. */
  async #identify(call: Call): Promise<Caller> {
    const caller = await this.#identity.of(call);
    this.#member.admission.permissions.requireIdentity(caller);
    return caller;
  }
}
