import { setImmediate as nextTurn } from 'node:timers/promises';
import { Database } from '@quorate/bbolt';
import { StatusCode, type StreamCall, toEtcdError } from '@quorate/grpc-server';
import { AuthError, type AuthRequest, AuthStore, type Caller, MemberError } from '@quorate/member';
import { Backend } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { PermissionType } from '@quorate/protocol';
import type { WatcherOptions, WatchSink } from '@quorate/protocol/conventions';
import { expect, it, vi } from 'vitest';
import { mockPipeline, pass } from './testdata/mock-pipeline.ts';
import { createWatchBackend } from './watch-backend.ts';

const denied = 'etcdserver: permission denied';
const keysOf = (key: string) => ({ key: Buffer.from(key), rangeEnd: Buffer.alloc(0) });

/** A stream of the user `u`, who may read `a`, with real users and roles. Background work pauses whenever it may. */
function open(isEnabled = true, record?: object) {
  const database = new Backend({ database: Database.inMemory(), clock: new VirtualClock(), onFailure: pass });
  const auth = new AuthStore({ backend: database, logger: silentLogger, hashNow: String });
  const apply = (kind: AuthRequest['kind'], request = {}) => auth.apply({ kind, request } as AuthRequest, 1);
  const addUser = (name: string) => apply('authUserAdd', { name, hashedPassword: '', options: { noPassword: true } });
  const grant = (key: string, permType: number = PermissionType.Read) =>
    apply('authRoleGrantPermission', { name: 'r', perm: { ...keysOf(key), permType } });
  const revoke = (key: string) => apply('authRoleRevokePermission', { role: 'r', ...keysOf(key) });
  apply('authRoleAdd', { name: 'r' });
  for (const [user, role] of Object.entries({ root: 'root', u: 'r' })) {
    addUser(user);
    apply('authUserGrantRole', { user, role });
  }
  grant('a');
  if (isEnabled) apply('authEnable');

  const requireRead = vi.fn((caller: Caller, key, rangeEnd) => auth.requireKeys('read', caller, key, rangeEnd));
  const barriers: PromiseWithResolvers<void>[] = [];
  const store = { sink: undefined as WatchSink | undefined };
  const openSource = (sink: WatchSink) => Object.assign(store, { sink, add: pass, remove: pass });
  const pipeline = mockPipeline({
    authorization: { permissions: { requireRead } },
    linearizableBarrier: () => barriers[barriers.push(Promise.withResolvers()) - 1]?.promise,
    state: {
      auth,
      watchHub: { open: openSource },
      store: { sharing: { turns: { pace: () => ({ isOver: true, pause: nextTurn }) } } },
    },
  });
  if (record) Object.assign(pipeline, { records: { of: () => record } });
  const token = { isValid: true };
  const orUndefined = () => (token.isValid ? { name: 'u', revision: auth.revision } : undefined);
  const refuse = () => {
    throw new AuthError('invalid-token');
  };
  Object.assign(pipeline.identity, { orUndefined, of: () => orUndefined() ?? refuse() });

  const told: unknown[] = [];
  const call = {
    user: 'u',
    method: { method: 'Watch' },
    peer: {},
    fail: (error: unknown) => told.push(toEtcdError(error).code),
  } as unknown as StreamCall;
  const backend = createWatchBackend(pipeline, undefined);
  const sink = { events: () => told.push('event'), failed: (_id: bigint, { message }: Error) => told.push(message) };
  const source = backend.open(sink as unknown as WatchSink, call);
  let nextId = 0n;
  return {
    apply,
    addUser,
    grant,
    revoke,
    requireRead,
    barriers,
    token,
    told,
    permit: () => backend.permit?.(keysOf('a'), call),
    watch: (key: string) => source.add({ watchId: nextId++, ...keysOf(key) } as unknown as WatcherOptions),
    deliver: () => store.sink?.events(0n, 2, []),
  };
}

type Opened = ReturnType<typeof open>;

async function turns(count = 8): Promise<void> {
  for (let left = count; left > 0; left--) await nextTurn();
}

it('a creation outlasts any number of timeouts, and the token with which it arrived', async () => {
  const { permit, barriers, token, told } = open();
  const permitted = permit();
  token.isValid = false;
  for (const code of ['timeout', 'timeout-applied-index', 'timeout'] as const) {
    barriers.at(-1)?.reject(new MemberError(code));
    await nextTurn();
  }
  barriers.at(-1)?.resolve();
  await permitted;
  expect([barriers.length, told]).toEqual([4, []]);
});

