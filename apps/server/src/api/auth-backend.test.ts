import { AuthRoleAddRequest, AuthUserAddRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { createAuthBackend } from './auth-backend.ts';
import { call, mockPipeline } from './testdata/mock-pipeline.ts';

it('names that the database cannot store do not reach the log', async () => {
  const proposed: string[] = [];
  const member = {
    propose: async (kind: string) => proposed.push(kind),
    authorization: { logins: { hash: async () => 'hash' } },
  };
  const backend = createAuthBackend(mockPipeline(member));
  const add = async (name: string) => {
    await backend.userAdd(AuthUserAddRequest.create({ name, password: 'p' }), call);
    await backend.roleAdd(AuthRoleAddRequest.create({ name }), call);
  };
  await add('n');
  expect(proposed).toEqual(['authUserAdd', 'authRoleAdd']);
  const name = 'n'.repeat(32_769);
  const tooLong = { message: 'etcdserver: request is too large' };
  await expect(backend.userAdd(AuthUserAddRequest.create({ name }), call)).rejects.toMatchObject(tooLong);
  await expect(backend.roleAdd(AuthRoleAddRequest.create({ name }), call)).rejects.toMatchObject(tooLong);
  expect(proposed).toHaveLength(2);
});
