/** The specified behaviour of a system, as a function. */
export interface Model<State, Operation, Response> {
  readonly initial: State;
  /**
   * The state after an operation with this response; undefined if the response is impossible in this state. If there is
   * no response, because the outcome is unknown, every operation is possible.
   */
  step(state: State, operation: Operation, response: Response | undefined): State | undefined;
  /** A string that is the same for equal states. */
  keyOf(state: State): string;
}

/** An operation as seen by its client. Times come from one counter and are unique. */
export interface Observation<Operation, Response> {
  readonly operation: Operation;
  readonly invoked: number;
  /**
   * Undefined if there was no response. The operation may have taken effect at any time since, or may do so later, or
   * never.
   */
  readonly returned: number | undefined;
  readonly response: Response | undefined;
}

export type Verdict = 'linearizable' | 'violation' | 'undecided';

/**
 * The call or the return of an operation, in a linked list ordered by time, so that operations can be removed and put
 * back.
 */
interface HistoryNode {
  readonly operation: number;
  /** The return of the same operation; undefined for returns, and for operations that never returned. */
  readonly end: HistoryNode | undefined;
  readonly isCall: boolean;
  previous: HistoryNode | undefined;
  next: HistoryNode | undefined;
}

/**
 * Whether the operations could have happened one at a time, each between its call and its return (Herlihy and Wing
 * 1990). Uses the search of Wing and Gong with Lowe's optimisation, which remembers visited pairs of completed
 * operations and resulting state. Gives up after `stepsMax` steps.
 */
export function checkLinearizable<State, Operation, Response>(
  model: Model<State, Operation, Response>,
  observations: readonly Observation<Operation, Response>[],
  stepsMax = 1_000_000,
): Verdict {
  const head = entriesOf(observations);
  let left = observations.filter(({ returned }) => returned !== undefined).length;
  let state = model.initial;
  let done = 0n;
  const visited = new Set<string>();
  const path: { readonly entry: HistoryNode; readonly state: State; readonly done: bigint }[] = [];
  let entry = head.next;
  for (let steps = 0; left > 0; steps++) {
    if (steps === stepsMax) return 'undecided';
    if (entry?.isCall) {
      const observation = observations[entry.operation] as Observation<Operation, Response>;
      const next = model.step(state, observation.operation, observation.response);
      const nextDone: bigint = done | (1n << BigInt(entry.operation));
      if (next !== undefined && isNew(visited, nextDone, model.keyOf(next))) {
        path.push({ entry, state, done });
        takeOut(entry);
        if (observation.returned !== undefined) left--;
        state = next;
        done = nextDone;
        entry = head.next;
      } else {
        entry = entry.next;
      }
      continue;
    }
    // Backtrack: the next entry is the return of an operation that has not been applied, or there is nothing left to
    // try.
    const last = path.pop();
    if (!last) return 'violation';
    putBack(last.entry);
    if (observations[last.entry.operation]?.returned !== undefined) left++;
    ({ state, done } = last);
    entry = last.entry.next;
  }
  return 'linearizable';
}

function isNew(visited: Set<string>, done: bigint, stateKey: string): boolean {
  const key = `${done.toString(36)} ${stateKey}`;
  if (visited.has(key)) return false;
  visited.add(key);
  return true;
}

/** The entries in order of time, after a dummy head. */
function entriesOf<O, R>(observations: readonly Observation<O, R>[]): HistoryNode {
  const timed: { readonly time: number; readonly entry: HistoryNode }[] = [];
  for (const [operation, { invoked, returned }] of observations.entries()) {
    const end =
      returned === undefined
        ? undefined
        : { operation, end: undefined, isCall: false, previous: undefined, next: undefined };
    timed.push({ time: invoked, entry: { operation, end, isCall: true, previous: undefined, next: undefined } });
    if (end && returned !== undefined) timed.push({ time: returned, entry: end });
  }
  timed.sort((a, b) => a.time - b.time);
  const head: HistoryNode = { operation: -1, end: undefined, isCall: false, previous: undefined, next: undefined };
  let last = head;
  for (const { entry } of timed) {
    last.next = entry;
    entry.previous = last;
    last = entry;
  }
  return head;
}

function takeOut(call: HistoryNode): void {
  unlink(call);
  if (call.end) unlink(call.end);
}

/** Puts an operation back, in the reverse order of removal, so that the neighbours are correct. */
function putBack(call: HistoryNode): void {
  if (call.end) relink(call.end);
  relink(call);
}

function unlink(entry: HistoryNode): void {
  if (entry.previous) entry.previous.next = entry.next;
  if (entry.next) entry.next.previous = entry.previous;
}

function relink(entry: HistoryNode): void {
  if (entry.previous) entry.previous.next = entry;
  if (entry.next) entry.next.previous = entry;
}
