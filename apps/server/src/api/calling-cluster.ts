import type { RunningCluster } from '@quorate/backup/recover';
import { inPages, type KeyRange } from '@quorate/backup/recover';
import type { Call, EtcdBackend, Responder } from '@quorate/grpc-server';
import type { EncodedMessage } from '@quorate/grpc-server/client';
import { type KeyValue, RangeRequest, RangeResponse, TxnRequest, TxnResponse } from '@quorate/protocol';

/** The member's own cluster, read and written with the permissions of a caller. `keys` reads at `keysRevision`. */
export function callingCluster(backend: EtcdBackend, call: Call, keysRevision = 0): RunningCluster {
  const range = (request: RangeRequest) => readRange(backend, call, request);
  return {
    async *keys(wanted): AsyncGenerator<KeyValue> {
      let revision = keysRevision;
      yield* inPages(wanted, async (request) => {
        const page = await range({ ...request, revision });
        revision ||= page.header?.revision ?? 0;
        return page;
      });
    },
    get: async (key) => (await range(RangeRequest.create({ key }))).kvs[0],
    hasLease: async (id) => (await backend.lease.timeToLive({ id, keys: false }, call)).grantedTtl > 0,
    async txn(request) {
      const response = await responseOf((responder) => {
        void backend.kv.txn(request, TxnRequest.encode(request), call, responder);
      });
      return TxnResponse.decode(response);
    },
  };
}

/** The cluster's revision, which this member may not have reached yet. `readable` are keys that the caller may read. */
export async function currentRevision(backend: EtcdBackend, call: Call, readable?: KeyRange): Promise<number> {
  if (readable === undefined) return 0;
  const request = RangeRequest.create({ key: readable.key, keysOnly: true });
  return (await readRange(backend, call, request)).header?.revision ?? 0;
}

async function readRange(backend: EtcdBackend, call: Call, request: RangeRequest): Promise<RangeResponse> {
  return RangeResponse.decode(joined(await backend.kv.range(request, RangeRequest.encode(request), call)));
}

async function responseOf(ask: (responder: Responder) => void): Promise<Uint8Array> {
  const { promise, resolve, reject } = Promise.withResolvers<EncodedMessage>();
  ask({ respond: resolve, fail: reject });
  return joined(await promise);
}

function joined(message: EncodedMessage): Uint8Array {
  return message instanceof Uint8Array ? message : Buffer.concat(message);
}
