import type { ServerResponse } from 'node:http';
import { Writable } from 'node:stream';
import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { PeerCounters } from '../peer-counters.ts';
import { append } from '../testdata/messages.ts';
import { OutgoingStream } from './outgoing-stream.ts';
import { streamEncoder } from './stream-kind.ts';

it.each(['msgapp', 'message'] as const)('%s: memory is used again only when the socket is done with it', (kind) => {
  const writes: { readonly chunk: Uint8Array; readonly done: () => void }[] = [];
  const socket = new Writable({ write: (chunk, _encoding, done) => void writes.push({ chunk, done }) });
  const options = { clock: new VirtualClock(), counters: new PeerCounters(), writeTimeoutMs: 5000, onDetached() {} };
  const stream = new OutgoingStream({ kind, ...options });
  stream.attach({ socket } as unknown as ServerResponse);
  const encode = streamEncoder(kind);
  const send = (index: number) => stream.send([append(1n, 2n, index)]);
  const finish = (index: number) => {
    const write = writes[index - 1];
    expect(Uint8Array.from(write?.chunk ?? [])).toEqual(
      encode([append(1n, 2n, index)], (size) => new Uint8Array(size)),
    );
    write?.done();
  };
  send(1);
  send(2);
  finish(1);
  send(3);
  finish(2);
  finish(3);
  send(4);
  finish(4);
  expect(writes[3]?.chunk.buffer).toBe(writes[0]?.chunk.buffer);
});
