import { once } from 'node:events';
import { createServer, type Http2Server, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { KeyValue, PutResponse, RangeResponse } from '@quorate/protocol';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCtl } from '../run-ctl.ts';
import { loadTool, type ToolName } from '../tools/load-tool.ts';

/** What the server does with one call after the other. */
let responses: (Uint8Array | { readonly code: number; readonly text: string } | 'drop')[];
let calls: string[];
/** The time limit that each call has told the server. */
let limits: unknown[];
let server: Http2Server;

beforeEach(async () => {
  calls = [];
  limits = [];
  server = createServer();
  server.on('stream', response);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterEach(() => server.close());

function response(stream: ServerHttp2Stream, { ':path': path = '', 'grpc-timeout': limit }: IncomingHttpHeaders): void {
  calls.push(path.replace(/.*\//, ''));
  limits.push(limit);
  const next = responses.shift();
  stream.on('error', () => undefined).resume();
  if (next === undefined || next === 'drop') {
    stream.session?.destroy();
    return;
  }
  const [code, text] = next instanceof Uint8Array ? [0, ''] : [next.code, next.text];
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.on('wantTrailers', () =>
    stream.sendTrailers({ 'grpc-status': code, 'grpc-message': encodeURIComponent(text) }),
  );
  if (next instanceof Uint8Array) {
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(next.length, 1);
    stream.write(Buffer.concat([prefix, next]));
  }
  stream.end();
}

function run(...words: string[]): Promise<{ code: number; text: string }> {
  return runAs('etcdctl', ...words);
}

async function runAs(tool: ToolName, ...words: string[]): Promise<{ code: number; text: string }> {
  let text = '';
  const output = {
    isTerminal: false,
    columns: 80,
    write(part: string | Uint8Array) {
      text += Buffer.from(part);
    },
  };
  const io = {
    stdin: Readable.from([]),
    stdout: output,
    stderr: output,
    env: {},
    interrupted: new AbortController().signal,
  };
  const { port } = server.address() as AddressInfo;
  const code = await runCtl(await loadTool(tool), ['--endpoints', `127.0.0.1:${port}`, ...words], io);
  return { code, text };
}

const greeting = KeyValue.create({ key: Buffer.from('greeting'), value: Buffer.from('hello') });
const found = RangeResponse.encode(RangeResponse.create({ kvs: [greeting], count: 1 }));

it('answers a short command with one call', async () => {
  responses = [found];
  expect(await run('get', 'greeting')).toEqual({ code: 0, text: 'greeting\nhello\n' });
  expect(calls).toEqual(['Range']);
});

it('reports an error of the server at once', async () => {
  responses = [{ code: 11, text: 'etcdserver: mvcc: required revision has been compacted' }];
  const { code, text } = await run('get', 'greeting', '--rev=1');
  expect([code, text]).toEqual([1, 'Error: etcdserver: mvcc: required revision has been compacted\n']);
  expect(calls).toEqual(['Range']);
});

it('repeats what certainly was not executed', async () => {
  responses = ['drop', found];
  expect(await run('get', 'greeting')).toEqual({ code: 0, text: 'greeting\nhello\n' });
  responses = [{ code: 14, text: 'etcdserver: no leader' }, PutResponse.encode(PutResponse.create())];
  expect(await run('put', 'greeting', 'hello')).toEqual({ code: 0, text: 'OK\n' });
  expect(calls).toEqual(['Range', 'Range', 'Put', 'Put']);
});

it('does not repeat a write that may have been executed', async () => {
  responses = ['drop'];
  expect(await run('put', 'greeting', 'hello')).toEqual({
    code: 1,
    text: 'Error: rpc error: code = Unavailable desc = Connection dropped\n',
  });
  expect(calls).toEqual(['Put']);
});

it('does not take a status without a message for an empty response', async () => {
  responses = [{ code: 0, text: '' }];
  expect(await run('put', 'greeting', 'hello')).toMatchObject({ code: 1 });
});

it.each(['compaction --physical 5', 'defrag', 'endpoint hashkv'])(
  '%s takes as long as it needs, unless etcdctl or a flag sets a limit',
  async (command) => {
    const words = command.split(' ');
    responses = [new Uint8Array(), new Uint8Array(), new Uint8Array()];
    expect(await runAs('quoratectl', ...words)).toMatchObject({ code: 0 });
    expect(await runAs('quoratectl', ...words, '--command-timeout', '9s')).toMatchObject({ code: 0 });
    expect(await run(...words)).toMatchObject({ code: 0 });
    expect(limits).toEqual([undefined, '9000m', '5000m']);
  },
);

it('says that a key does not exist instead of leaving an empty file', async () => {
  const nothing = RangeResponse.encode(RangeResponse.create());
  responses = [nothing, nothing, nothing];
  expect(await runAs('quoratectl', 'get', 'greeting', '-w', 'raw')).toEqual({
    code: 1,
    text: 'Error: greeting does not exist.\n',
  });
  responses = [nothing];
  expect(await runAs('quoratectl', 'get', 'greeting')).toEqual({ code: 0, text: '' });
});
