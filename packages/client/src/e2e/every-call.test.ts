import { AlarmType, DowngradeAction } from '@quorate/protocol';
import { afterAll, describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import type { CallOptions } from '../connection/call-options.ts';
import { prefix } from '../kv/key-range.ts';
import { op } from '../kv/op.ts';
import { copyMirror } from '../mirror/copy-mirror.ts';
import { instrument } from '../otel/instrument.ts';
import { register } from '../registration/registration.ts';

/** Nothing listens on this port, so no call ever gets a response. */
const client = new EtcdClient({ endpoints: 'http://127.0.0.1:1' });

const alarm = { memberId: 1n, alarm: AlarmType.Nospace };

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _item of items);
}

/** Every method that sends a request. */
const calls: Readonly<Record<string, (options: CallOptions) => Promise<unknown>>> = {
  'kv.get': (options) => client.kv.get('k', options),
  'kv.getText': (options) => client.kv.getText('k', options),
  'kv.range': (options) => client.kv.range('k', options),
  'kv.scan': (options) => drain(client.kv.scan(prefix('k'), options)),
  'kv.pages': (options) => drain(client.kv.pages(prefix('k'), options)),
  'kv.put': (options) => client.kv.put('k', 'v', options),
  'kv.delete': (options) => client.kv.delete('k', options),
  'kv.txn': (options) => client.kv.txn().do(op.put('k', 'v')).commit(options),
  'kv.compact': (options) => client.kv.compact(1, options),
  'leases.grant': (options) => client.leases.grant(10, options),
  'leases.adopt': (options) => client.leases.adopt(1n, options),
  'leases.keepAliveOnce': (options) => client.leases.keepAliveOnce(1n, options),
  'leases.revoke': (options) => client.leases.revoke(1n, options),
  'leases.timeToLive': (options) => client.leases.timeToLive(1n, options),
  'leases.list': (options) => client.leases.list(options),
  session: (options) => client.session(options),
  'mutex.acquire': (options) => client.mutex('m').acquire(options),
  'mutex.tryAcquire': (options) => client.mutex('m').tryAcquire(options),
  'mutex.with': (options) => client.mutex('m').with(() => undefined, options),
  'election.campaign': (options) => client.election('e').campaign('me', options),
  'election.leader': (options) => client.election('e').leader(options),
  stm: (options) => client.stm((transaction) => transaction.get('k'), options),
  leasing: (options) => client.leasing('l/', options),
  'namespace.kv.get': (options) => client.namespace('n/').kv.get('k', options),
  'ordered.kv.get': (options) => client.ordered().kv.get('k', options),
  'auth.enable': (options) => client.auth.enable(options),
  'auth.disable': (options) => client.auth.disable(options),
  'auth.status': (options) => client.auth.status(options),
  'auth.authenticate': (options) => client.auth.authenticate('u', 'p', options),
  'auth.users.add': (options) => client.auth.users.add('u', 'p', options),
  'auth.users.get': (options) => client.auth.users.get('u', options),
  'auth.users.list': (options) => client.auth.users.list(options),
  'auth.users.delete': (options) => client.auth.users.delete('u', options),
  'auth.users.changePassword': (options) => client.auth.users.changePassword('u', 'p', options),
  'auth.users.grantRole': (options) => client.auth.users.grantRole('u', 'r', options),
  'auth.users.revokeRole': (options) => client.auth.users.revokeRole('u', 'r', options),
  'auth.roles.add': (options) => client.auth.roles.add('r', options),
  'auth.roles.get': (options) => client.auth.roles.get('r', options),
  'auth.roles.list': (options) => client.auth.roles.list(options),
  'auth.roles.delete': (options) => client.auth.roles.delete('r', options),
  'auth.roles.grantPermission': (options) => client.auth.roles.grantPermission('r', 'read', 'k', options),
  'auth.roles.revokePermission': (options) => client.auth.roles.revokePermission('r', 'k', options),
  'cluster.members': (options) => client.cluster.members(options),
  'cluster.add': (options) => client.cluster.add(['http://127.0.0.1:1'], options),
  'cluster.remove': (options) => client.cluster.remove(1n, options),
  'cluster.update': (options) => client.cluster.update(1n, ['http://127.0.0.1:1'], options),
  'cluster.promote': (options) => client.cluster.promote(1n, options),
  'maintenance.status': (options) => client.maintenance.status(options),
  'maintenance.alarms': (options) => client.maintenance.alarms(options),
  'maintenance.disarm': (options) => client.maintenance.disarm(alarm, options),
  'maintenance.defragment': (options) => client.maintenance.defragment(options),
  'maintenance.hash': (options) => client.maintenance.hash(options),
  'maintenance.hashKv': (options) => client.maintenance.hashKv(0, options),
  'maintenance.moveLeader': (options) => client.maintenance.moveLeader(1n, options),
  'maintenance.snapshot': (options) => drain(client.maintenance.snapshot(options)),
  'maintenance.downgrade': (options) => client.maintenance.downgrade(DowngradeAction.Validate, '3.6', options),
  'maintenance.serving': (options) => client.maintenance.serving(options),
  'kv.getJson': (options) => client.kv.getJson('k', options),
  'kv.putJson': (options) => client.kv.putJson('k', 1, options),
  register: (options) => register(client, 'k', 'v', options),
  sync: (options) => client.sync(options),
};

