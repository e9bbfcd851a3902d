import type { Call } from '@quorate/grpc-server';
import { nobody } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { Compare, PutRequest, RangeRequest, TxnRequest } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { createKvBackend } from './kv-backend.ts';
import { laterAuthentication, mockPipeline, pass } from './testdata/mock-pipeline.ts';

/** Sends a Range or Txn to a member whose store answers with `read`. Resolves once the response is streamed. */
function streamRead(name: string, read: () => unknown, { later = laterAuthentication(), logger = silentLogger }) {
  const member = {
    measures: { ranges: { observe: pass }, requests: { observe: pass } },
    slowApplies: { limitMs: 100 },
    authorization: later.authorization,
    state: { auth: later.auth, store: { rangeSliced: read, readTxnSliced: read } },
  };
  const backend = createKvBackend(mockPipeline(member), new VirtualClock(), logger);
  const method = { path: `/etcdserverpb.KV/${name}` };
  const call = { method, peer: { address: '127.0.0.1:4000' }, user: 'ada' } as Call;
  return new Promise((stream, fail) => {
    const responder = { stream, respond: fail, fail };
    if (name === 'Range') backend.streamedRange(RangeRequest.create(), new Uint8Array(), call, responder);
    else backend.txn(TxnRequest.create({ compare: [Compare.create()] }), new Uint8Array(), call, responder);
  });
}

it.each(['Range', 'Txn'])('a streamed %s that is cut off is logged with its client and the cause', async (name) => {
  const onCutOff = vi.fn();
  const streamed = () => ({ length: 5e6, versions: [1], read: () => {}, onCutOff });
  const warn = vi.fn();
  const path = `/etcdserverpb.KV/${name}`;
  await streamRead(name, streamed, { logger: { ...silentLogger, warn } });
  expect(warn).not.toHaveBeenCalled();
  onCutOff.mock.lastCall?.[0]('stalled');
  const fields = { remote: '127.0.0.1:4000', user: 'ada', 'response type': path, 'response size': 5e6 };
  expect(warn.mock.calls).toEqual([['cut off a streamed response', { ...fields, cause: 'stalled' }]]);
});

it('an error in a write fails its request, also if the caller is identified later', async () => {
  const error = new TypeError('a bug');
  const write = () => {
    throw error;
  };
  const pipeline = mockPipeline({ write });
  pipeline.identity.of = async () => nobody;
  const backend = createKvBackend(pipeline, new VirtualClock(), silentLogger);
  const call = { method: {}, peer: {} } as Call;
  const put = new Promise((respond, fail) =>
    backend.put(PutRequest.create(), new Uint8Array(), call, { respond, fail }),
  );
  await expect(put).rejects.toBe(error);
});

it.each(['Range', 'Txn'])('a %s that waits while authentication is enabled is refused', async (name) => {
  const [close, later] = [vi.fn(), laterAuthentication()];
  const read = async () => {
    later.enable();
    return { length: 5e6, versions: [1], read: () => {}, close };
  };
  await expect(streamRead(name, read, { later })).rejects.toBe(later.refusal);
  expect(close).toHaveBeenCalledOnce();
});
