import { services } from '@quorate/protocol';
import { rowFor, rowOf } from '@quorate/protocol/conventions';
import { Gate, type Sharing } from '@quorate/scheduler';
import type { EncodedMessage } from '../../message/framing.ts';
import { accountOf } from '../../rpc/account-of.ts';
import { respondToOneRequest, streaming, unaryEncoded } from '../../rpc/define-method.ts';
import type { AnyMethod } from '../../rpc/method.ts';
import type { EtcdBackend } from '../backend.ts';
import { etcdError } from '../etcd-errors.ts';
import type { EtcdServiceOptions } from '../service-options.ts';
import { streamRange } from './range-stream.ts';
import { checkDeleteRange, checkPut, checkRange, checkTxn } from './request-checks.ts';

const kv = services['etcdserverpb.KV'];
const rangeRow = rowOf(kv.Range);

/** Pieces of RangeStream that are built at the same time, of a few megabytes each. */
const piecesMax = 8;

/** etcdserverpb.KV. Requests are validated here; the backend returns encoded answers. */
export function kvMethods(backend: EtcdBackend, options: EtcdServiceOptions, { turns }: Sharing): AnyMethod[] {
  const { member } = backend;
  const hasEtcdPeer = () => member.hasEtcdPeer?.() ?? false;
  const collecting = new Gate({ sizeMax: piecesMax });
  return [
    unaryEncoded(kv.Range, (request, raw, call) => {
      // Whether a learner may answer depends on the request, so the gate lets every range through.
      if (rowFor(rangeRow, request).learners === 'none' && member.isLearner())
        throw etcdError('not-supported-for-learner');
      checkRange(request);
      if (backend.kv.streamedRange === undefined || call.stream === undefined)
        return backend.kv.range(request, raw, call);
      return backend.kv.streamedRange(request, raw, call, call);
    }),
    streaming(
      kv.RangeStream,
      respondToOneRequest((request, _raw, call) => {
        checkRange(request);
        return streamRange(backend.kv, request, options, collecting, call);
      }),
    ),
    unaryEncoded(kv.Put, (request, raw, call) => {
      checkPut(request);
      return backend.kv.put(request, raw, call, call);
    }),
    unaryEncoded(kv.DeleteRange, (request, raw, call) => {
      checkDeleteRange(request);
      return backend.kv.deleteRange(request, raw, call, call);
    }),
    unaryEncoded(kv.Txn, (request, raw, call) => {
      const rest = checkTxn(request, options.maxTxnOps, hasEtcdPeer);
      if (rest === undefined) return backend.kv.txn(request, raw, call, call);
      // A promise, so that whoever records calls learns of a failure that the backend never sees.
      const checkAndRun = async () => {
        await turns.run(accountOf(call), rest);
        if (call.cancelled) throw call.signal.reason;
        const { promise, resolve: respond, reject: fail } = Promise.withResolvers<EncodedMessage>();
        return backend.kv.txn(request, raw, call, { respond, fail }) ?? promise;
      };
      return checkAndRun();
    }),
    unaryEncoded(kv.Compact, (request, raw, call) => backend.kv.compact(request, raw, call)),
  ];
}