/** The other functions that take options. */
const others: Readonly<Record<string, (options: never) => unknown>> = {
  'op.get': (options) => op.get('k', options),
  'op.range': (options) => op.range('k', options),
  'op.put': (options) => op.put('k', 'v', options),
  'op.delete': (options) => op.delete('k', options),
  'stm.put': (options) => client.stm((transaction) => transaction.put('k', 'v', options)),
  watch: (options) => client.watch('k', options),
  cache: (options) => client.cache('k', options),
  'cache.waitFor': async (options) => {
    await using cache = client.cache('k');
    await cache.waitFor(1, options);
  },
  mirror: (options) => client.mirror(options),
  copyMirror: (options) => copyMirror(client, client.kv, options),
  'copyMirror.callOptions': (callOptions) => copyMirror(client, client.kv, { callOptions }),
  'election.observe': (options) => client.election('e').observe(options),
  instrument,
  tls: (tls) => new EtcdClient({ endpoints: 'https://127.0.0.1:1', tls }),
  credentials: (credentials) => new EtcdClient({ endpoints: 'http://127.0.0.1:1', credentials }),
};

describe('every call', () => {
  afterAll(() => client.close());

  it.each(Object.keys(calls))('%s ends with its signal, at once or later', async (name) => {
    const aborted = calls[name]?.({ signal: AbortSignal.abort(new Error('enough')) });
    await expect(aborted).rejects.toMatchObject({
      code: 'aborted',
      cause: { message: 'enough' },
      mayHaveExecuted: false,
    });
    const controller = new AbortController();
    const waiting = expect(calls[name]?.({ signal: controller.signal })).rejects.toMatchObject({ code: 'aborted' });
    setImmediate(() => controller.abort());
    await waiting;
  });

  it.each(Object.entries({ ...calls, ...others }))('%s refuses options that it does not know', async (_, call) => {
    const refusal = (message: RegExp) => ({ code: 'invalid-argument', message: expect.stringMatching(message) });
    const outcome = async (options: unknown) => await call(options as never);
    await expect(outcome({ timeout: 5 })).rejects.toMatchObject(refusal(/has no option "timeout". Its options are/));
    for (const options of [5n, Promise.resolve({}), AbortSignal.abort()]) {
      await expect(outcome(options)).rejects.toMatchObject(refusal(/must be an object, got/));
    }
  });

  it.each(['mutex', 'election'] as const)('%s refuses the options that are meant for taking it', (name) => {
    expect(() => client[name]('n', { ttlSeconds: 5 } as never)).toThrow(`${name} takes only a name`);
  });

  it.each(Object.keys(calls))('%s ends with its time', async (name) => {
    await expect(calls[name]?.({ timeoutMs: 5 })).rejects.toMatchObject({
      code: expect.stringMatching(/^(unreachable|timeout)$/),
      mayHaveExecuted: false,
    });
  });
});
