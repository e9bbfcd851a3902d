import {
  hostRuntime,
  linearizableRange,
  linearizableTxn,
  onlyReads,
  readInOrder,
  type TimerClock,
} from '@quorate/client-core';
import type { ResponseHeader } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { EtcdError } from '../errors/etcd-error.ts';
import type { KvCalls } from '../kv/kv-calls.ts';

/**
 * Calls whose reads never return an older revision than one already seen. A lagging member may answer a
 * serializable read. If its response is older than what was already seen, the read is repeated as a linearizable one.
 */
export function orderedKv(inner: KvCalls, clock: TimerClock = hostRuntime.clock): KvCalls {
  let seen = 0;
  const note = <Answer extends { readonly header: ResponseHeader | undefined }>(response: Answer): Answer => {
    seen = Math.max(seen, response.header?.revision ?? 0);
    return response;
  };
  const read = async <Answer extends { readonly header: ResponseHeader | undefined }>(
    options: CallOptions,
    ...reads: ((options: CallOptions) => Promise<Answer>)[]
  ): Promise<Answer> =>
    withinTimeLimit(clock, 'an ordered read', options, async (limited) => {
      const attempts = reads.map((attempt) => () => attempt(limited));
      return note(await readInOrder(seen, attempts, ({ header }) => header?.revision ?? 0, staleRead));
    });
  return {
    range: (request, options) =>
      read(
        options,
        (limited) => inner.range(request, limited),
        (limited) => inner.range(linearizableRange(request), limited),
      ),
    rangeStream: (request, options) => inner.rangeStream(request, options),
    put: async (request, options) => note(await inner.put(request, options)),
    deleteRange: async (request, options) => note(await inner.deleteRange(request, options)),
    txn: async (request, options) => {
      if (!onlyReads(request)) return note(await inner.txn(request, options));
      return read(
        options,
        (limited) => inner.txn(request, limited),
        (limited) => inner.txn(linearizableTxn(request), limited),
      );
    },
    compact: async (request, options) => note(await inner.compact(request, options)),
  };
}

function staleRead(message: string): EtcdError {
  return new EtcdError('stale-read', { message, grpcCode: 11, mayHaveExecuted: false });
}
