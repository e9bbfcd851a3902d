import { useState } from 'preact/hooks';
import { ConflictError } from '../gateway/key-value.ts';

/** What a dialog shows of the cluster. It changes only when the user asks, and the dialog's write depends on it. */
export interface Seen<State> {
  readonly state: State;
  /** Whether the cluster is known to differ. Nothing is written until the user has asked for the newest state. */
  readonly isOutdated: boolean;
  /** Reads the state again. Rejects with a `ConflictError` if it has changed, or with the error of the read. */
  readonly check: () => Promise<void>;
  /** For a change that has been noticed in another way, as by the condition of a transaction. */
  readonly noteChange: () => void;
  readonly show: (state: State) => void;
  /** Rejects with the error of the read. */
  readonly showNewest: () => Promise<State>;
}

/**
 * Holds the state that a dialog was opened with.
 *
 * @param factsOf the part of a state that the dialog depends on, which is compared as JSON
 */
export function useSeen<State>(
  first: State,
  read: () => Promise<State>,
  factsOf: (state: State) => unknown,
): Seen<State> {
  const [seen, setSeen] = useState({ state: first, isOutdated: false });
  const show = (state: State) => setSeen({ state, isOutdated: false });
  return {
    ...seen,
    show,
    noteChange: () => setSeen(({ state }) => ({ state, isOutdated: true })),
    async check() {
      if (JSON.stringify(factsOf(await read())) !== JSON.stringify(factsOf(seen.state))) throw new ConflictError();
    },
    async showNewest() {
      const newest = await read();
      show(newest);
      return newest;
    },
  };
}
