import { GrpcServer, type HttpRequest, RpcError, unary } from '@quorate/grpc-server';
import { KeyValue, type RangeRequest, RangeResponse, services } from '@quorate/protocol';
import { compareBytes } from '@quorate/protocol/key-order';
import { expect, it } from 'vitest';
import { searchHandler } from './search-handler.ts';
import type { SearchRequest } from './search-messages.ts';

const bytes = (text: string) => Uint8Array.from(Buffer.from(text));
const everything = [{ key: '', end: 'AA==' }];

/** A server whose only method reads some keys, for callers with a token. */
function serverOf(values: Readonly<Record<string, string>>): GrpcServer {
  const keys = Object.keys(values).map(bytes).sort(compareBytes);
  const range = unary(services['etcdserverpb.KV'].Range, async (request: RangeRequest, _raw, call) => {
    if (call.header('authorization') !== 'token') throw new RpcError(16, 'invalid auth token');
    const found = keys.filter((key) => compareBytes(key, request.key) >= 0);
    return RangeResponse.create({
      kvs: found.slice(0, request.limit).map((key) => {
        const value = request.keysOnly ? '' : values[Buffer.from(key).toString()];
        return KeyValue.create({ key, value: bytes(value ?? '') });
      }),
      count: found.length,
      more: found.length > request.limit,
    });
  });
  return new GrpcServer({ methods: [range] });
}

async function search(server: GrpcServer, body: Partial<SearchRequest>, token = 'token') {
  const request = {
    method: 'POST',
    header: (name: string) => (name === 'authorization' ? token : undefined),
    body: (async function* () {
      yield bytes(JSON.stringify({ ranges: everything, ...body }));
    })(),
    peer: { address: '127.0.0.1:50000', commonName: undefined, viaGateway: false },
    signal: new AbortController().signal,
  };
  const response = await searchHandler(server)(request as unknown as HttpRequest);
  let text = '';
  if (typeof response.body === 'string') text = response.body;
  else for await (const chunk of response.body as AsyncIterable<Uint8Array>) text += Buffer.from(chunk).toString();
  const results = text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).result);
  const matches = results.flatMap((result) => result?.matches ?? []) as { key: string; excerpt?: string }[];
  return {
    status: response.status,
    keys: matches.map(({ key }) => Buffer.from(key, 'base64').toString()),
    excerpts: matches.map(({ excerpt }) => excerpt),
    last: results.at(-1),
    text,
  };
}

it('finds what the page shows as an escape', async () => {
  const server = serverOf({ '/a ': 'plain', '/a\u202eb': 'red \x1b[31m', '/a\\x20': 'a \\x1b as text', '/ab': '' });
  const found = async (text: string, place: 'names' | 'values') => (await search(server, { text, in: place })).keys;
  expect(await found('a\\x20', 'names')).toEqual(['/a ']);
  expect(await found('\\\\x20', 'names')).toEqual(['/a\\x20']);
  expect(await found('\\u{202E}', 'names')).toEqual(['/a\u202eb']);
  expect(await found('\\x1b', 'values')).toEqual(['/a\\x20', '/a\u202eb']);
});

it('finds every word of a text anywhere in the names', async () => {
  const others = Object.fromEntries(Array.from({ length: 3_000 }, (_, i) => [`/pods/${i}`, '']));
  const server = serverOf({ ...others, '/shop/Checkout': '', '/shop/cart': '', '/other/checkout': '' });
  const { keys, last } = await search(server, { text: 'checkout shop', in: 'names' });
  expect(keys).toEqual(['/shop/Checkout']);
  expect(last).toEqual({ matches: [], searched: 3_003, end: 'complete' });
});

it('finds a text in values, and shows what is around it', async () => {
  const server = serverOf({
    '/a': `${'x'.repeat(100)} the Secret word ${'y'.repeat(100)}`,
    '/b': 'secret',
    '/c': 'the word',
  });
  const { keys, excerpts } = await search(server, { text: 'SECRET', in: 'values' });
  expect(keys).toEqual(['/a', '/b']);
  expect(excerpts).toEqual([`${'x'.repeat(35)} the Secret word ${'y'.repeat(34)}`, 'secret']);
});

it('ends after as many matches as anybody reads', async () => {
  const many = Object.fromEntries(Array.from({ length: 2_500 }, (_, i) => [`/pods/${i}`, '']));
  const { keys, last } = await search(serverOf(many), { text: 'pods', in: 'names' });
  expect(keys).toHaveLength(500);
  expect(last).toMatchObject({ searched: 1_000, end: 'cut' });
});

it('has the permissions of its caller', async () => {
  const { status, text } = await search(serverOf({ '/a': '' }), { text: 'a', in: 'names' }, 'outdated');
  expect({ status, ...JSON.parse(text) }).toEqual({ status: 500, code: 16, message: 'invalid auth token' });
});
