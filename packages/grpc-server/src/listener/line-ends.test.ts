import { expect, it } from 'vitest';
import { LineEnds } from './line-ends.ts';

/** In these texts, `|` is a line feed that gets a carriage return. */
it.each([
  ['requests without a body', 'GET /health HTTP/1.0||GET / HTTP/1.1\r\nHost: a|\r\n'],
  ['long lines', `GET /${'a'.repeat(200)} HTTP/1.1|A: ${'b'.repeat(200)}\r\n|`],
  ['a body with a length', 'POST / HTTP/1.1|content-LENGTH: 4||\n\na\nGET / HTTP/1.1||'],
  ['chunks', 'POST / HTTP/1.1|Transfer-Encoding: chunked||A;x\r\n\n\n34567\n\n\n\r\n0\r\nA: b\n\r\nGET / HTTP/1.1||'],
  ['a bare line feed after the size of a chunk', 'POST / HTTP/1.1|Transfer-Encoding: chunked||1\na\n0\n\n'],
  ['an upgrade', 'GET / HTTP/1.1|Upgrade: websocket|Content-Length: 0||\n\n'],
  ['a folded length', 'POST / HTTP/1.1|Content-Length:| 2||\n\n\n'],
  ['a length that is far away', `POST / HTTP/1.1|Content-Length:${' '.repeat(48)}12||${'\n'.repeat(12)}`],
  ['two kinds of framing', 'POST / HTTP/1.1|Content-Length: 1|Transfer-Encoding: chunked||\n\n\n'],
])('completes only the lines of headers, however the bytes arrive: %s', (_, text) => {
  const input = Buffer.from(text.replaceAll('|', '\n'));
  for (let size = 1; size <= input.length; size++) {
    const lineEnds = new LineEnds();
    const pieces: Uint8Array[] = [];
    for (let at = 0; at < input.length; at += size) pieces.push(lineEnds.complete(input.subarray(at, at + size)));
    expect(Buffer.concat(pieces).toString()).toBe(text.replaceAll('|', '\r\n'));
  }
});
