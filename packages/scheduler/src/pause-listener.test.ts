import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { Account } from './account.ts';
import { listenToPauses } from './pause-listener.ts';
import { Turns } from './turns.ts';

function* pauseOnce() {
  yield;
}

const ways: Record<string, (turns: Turns) => unknown> = {
  'for a client': (turns) => turns.run(new Account(), pauseOnce()),
  'that is urgent': (turns) => turns.runUrgently(pauseOnce()),
  'in the background': (turns) => turns.pace().run(pauseOnce()),
  'in an async loop': (turns) => turns.pace().pause(),
};

it.for(Object.entries(ways))('the listener prolongs a pause of work %s', async ([, run]) => {
  const clock = { monotonicMs: () => 0, nextTurn: setImmediate };
  const held = Promise.withResolvers<void>();
  listenToPauses((own) => (own === clock ? () => held.promise : undefined));
  onTestFinished(() => listenToPauses(undefined));
  let isDone = false;
  const done = Promise.resolve(run(new Turns(clock))).then(() => {
    isDone = true;
  });
  for (let turn = 0; turn < 5; turn++) await nextTurn();
  expect(isDone).toBe(false);
  held.resolve();
  await done;
});