it.each<[string, (opened: Opened) => void, string]>([
  ['its right is gone', ({ revoke }) => revoke('a'), 'permission-denied'],
  [
    'its password has changed',
    ({ apply, token }) => {
      apply('authUserChangePassword', { name: 'u', hashedPassword: 'eA==' });
      token.isValid = false;
    },
    'invalid-token',
  ],
])('a creation is refused if the member learns meanwhile that %s', async (_, change, code) => {
  const opened = open();
  const permitted = opened.permit();
  change(opened);
  opened.barriers[0]?.resolve();
  await expect(permitted).rejects.toMatchObject({ code });
});

it('a creation at a member that stops makes its client open the stream again', async () => {
  const { permit, barriers, told } = open();
  const permitted = permit();
  barriers[0]?.reject(new MemberError('stopped'));
  await expect(permitted).rejects.toThrow();
  expect(told).toEqual([StatusCode.Unavailable]);
});

it('without authentication, a creation does not wait', () => {
  expect(open(false).permit()).toBeUndefined();
});

it.each([
  ['has to log in if the certificate has no right', 'b', [StatusCode.Unavailable]],
  ['goes on if the certificate has the right, until that is revoked', 'a', [denied]],
])('a watch from before authentication was enabled %s', async (_, key, expected) => {
  const { watch, apply, revoke, told } = open(false);
  watch(key);
  apply('authEnable');
  await turns();
  expect(told).toEqual(key === 'a' ? [] : expected);
  revoke('a');
  await turns();
  expect(told).toEqual(expected);
});

const losses: [string, (opened: Opened) => void][] = [
  ['its user is deleted', ({ apply }) => apply('authUserDelete', { name: 'u' })],
  ['its role is revoked', ({ apply }) => apply('authUserRevokeRole', { name: 'u', role: 'r' })],
  ['its role is deleted', ({ apply }) => apply('authRoleDelete', { role: 'r' })],
  ['its permission is revoked', ({ revoke }) => revoke('a')],
  ['its permission is replaced', ({ grant }) => grant('a', PermissionType.Write)],
];

it.each(losses)('a watch ends when %s', async (_, lose) => {
  const opened = open();
  opened.watch('a');
  lose(opened);
  await turns();
  expect(opened.told).toEqual([denied]);
});

it.each(losses)('it gets no event from the moment when %s', async (_, lose) => {
  const opened = open();
  opened.watch('a');
  opened.deliver();
  lose(opened);
  opened.deliver();
  await turns();
  expect(opened.told).toEqual(['event', denied]);
});

it('a right that comes and goes before the watchers are checked ends the watch that began with it', async () => {
  const { watch, grant, revoke, told } = open();
  watch('a');
  grant('b');
  watch('b');
  revoke('b');
  await turns();
  expect(told).toEqual([denied]);
});

it('a change that takes nothing from a user checks none of its watchers', async () => {
  const { watch, addUser, apply, grant, requireRead, told } = open();
  for (let count = 0; count < 1_000; count++) watch('a');
  requireRead.mockClear();
  for (const change of [() => addUser('v'), () => grant('b'), () => apply('authUserDelete', { name: 'v' })]) {
    change();
    await turns();
  }
  expect(requireRead.mock.calls.length).toBeLessThan(10);
  expect(told).toEqual([]);
});

it('many watchers end over many turns', async () => {
  const { watch, revoke, told } = open();
  for (let count = 0; count < 1_000; count++) watch('a');
  revoke('a');
  await turns();
  expect(told.length).toBeLessThan(500);
  await turns(100);
  expect(told).toHaveLength(1_000);
});

it('a watcher that loses its right gets no events while its refusal waits for the audit line', async () => {
  const written = Promise.withResolvers<void>();
  const tell = vi.fn(() => written.promise);
  const { watch, revoke, grant, deliver, told } = open(true, { tell });
  watch('a');
  revoke('a');
  await turns();
  grant('a');
  deliver();
  await turns();
  expect([told, tell.mock.calls.length]).toEqual([[], 1]);
  written.resolve();
  await turns();
  expect(told).toEqual([denied]);
});
