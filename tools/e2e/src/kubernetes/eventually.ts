import { setTimeout as wait } from 'node:timers/promises';

const patienceMs = 120_000;

/** Waits until the attempt succeeds. Rejects with its last error if that takes too long. */
export async function eventually(attempt: () => Promise<unknown>): Promise<void> {
  for (const endMs = performance.now() + patienceMs; ; await wait(500)) {
    try {
      return void (await attempt());
    } catch (error) {
      if (performance.now() > endMs) throw error;
    }
  }
}
