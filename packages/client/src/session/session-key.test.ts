import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { EtcdClient } from '../client.ts';
import { EtcdError } from '../errors/etcd-error.ts';
import type { Session } from './session.ts';
import { SessionKey } from './session-key.ts';

it('a refusal to delete the key fails those who waited for it, and not a caller that came while it was under way', async () => {
  await using client = new EtcdClient({ endpoints: '127.0.0.1:1' });
  const refusal = Promise.withResolvers();
  const commit = vi
    .fn()
    .mockResolvedValueOnce({ succeeded: true, revision: 7, responses: [undefined, { kvs: [] }] })
    .mockReturnValueOnce(refusal.promise)
    .mockResolvedValueOnce({});
  const txn = { if: () => txn, do: () => txn, else: () => txn, commit };
  vi.spyOn(client.kv, 'txn').mockReturnValue(txn as never);
  const { signal } = new AbortController();
  const name = Buffer.from('lock');
  const key = SessionKey.of(client, name, { lease: { id: 1n }, signal } as Session);
  await key.turns.enter(signal);
  await key.take(client, name, '', {});

  const early = key.turns.enter(signal);
  void key.endTurn();
  await nextTurn();
  const late = key.turns.enter(signal);
  const denied = new EtcdError('permission-denied', { message: 'denied', grpcCode: 7, mayHaveExecuted: false });
  refusal.reject(denied);
  await Promise.all([expect(early).rejects.toBe(denied), late]);
  expect(commit).toHaveBeenCalledTimes(3);
});
