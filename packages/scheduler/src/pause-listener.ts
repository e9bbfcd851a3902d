/** Called at each pause of one piece of work. If it returns a promise, the pause lasts until that resolves. */
export type OnPause = () => Promise<void> | undefined;

/** Called when long work begins in the process that has this clock. */
export type PauseListener = (clock: object) => OnPause | undefined;

let listener: PauseListener | undefined;

/**
 * Sets the one listener to all pauses in this process, or removes it. Work takes no time in a simulation, so nothing
 * would happen between two slices unless the simulation prolonged the pause.
 */
export function listenToPauses(onWork: PauseListener | undefined): void {
  listener = onWork;
}

export function beginWork(clock: object): OnPause | undefined {
  return listener?.(clock);
}
