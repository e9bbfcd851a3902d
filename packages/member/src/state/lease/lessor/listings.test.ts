import { LeaseTimeToLiveResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { openLessor } from '../testdata/test-lessor.ts';

const keyCount = 50_000;

function leaseWithManyKeys() {
  const opened = openLessor();
  opened.lessor.grant(1n, 60);
  opened.lessor.grant(2n, 60);
  for (let i = keyCount; i > 0; i--) opened.lessor.attach(1n, `key${i + keyCount}`);
  opened.lessor.attach(2n, 'key');
  return opened;
}

it('clients that list many keys get them one after the other, and nobody waits for them', async () => {
  const { lessor, clock } = leaseWithManyKeys();
  const order: string[] = [];
  let turns = 0;
  const count = () => {
    turns++;
    if (order.length < 4) clock.nextTurn(count);
  };
  count();
  const lists = ['first', 'second', 'third'].map(async (name) => {
    const keys = await lessor.keysOf(1n);
    order.push(name);
    return keys.length;
  });
  const short = lessor.keysOf(2n).then(() => order.push('short'));
  await clock.runTurns();
  expect(await Promise.all(lists)).toEqual([keyCount, keyCount, keyCount]);
  await short;
  expect(order).toEqual(['short', 'first', 'second', 'third']);
  expect(turns).toBeGreaterThan(10);
});

it('keys are listed in order', async () => {
  const { lessor, clock } = leaseWithManyKeys();
  const listing = lessor.keysOf(1n);
  await clock.runTurns();
  const keys = (await listing).map((key) => Buffer.from(key).toString());
  expect(keys).toEqual(keys.toSorted());
});

it('encoded keys of any length and bytes are read back as they are', async () => {
  const { lessor } = openLessor();
  lessor.grant(1n, 60);
  for (const length of [1, 2, 127, 128, 129, 16_384]) lessor.attach(1n, '\u00ff'.repeat(length));
  lessor.attach(1n, '\0');
  const { keys } = LeaseTimeToLiveResponse.decode(Buffer.concat(await lessor.encodedKeysOf(1n)));
  expect(keys.map((key) => Buffer.from(key).toString('latin1'))).toEqual([...(lessor.lookup(1n)?.keys ?? [])]);
});

it('a list that nobody waits for takes no time', async () => {
  const { lessor, clock } = leaseWithManyKeys();
  const abandoned = lessor.keysOf(1n, () => true);
  await clock.runTurns();
  expect(await abandoned).toEqual([]);
});
