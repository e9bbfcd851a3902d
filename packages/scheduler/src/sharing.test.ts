import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Budget } from './budget.ts';
import { Gate } from './gate.ts';
import { Sharing } from './sharing.ts';

const mebibyte = 1024 ** 2;
const clock = { monotonicMs: () => 0, nextTurn: queueMicrotask };
const sharingOf = (mebibytes: number) => new Sharing({ clock, processBytes: mebibytes * mebibyte });
const budgetsOf = (sharing: Sharing) =>
  Object.values(sharing).flatMap((part) => (part instanceof Budget ? [part.bytesMax] : []));

it.each([
  [200, 4096],
  [4096, 200],
])('resized from %i to %i MiB, every budget is as if the process had begun with that', (from, to) => {
  const sharing = sharingOf(from);
  sharing.resize(to * mebibyte);
  expect(budgetsOf(sharing)).toEqual(budgetsOf(sharingOf(to)));
  expect(sharing.responseBytesMax).toBe(sharingOf(to).responseBytesMax);
});

it('a chunk that waits for memory is read when the process gets more', async () => {
  const sharing = sharingOf(200);
  const readers = [1, 2].map(() => sharing.streams.open(new Account(), 6 * mebibyte));
  const begun: number[] = [];
  const reads = readers.map((reader, at) =>
    reader.read(
      (function* () {
        begun.push(at);
        yield;
      })(),
    ),
  );
  await reads[0];
  expect(begun).toEqual([0]);
  sharing.resize(400 * mebibyte);
  await Promise.resolve().then().then();
  expect(begun).toEqual([0, 1]);
  await reads[1];
  for (const reader of readers) reader.close();
});

it('a gate that shrinks lets nobody in until enough have left', () => {
  const gate = new Gate({ sizeMax: 3 });
  const places = [gate.tryEnter(), gate.tryEnter()];
  gate.resize(1);
  places[0]?.leave();
  expect(gate.tryEnter()).toBeUndefined();
  places[1]?.leave();
  expect(gate.tryEnter()).toBeDefined();
});
