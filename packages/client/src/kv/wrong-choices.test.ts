import { afterAll, beforeAll, expect, it } from 'vitest';
import type { EtcdClient } from '../client.ts';
import { startTestServer, type TestServer } from '../testing/start-test-server.ts';
import { compare } from './compare.ts';
import { op } from './op.ts';

let server: TestServer;
let client: EtcdClient;

beforeAll(async () => {
  server = await startTestServer();
  client = server.client();
});

afterAll(async () => {
  await client.close();
  await server.stop();
});

const uses: Record<string, (wrong: never) => unknown> = {
  'the operator for a value': (wrong) => compare.value('k', wrong, 'v'),
  'the operator for a version': (wrong) => compare.version('k', wrong, 1),
  'the revision of a comparison': (wrong) => compare.modRevision('k', '=', wrong),
  order: (wrong) => client.kv.range('k', { order: wrong }),
  'order in a transaction': (wrong) => op.range('k', { order: wrong }),
  sortBy: (wrong) => client.kv.range('k', { sortBy: wrong }),
  skip: (wrong) => client.watch('k', { skip: wrong }),
  isolation: (wrong) => client.stm(() => undefined, { isolation: wrong }),
  access: (wrong) => client.auth.roles.grantPermission('role', wrong, 'k'),
  alarm: (wrong) => client.maintenance.disarm({ memberId: 0n, alarm: wrong }),
  downgrade: (wrong) => client.maintenance.downgrade(wrong, '3.5'),
};

it.each(Object.entries(uses))('a wrong choice is rejected: %s', async (_name, use) => {
  for (const wrong of ['<>', '>=', 'up', 'put', 'toString', '', 1.5, true]) {
    await expect(async () => use(wrong as never), String(wrong)).rejects.toMatchObject({ code: 'invalid-argument' });
  }
});

it('the usual other spellings have their plain meaning', () => {
  const resultOf = (operator: string) => compare.value('k', operator as never, 'v').result;
  expect(['==', '===', '!=='].map(resultOf)).toEqual(['=', '=', '!='].map(resultOf));
  const rangeOf = (order: string) => op.range('k', { order: order as never });
  expect(['asc', 'desc'].map(rangeOf)).toEqual(['ascending', 'descending'].map(rangeOf));
});

it('the error lists the choices', () => {
  expect(() => compare.value('k', '>=' as never, 'v')).toThrow(`one of '=', '!=', '<', '>', got the string ">="`);
});

it('text keeps a byte order mark, and JSON may begin with one', async () => {
  await client.kv.put('marked', '\uFEFF{"a":1}');
  expect(await client.kv.getText('marked')).toBe('\uFEFF{"a":1}');
  expect(await client.kv.getJson('marked')).toEqual({ a: 1 });
});
