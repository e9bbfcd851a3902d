import { inPages, type RunningCluster } from '@quorate/backup';
import type { Call, EncodedMessage, EtcdBackend, Responder } from '@quorate/grpc-server';
import { type KeyValue, RangeRequest, RangeResponse, TxnRequest, TxnResponse } from '@quorate/protocol';

/** The member's own cluster, read and written with the permissions of a caller. */
export function callingCluster(backend: EtcdBackend, call: Call): RunningCluster {
  const range = async (request: RangeRequest): Promise<RangeResponse> =>
    RangeResponse.decode(joined(await backend.kv.range(request, RangeRequest.encode(request), call)));
  return {
    async *keys(wanted): AsyncGenerator<KeyValue> {
      let revision = 0;
      yield* inPages(wanted, async (request) => {
        const page = await range({ ...request, revision });
        revision ||= page.header?.revision ?? 0;
        return page;
      });
    },
    get: async (key) => (await range(RangeRequest.create({ key }))).kvs[0],
    leases: async () => (await backend.lease.leases(call)).leases.map(({ id }) => id),
    async txn(request) {
      const answer = await answerOf((responder) => {
        void backend.kv.txn(request, TxnRequest.encode(request), call, responder);
      });
      return TxnResponse.decode(answer);
    },
  };
}

async function answerOf(ask: (responder: Responder) => void): Promise<Uint8Array> {
  const { promise, resolve, reject } = Promise.withResolvers<EncodedMessage>();
  ask({ respond: resolve, fail: reject });
  return joined(await promise);
}

function joined(message: EncodedMessage): Uint8Array {
  return message instanceof Uint8Array ? message : Buffer.concat(message);
}
