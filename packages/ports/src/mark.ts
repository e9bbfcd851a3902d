let listener: ((name: string) => void) | undefined;

/**
 * Marks a rare branch, and does nothing else. A simulation listens to marks: it causes faults right after them, and
 * fails if it never reaches one.
 *
 * @param name a string literal, by which the simulator finds the mark in the source
 */
export function mark(name: string): void {
  listener?.(name);
}

/** Sets the one listener to all marks in this process, or removes it. */
export function listenToMarks(onMark: ((name: string) => void) | undefined): void {
  listener = onMark;
}
