import { signal } from '@preact/signals';

let answeredMs = 0;

/**
 * When the server of this page last answered, if it no longer does, in milliseconds since 1970. What the page shows is
 * from then.
 */
export const lostSinceMs = signal<number | undefined>(undefined);

/** Notes that the server has answered, even with an error. */
export function noteResponse(): void {
  answeredMs = Date.now();
  lostSinceMs.value = undefined;
}

/** Notes that the server could not be reached. */
export function noteSilence(): void {
  lostSinceMs.value ??= answeredMs;
}

export function msSinceResponse(): number {
  return Date.now() - answeredMs;
}
