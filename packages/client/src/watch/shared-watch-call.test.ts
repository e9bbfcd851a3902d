import { ResponseHeader, WatchCreateRequest, WatchResponse } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import type { StreamReader } from '../connection/stream-call.ts';
import type { Transport } from '../connection/transport.ts';
import { SharedWatchCall } from './shared-watch-call.ts';

const newListener = () => ({
  created: vi.fn(),
  events: vi.fn(),
  canceled: vi.fn(),
  interrupted: vi.fn(),
  displaced: vi.fn(),
});

it('progress that was requested before a watch from the past is not reported to that watch', async () => {
  const opened = Promise.withResolvers<StreamReader<WatchResponse>>();
  const stream = async (_method: unknown, _options: unknown, reader: StreamReader<WatchResponse>) => {
    opened.resolve(reader);
    return { read: () => undefined, write: () => undefined };
  };
  const call = new SharedWatchCall({ stream } as unknown as Transport, true, () => undefined);
  const reader = await opened.promise;
  const respond = (fields: Partial<WatchResponse>) =>
    reader.message(WatchResponse.create({ header: ResponseHeader.create({ revision: 100 }), ...fields }));
  const [present, past] = [newListener(), newListener()];
  const reports = () => [present.events.mock.calls.length, past.events.mock.calls.length];

  const handle = call.add(WatchCreateRequest.create(), present);
  respond({ created: true, watchId: 0n });
  handle.requestProgress();
  call.add(WatchCreateRequest.create({ startRevision: 50 }), past);
  respond({ created: true, watchId: 1n });
  respond({ watchId: -1n });
  expect(reports()).toEqual([1, 0]);
  respond({ watchId: -1n });
  expect(reports()).toEqual([2, 1]);
});
