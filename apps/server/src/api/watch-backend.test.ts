import { StatusCode, type StreamCall, type WatcherOptions, type WatchSink } from '@quorate/grpc-server';
import { expect, it } from 'vitest';
import { mockPipeline, pass } from './testdata/mock-pipeline.ts';
import { createWatchBackend } from './watch-backend.ts';

it.each([
  ['has to log in if the certificate has no right', [false], { stream: StatusCode.Unavailable }],
  ['goes on if the certificate has the right', [true], {}],
  ['ends if that right is revoked later', [true, false], { watch: 'etcdserver: permission denied' }],
])('a watch from before authentication was enabled %s', (_, rights, expected) => {
  let [mayRead, changed] = [true, pass];
  const onChange = (listener: () => void) => {
    changed = listener;
    return pass;
  };
  const auth = { isEnabled: false, revision: 1, onChange };
  const pipeline = mockPipeline({
    authorization: { permissions: { requireRead: () => mayRead || expect.fail() } },
    state: { auth, watchHub: { open: () => ({ add: pass, remove: pass }) } },
  });
  const ended: { stream?: number; watch?: string } = {};
  const call = { user: 'common name', fail: ({ code }: { code: number }) => (ended.stream = code) };
  const sink = { events: pass, failed: (_id: bigint, { message }: Error) => (ended.watch = message) };
  createWatchBackend(pipeline, undefined)
    .open(sink as unknown as WatchSink, call as unknown as StreamCall)
    .add({ watchId: 1n } as WatcherOptions);
  auth.isEnabled = true;
  for (mayRead of rights) changed();
  expect(ended).toEqual(expected);
});
