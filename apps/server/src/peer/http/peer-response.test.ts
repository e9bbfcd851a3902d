import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { bodyOf } from './peer-response.ts';

it('the reader of a body is woken once for all chunks that arrive together', async () => {
  const message = new IncomingMessage(new Socket());
  message.complete = true;
  const pieces: string[] = [];
  const read = (async () => {
    for await (const piece of bodyOf(message)) pieces.push(new TextDecoder().decode(piece));
  })();
  for (const text of ['abc', 'def']) {
    for (const letter of text) message.push(letter);
    await new Promise(setImmediate);
  }
  message.push(null);
  await read;
  expect(pieces).toEqual(['abc', 'def']);
});
