import type { Socket } from 'node:net';
import { limits } from '@quorate/scheduler';

/**
 * File descriptors that clients must always leave for the member itself: the log, the database, snapshots and other
 * members. etcd reserves the same number.
 */
const reservedFilesMin = 150;

/** Limits the client connections of all listeners together. */
export class ConnectionBudget {
  readonly #connectionsMax: number | undefined;
  readonly #onFull: () => void;
  #open = 0;

  /** `connectionsMax` is undefined for no limit; `onFull` is called for every refused connection. */
  constructor(connectionsMax: number | undefined, onFull: () => void) {
    this.#connectionsMax = connectionsMax;
    this.#onFull = onFull;
  }

  /** Counts a connection until it is closed; returns false if the limit is reached. */
  readonly admit = (socket: Socket): boolean => {
    if (this.#connectionsMax !== undefined && this.#open >= this.#connectionsMax) {
      this.#onFull();
      return false;
    }
    this.#open++;
    socket.once('close', () => this.#open--);
    return true;
  };
}

/**
 * Returns how many connections clients may have, so that the member can always open its own files.
 *
 * @param openFilesMax the limit of the process; 0 if it is unknown, -1 if there is none
 * @returns undefined for no limit
 * @throws if the limit leaves no room for clients
 */
export function clientConnectionsMax(openFilesMax: number): number | undefined {
  if (openFilesMax <= 0) return undefined;
  const reserved = Math.min(limits.ownFiles.max, Math.max(reservedFilesMin, Math.floor(openFilesMax / 3)));
  if (openFilesMax > reserved) return openFilesMax - reserved;
  throw new Error(
    `file descriptor limit of etcd process is too low; please set higher: it is ${openFilesMax} and must be more than ${reserved} (ulimit -n, or LimitNOFILE= in the systemd unit)`,
  );
}
