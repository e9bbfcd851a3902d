import { expect, it } from 'vitest';
import { allAtOnce, SlicedWork } from './sliced-work.ts';

it('takes no slice while the work waits, however often it is asked', async () => {
  const fetched = Promise.withResolvers<void>();
  function* read() {
    yield fetched.promise;
    return 'read';
  }
  const work = new SlicedWork(read());
  expect([work.step(), work.step()]).toEqual([false, false]);
  fetched.resolve();
  await work.wait;
  expect([work.step(), work.result]).toEqual([true, 'read']);
  // @ts-expect-error Work that waits cannot run without a pause.
  allAtOnce(read());
});
