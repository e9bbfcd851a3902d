import { type GrpcServer, type HttpHandler, type HttpRequest, isRpcError } from '@quorate/grpc-server';
import { RangeRequest, RangeResponse } from '@quorate/protocol';
import { type KeyRange, type Page, type PageSize, readInPages } from '../../paging/read-in-pages.ts';
import { matcher } from './matcher.ts';
import type { SearchProgress, SearchRequest } from './search-messages.ts';

/** More matches are of no use to a reader, who would rather type more of the name. */
const matchesMax = 500;

/** Time between two lines without matches, in milliseconds. */
const progressMs = 200;

const requestBytesMax = 256 * 1024;

/** A page takes about a millisecond of the event loop. */
const pageSizes: Readonly<Record<SearchRequest['in'], PageSize>> = {
  names: { keysFirst: 1_000, keysMax: 2_000, bytesMax: 1024 * 1024 },
  values: { keysFirst: 20, keysMax: 2_000, bytesMax: 1024 * 1024 },
};

/**
 * Searches the names or the values of keys. It sends matches as it finds them, in lines like those of streams in
 * etcd's JSON gateway. It reads through calls of the server, one page at a time. So the caller's permissions hold,
 * other clients get their turn in between, and it ends when the caller disconnects.
 */
export function searchHandler(server: GrpcServer): HttpHandler {
  return async (request) => {
    if (request.method !== 'POST') return { status: 405, headers: { allow: 'POST' } };
    const search = await readSearch(request);
    if (search === undefined) return { status: 400, body: 'expected {"text", "in", "ranges"}\n' };
    const progress = run(server, request, search);
    try {
      // Until the first line, an error can still set the HTTP status.
      const first = await progress.next();
      return { status: 200, headers: { 'content-type': 'application/json' }, body: lines(first, progress) };
    } catch (error) {
      return { status: 500, headers: { 'content-type': 'application/json' }, body: JSON.stringify(describe(error)) };
    }
  };
}

async function* lines(
  first: IteratorResult<SearchProgress>,
  progress: AsyncGenerator<SearchProgress>,
): AsyncIterable<Uint8Array> {
  try {
    for (let next = first; next.done !== true; next = await progress.next()) yield line({ result: next.value });
  } catch (error) {
    yield line({ error: describe(error) });
  }
}

function line(content: object): Uint8Array {
  return Buffer.from(`${JSON.stringify(content)}\n`);
}

function describe(error: unknown) {
  return isRpcError(error) ? { code: error.code, message: error.message } : { code: 13, message: String(error) };
}

async function readSearch({ body }: HttpRequest): Promise<SearchRequest | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > requestBytesMax) return undefined;
  }
  try {
    const search = JSON.parse(Buffer.concat(chunks).toString()) as Partial<SearchRequest>;
    const { text, ranges } = search;
    const isKnown = search.in === 'names' || search.in === 'values';
    return typeof text === 'string' && isKnown && Array.isArray(ranges) ? (search as SearchRequest) : undefined;
  } catch {
    return undefined;
  }
}

async function* run(server: GrpcServer, request: HttpRequest, search: SearchRequest): AsyncGenerator<SearchProgress> {
  const matches = matcher(search);
  const ranges = search.ranges.map(({ key, end }) => ({ key: fromBase64(key), end: fromBase64(end) }));
  let searched = 0;
  let found = 0;
  let total: number | undefined;
  let lastLineMs = performance.now();
  const read = ({ key, end }: KeyRange, limit: number) =>
    readPage(server, request, {
      // etcd rejects an empty key. A zero byte is the lowest valid one.
      key: key.length === 0 ? Uint8Array.of(0) : key,
      rangeEnd: end,
      limit,
      revision: search.revision ?? 0,
      keysOnly: search.in === 'names',
      // The search need not be exact, and should not hold up the leader.
      serializable: true,
    });
  for await (const { keyValues, count } of readInPages(ranges, pageSizes[search.in], read)) {
    if (ranges.length === 1) total ??= count;
    const here = keyValues.flatMap((keyValue) => matches(keyValue) ?? []).slice(0, matchesMax - found);
    searched += keyValues.length;
    found += here.length;
    if (found === matchesMax) return yield { matches: here, searched, end: 'cut' };
    if (here.length === 0 && performance.now() - lastLineMs < progressMs) continue;
    lastLineMs = performance.now();
    yield { matches: here, searched, ...(total !== undefined && { total }) };
  }
  yield { matches: [], searched, end: 'complete' };
}

async function readPage(server: GrpcServer, request: HttpRequest, range: Partial<RangeRequest>): Promise<Page> {
  request.signal.throwIfAborted();
  const authorization = request.header('authorization');
  const headers = authorization === undefined ? [] : [['authorization', authorization] as const];
  const call = server.call('/etcdserverpb.KV/Range', { ...request.peer, viaGateway: true }, new Map(headers));
  call.request(RangeRequest.encode(RangeRequest.create(range)));
  const { kvs, count, more } = RangeResponse.decode(await call.answer());
  return { keyValues: kvs, count, more };
}

function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(Buffer.from(text, 'base64'));
}
