import { expect, test as it } from 'vitest';
import type { StateModel } from '../model/state-model.ts';
import type { AgreedHistory } from './agreed-history.ts';
import { type HeardEvent, WatchCheck } from './watch-check.ts';

const previous = { value: 'old', modRevision: 2 };

/** A watcher that is about to hear revision 3, which overwrites the keys a and b. */
function watcher(compactRevision: number): WatchCheck {
  const changes = ['a', 'b'].map((key) => ({ key, value: 'new', isDelete: false, modRevision: 3 }));
  const history = { firstRevision: 3, at: () => ({ changes }), keyAt: () => previous } as unknown as AgreedHistory;
  const model = { wasCompactedAt: (revision: number) => revision === compactRevision } as StateModel;
  return new WatchCheck({ history, model }, 'watcher', {
    start: 'a',
    end: 'c',
    withPrevious: true,
    without: 'nothing',
  });
}

function events(...keysWithPrevious: string[]): HeardEvent[] {
  const change = { value: 'new', isDelete: false, revision: 3 };
  return ['a', 'b'].map((key) => ({ ...change, key, previous: keysWithPrevious.includes(key) ? previous : undefined }));
}

function startedAnew(compactRevision: number): WatchCheck {
  const check = watcher(compactRevision);
  check.heard(3, events('a', 'b'));
  check.startsAnew(2);
  return check;
}

it('a revision that is heard again after its compaction may lack its previous values', () => {
  expect(() => startedAnew(3).heard(3, events())).not.toThrow();
});

it('a revision that is heard again needs its previous values unless it was compacted', () => {
  expect(() => startedAnew(2).heard(3, events())).toThrow('came without');
});

it('a compacted revision that begins with previous values needs them all', () => {
  expect(() => watcher(3).heard(3, events('a'))).toThrow('came without');
  expect(() => startedAnew(3).heard(3, events('a'))).toThrow('came without');
});
