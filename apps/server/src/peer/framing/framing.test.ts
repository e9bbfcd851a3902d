import { Entry, MessageType, RaftMessage } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AppendStreamDecoder, AppendStreamEncoder } from './append-stream.ts';
import { FramingError } from './length-prefix.ts';
import { encodeMessages, linkHeartbeat, MessageStreamDecoder } from './message-stream.ts';

const entry = (term: number, index: number, text = `e${index}`) =>
  Entry.create({ term, index, data: new TextEncoder().encode(text) });

function append(fields: { term: number; logTerm: number; index: number; count: number; commit?: number }): RaftMessage {
  const { term, logTerm, index, count, commit = 0 } = fields;
  const entries = Array.from({ length: count }, (_, at) => entry(term, index + 1 + at));
  return RaftMessage.create({ type: MessageType.MsgApp, from: 1n, to: 2n, term, logTerm, index, entries, commit });
}

/** Splits bytes into chunks at the given positions. */
function chunked(bytes: Uint8Array, cuts: readonly number[]): Uint8Array[] {
  const places = [0, ...cuts.map((cut) => cut % (bytes.length + 1)).sort((a, b) => a - b), bytes.length];
  return places.slice(1).map((end, at) => bytes.slice(places[at], end));
}

/** As a socket's reader does. */
function lend(chunk: Uint8Array, decoder: { push(chunk: Uint8Array): RaftMessage[] }): RaftMessage[] {
  const messages = decoder.push(chunk);
  (chunk.buffer as ArrayBuffer).transfer(0);
  return messages;
}

const plain = (message: RaftMessage) => ({
  ...message,
  context: [...message.context],
  entries: message.entries.map((e) => ({ ...e, data: [...e.data] })),
});

describe('the message stream', () => {
  it('reads what was written, however it is cut, without the link heartbeats', async () => {
    const messages = [
      RaftMessage.create({
        type: MessageType.MsgHeartbeat,
        from: 1n,
        to: 2n,
        term: 3,
        commit: 9,
        context: Uint8Array.of(1, 2),
      }),
      linkHeartbeat,
      append({ term: 3, logTerm: 2, index: 7, count: 3 }),
    ];
    const bytes = encodeMessages(messages);
    await fc.assert(
      fc.property(fc.array(fc.nat(500), { maxLength: 10 }), (cuts) => {
        const decoder = new MessageStreamDecoder();
        const read = chunked(bytes, cuts).flatMap((chunk) => lend(chunk, decoder));
        expect(read.map(plain)).toEqual([messages[0], messages[2]].map((m) => plain(m as RaftMessage)));
      }),
    );
  });

  it('puts 8 bytes of length, most significant first, before each message', () => {
    const bytes = encodeMessages([linkHeartbeat]);
    const body = RaftMessage.encode(linkHeartbeat);
    expect([...bytes.subarray(0, 8)]).toEqual([0, 0, 0, 0, 0, 0, 0, body.length]);
    expect([...bytes.subarray(8)]).toEqual([...body]);
  });

  it('rejects a length above 512 MiB before buffering the body', () => {
    expect(() => new MessageStreamDecoder().push(Uint8Array.of(0, 0, 0, 0, 0x20, 0, 0, 1))).toThrow(FramingError);
    expect(() => new MessageStreamDecoder().push(new Uint8Array(8).fill(255))).toThrow(FramingError);
  });
});

describe('the append stream', () => {
  it('sends the header once and then only entries and commit index', () => {
    const encoder = new AppendStreamEncoder();
    const first = encoder.encode([append({ term: 5, logTerm: 5, index: 10, count: 2 })]);
    expect(first[0]).toBe(2);
    const second = encoder.encode([append({ term: 5, logTerm: 5, index: 12, count: 1, commit: 11 })]);
    const body = Entry.encode(entry(5, 13));
    expect([...second]).toEqual([
      1,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      1,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      body.length,
      ...body,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      11,
    ]);
    // A gap, an older term and a changed term each require the header again.
    expect(encoder.encode([append({ term: 5, logTerm: 5, index: 14, count: 1 })])[0]).toBe(2);
    expect(encoder.encode([append({ term: 6, logTerm: 5, index: 15, count: 1 })])[0]).toBe(2);
    expect(encoder.encode([append({ term: 6, logTerm: 6, index: 16, count: 0 })])[0]).toBe(1);
    expect([...encoder.encode([linkHeartbeat])]).toEqual([0]);
  });

  it('decodes any series of appends, however it is split', async () => {
    const appends = fc.array(
      fc.record({
        term: fc.integer({ min: 1, max: 3 }),
        jump: fc.constantFrom(0, 0, 0, 5),
        count: fc.nat(4),
        commit: fc.nat(99),
      }),
      { maxLength: 12 },
    );
    await fc.assert(
      fc.property(appends, fc.array(fc.nat(5000), { maxLength: 20 }), (steps, cuts) => {
        const messages: RaftMessage[] = [];
        let index = 0;
        let logTerm = 1;
        for (const { term, jump, count, commit } of steps) {
          index += jump;
          messages.push(append({ term, logTerm, index, count, commit }));
          index += count;
          logTerm = term;
        }
        const bytes = new AppendStreamEncoder().encode(messages.flatMap((message) => [linkHeartbeat, message]));
        const decoder = new AppendStreamDecoder(2n, 1n);
        const read = chunked(bytes, cuts).flatMap((chunk) => lend(chunk, decoder));
        expect(read.map(plain)).toEqual(messages.map(plain));
      }),
    );
  });

  it('rejects malformed frames', () => {
    expect(() => new AppendStreamDecoder(2n, 1n).push(Uint8Array.of(3))).toThrow('unknown kind 3');
    expect(() => new AppendStreamDecoder(2n, 1n).push(Uint8Array.of(1, ...new Uint8Array(8).fill(255)))).toThrow(
      FramingError,
    );
  });
});
