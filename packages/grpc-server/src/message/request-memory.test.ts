import { systemClock } from '@quorate/http2';
import { Account, Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { ReceiveBuffer } from './receive-buffer.ts';
import { RequestMemory } from './request-memory.ts';

const mib = 1024 * 1024;

it('a connection may hold a limited amount of unfinished messages, and can continue once they are gone', () => {
  const sharing = new Sharing({ clock: systemClock });
  const connection = new RequestMemory(sharing, new Account());
  const buffers = Array.from({ length: 129 }, () => new ReceiveBuffer(connection));
  for (const buffer of buffers.slice(1)) buffer.push(new Uint8Array(mib));
  expect(() => buffers[0]?.push(new Uint8Array(1))).toThrow('etcdserver: too many requests');
  buffers[0]?.clear();
  buffers[1]?.take(mib);
  buffers[0]?.push(new Uint8Array(mib));
  expect(sharing.requests.bytes).toBe(128 * mib);
  for (const buffer of buffers) buffer.clear();
  expect(sharing.requests.bytes).toBe(0);
});
