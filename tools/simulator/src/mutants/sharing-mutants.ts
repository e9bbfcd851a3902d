import { fewClients, type Mutant } from './mutant.ts';

const file = (name: string) => `packages/scheduler/src/${name}.ts`;

function mutant(name: string, bug: string, edits: Mutant['edits'], ...promises: string[]): Mutant {
  const scenario = { kinds: ['pause'], settings: fewClients, promises } as const;
  return { name, bug, known: 'our own review', edits, scenario };
}

/** Bugs in the way in which clients share a member. */
export const sharingMutants: readonly Mutant[] = [
  mutant(
    'nobody-pays-for-time',
    'greedy clients always count as light, so short requests wait behind them',
    [{ file: file('account'), find: 'this.#usedMs += ms;', replace: 'void ms;' }],
    'short requests do not wait for long ones',
  ),
  mutant(
    'newcomers-first',
    'greedy clients stand still until a new one has used as much time as they have',
    [{ file: file('turns'), find: 'this.#stepOf(first(this.#heavy));', replace: '' }],
    'nobody starves',
  ),
  mutant(
    'endless-turn',
    'a turn goes on for as long as clients have work, so that a leader sends no heartbeats',
    [
      {
        file: file('turns'),
        find: 'this.#spent.heavyMs < this.#heavyMsMax &&',
        replace: 'this.#spent.heavyMs < 500 &&',
      },
    ],
    'a turn ends in time',
  ),
  mutant(
    'upkeep-waits-for-quiet',
    'a compaction stops while clients are busy, so the database fills up',
    [
      {
        file: file('turns'),
        find: 'this.#upkeep.shift()?.();',
        replace: 'if (this.#heavy.size === 0) this.#upkeep.shift()?.();',
      },
    ],
    'nobody starves',
  ),
  mutant(
    'gate-in-order-of-arrival',
    'one client that asks for many places makes all others wait',
    [
      {
        file: file('gate'),
        find: 'this.#waiting.set(account, entries);',
        replace: 'this.#waiting = new Map([[account, entries], ...this.#waiting]);',
      },
    ],
    'a gate lets clients in by turns',
  ),
  mutant(
    'small-clients-pay',
    'clients that hold little are disconnected because others read nothing',
    [{ file: file('budget'), find: 'weightOf(b) - weightOf(a)', replace: 'weightOf(a) - weightOf(b)' }],
    'who holds the most memory loses it',
  ),
];
