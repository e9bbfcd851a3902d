import { type KeySpace, kvInKeySpace, type Translation } from '@quorate/client-core';
import {
  isOpenEnd,
  type LeaderKey,
  type MethodDescriptor,
  type Permission,
  prefixEnd,
  services,
} from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { leaveRange } from './leave-range.ts';

/** Translates a method's encoded messages into a key space and back. */
export interface RawTranslation extends Translation<Uint8Array, Uint8Array> {
  /** Like `leave`, for responses that may be very long. */
  readonly leaveInSlices?: (message: Uint8Array) => Computation<Uint8Array>;
}

/** Translations for the methods whose messages contain keys, by path. */
export function translations(space: KeySpace): ReadonlyMap<string, RawTranslation> {
  const { Range, RangeStream, Put, DeleteRange, Txn } = services['etcdserverpb.KV'];
  const { LeaseTimeToLive } = services['etcdserverpb.Lease'];
  const { RoleGet } = services['etcdserverpb.Auth'];
  const kv = kvInKeySpace(space);
  const range = {
    ...raw(Range, kv.range),
    leaveInSlices: (response: Uint8Array) => leaveRange(response, space.prefix.length),
  };
  return new Map<string, RawTranslation>([
    [Range.path, range],
    [RangeStream.path, raw(RangeStream, kv.rangeStream)],
    [Put.path, raw(Put, kv.put)],
    [DeleteRange.path, raw(DeleteRange, kv.deleteRange)],
    [Txn.path, raw(Txn, kv.txn)],
    [
      LeaseTimeToLive.path,
      changing(LeaseTimeToLive, {
        leave(response) {
          response.keys = response.keys.filter((key) => space.has(key)).map((key) => space.leaveKey(key));
        },
      }),
    ],
    [
      RoleGet.path,
      changing(RoleGet, {
        leave(response) {
          response.perm = response.perm.flatMap((permission) => partInside(space, permission));
        },
      }),
    ],
    ...concurrencyTranslations(space),
  ]);
}

/** What a permission grants within the namespace, if anything. */
function partInside(space: KeySpace, permission: Permission): Permission[] {
  const { key, rangeEnd } = permission;
  const isAfterPrefix = (name: Uint8Array) => Buffer.compare(name, space.prefix) > 0;
  const isBeyond = (name: Uint8Array) => Buffer.compare(name, prefixEnd(space.prefix)) >= 0;
  // The first key, and as an end, no end.
  const zero = Uint8Array.of(0);
  const reachesIn =
    rangeEnd.length === 0
      ? isAfterPrefix(key)
      : isOpenEnd(rangeEnd) || Buffer.compare(rangeEnd, space.enterKey(zero)) > 0;
  if (!reachesIn || isBeyond(key)) return [];
  return [
    {
      ...permission,
      key: isAfterPrefix(key) ? space.leaveKey(key) : zero,
      rangeEnd: isOpenEnd(rangeEnd) || isBeyond(rangeEnd) ? zero : space.leaveKey(rangeEnd),
    },
  ];
}

/** Locks and elections create keys under a name, and return them in a form that works in other calls. */
function concurrencyTranslations(space: KeySpace): [string, RawTranslation][] {
  const { Lock, Unlock } = services['v3lockpb.Lock'];
  const { Campaign, Proclaim, Leader, Observe, Resign } = services['v3electionpb.Election'];
  const enterName = (request: { name: Uint8Array }) => {
    request.name = space.enterName(request.name);
  };
  const onLeader = (change: (name: Uint8Array) => Uint8Array) => {
    return ({ leader }: { leader: LeaderKey | undefined }) => {
      if (leader === undefined) return;
      leader.name = change(leader.name);
      leader.key = change(leader.key);
    };
  };
  const enterLeader = onLeader((name) => space.enterName(name));
  const leaveLeader = onLeader((name) => space.leaveKey(name));
  const leaveKey = (response: { key: Uint8Array }) => {
    response.key = space.leaveKey(response.key);
  };
  const enterKey = (request: { key: Uint8Array }) => {
    request.key = space.enterName(request.key);
  };
  return [
    [Lock.path, changing(Lock, { enter: enterName, leave: leaveKey })],
    [Unlock.path, changing(Unlock, { enter: enterKey })],
    [Campaign.path, changing(Campaign, { enter: enterName, leave: leaveLeader })],
    [Proclaim.path, changing(Proclaim, { enter: enterLeader })],
    [Resign.path, changing(Resign, { enter: enterLeader })],
    [Leader.path, changing(Leader, { enter: enterName, leave: ({ kv }) => space.leave(kv) })],
    [Observe.path, changing(Observe, { enter: enterName, leave: ({ kv }) => space.leave(kv) })],
  ];
}

/** A translation that changes decoded messages. */
function changing<Request, Response>(
  method: MethodDescriptor<Request, Response>,
  { enter, leave }: { enter?: (request: Request) => void; leave?: (response: Response) => void },
): RawTranslation {
  return raw(method, {
    enter(request) {
      enter?.(request);
      return request;
    },
    leave(response) {
      leave?.(response);
      return response;
    },
  });
}

function raw<Request, Response>(
  { request, response }: MethodDescriptor<Request, Response>,
  { enter, leave }: Translation<Request, Response>,
): RawTranslation {
  return {
    enter: (message) => request.encode(enter(request.decode(message))),
    leave: (message) => response.encode(leave(response.decode(message))),
  };
}
