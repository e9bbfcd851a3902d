import { RequestError } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { StatusCode } from '../status/status-code.ts';
import { etcdError, toEtcdError } from './etcd-errors.ts';

it('an error is found by its code', () => {
  expect(etcdError('lease-ttl-too-large').message).toBe('etcdserver: too large lease TTL');
});

it("a refused request keeps its detail and has etcd's status", () => {
  const error = new RequestError('not-capable', 'not-capable', 'upgrade the member a');
  const code = StatusCode.FailedPrecondition;
  expect(toEtcdError(error)).toMatchObject({ code, message: 'etcdserver: not capable: upgrade the member a' });
});
