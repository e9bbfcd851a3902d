import { describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';

const endpoints = 'http://127.0.0.1:2379';

/** Calls the constructor without type checks, as JavaScript does. */
function create(...args: unknown[]): EtcdClient {
  return Reflect.construct(EtcdClient, args);
}

describe('wrong client options are rejected with the reason', () => {
  it.each([
    [undefined, "needs options, e.g. { endpoints: 'http://127.0.0.1:2379' }, got undefined"],
    [endpoints, 'needs options, e.g. { endpoints: \'http://127.0.0.1:2379\' }, got the string "http://127.0.0.1:2379"'],
    [{}, "needs the option `endpoints`, e.g. { endpoints: 'http://127.0.0.1:2379' }"],
    [{ hosts: endpoints }, '`hosts` is its name in the package etcd3'],
    [{ endpoints: 2379 }, 'endpoints must be a string or an array of strings'],
    [{ endpoints: [] }, 'needs at least one endpoint'],
    [{ endpoints: ' , ' }, 'needs at least one endpoint'],
    [{ endpoints: [{ host: 'a', port: 1 }] }, 'each endpoint must be a string'],
    [{ endpoints: 'localhost:301100' }, '"localhost:301100" is not a valid endpoint: its port must not be above 65535'],
    [{ endpoints: 'localhost' }, '"localhost" is not a valid endpoint: write http://host:port'],
    [{ endpoints, callTimeoutMs: '500' }, 'callTimeoutMs must be a number, got the string "500"'],
    [{ endpoints, auth: {} }, 'the client has no option "auth". Its options are endpoints, tls, credentials'],
    [{ endpoints, tls: {} }, 'tls has no effect on endpoints with http://'],
    [{ endpoints, tls: true }, 'tls must be an object, got the boolean true'],
    [{ endpoints, credentials: 'root:secret' }, 'credentials must be an object, got the string "…"'],
    [{ endpoints: 'https://root:secret@a:1' }, '"https://…@a:1" is not a valid endpoint: it must not contain a user'],
  ])('%j', (options, message) => {
    expect(() => create(options)).toThrowError(
      expect.objectContaining({ code: 'invalid-argument', message: expect.stringContaining(message) }),
    );
  });
});

describe('endpoints are read as people write them', () => {
  it.each([
    [endpoints, [endpoints]],
    [[endpoints], [endpoints]],
    ['http://a:1, http://b:2 ,\nc:3', ['http://a:1', 'http://b:2', 'c:3']],
    ['"http://a:1,http://b:2"\n', ['http://a:1', 'http://b:2']],
    [
      ["'http://a:1',", ' b:2 '],
      ['http://a:1', 'b:2'],
    ],
    [['http://a:1,http://b:2'], ['http://a:1', 'http://b:2']],
    ['http://a:1/', ['http://a:1/']],
    [['unix:///tmp/a,b'], ['unix:///tmp/a,b']],
  ])('%j', async (given, names) => {
    const client = create({ endpoints: given });
    expect(client.endpoints).toEqual(names);
    await client.close();
  });
});
