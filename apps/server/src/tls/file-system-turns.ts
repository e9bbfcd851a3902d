/** The file system that each path was last seen on. Only paths from the configuration are noted. */
const devices = new Map<string, number>();

const lastTurns = new Map<number | undefined, Promise<unknown>>();

/** Remembers the file system of a path. Until then, it shares its turns with the other unknown paths. */
export function noteDevice(path: string, device: number): void {
  devices.set(path, device);
}

/**
 * Runs a background check of a path after the earlier ones on its file system, so that a file system that hangs takes
 * only one of the disk's threads. `work` makes one call at a time. A caller must not ask again while its turn is open.
 */
export function inTurn<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
  const device = devices.get(path);
  const turn = (lastTurns.get(device) ?? Promise.resolve()).then(work);
  lastTurns.set(device, Promise.allSettled([turn]));
  return turn;
}
