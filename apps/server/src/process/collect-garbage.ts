import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

type Collect = (options?: { readonly type: 'minor' }) => void;

let collect: Collect | undefined;

/**
 * Collects all garbage, which pauses the process for about 50 ms. The engine does so by itself only when the heap
 * grows, and does not know how much memory there is.
 */
export function collectGarbage(): void {
  if (collect === undefined) {
    // Node has no function for this without the flag, which a context that is created later respects.
    setFlagsFromString('--expose-gc');
    collect = runInNewContext('gc') as Collect;
  }
  collect();
  // Buffers are freed by another thread, and the next collection waits for it.
  collect({ type: 'minor' });
}
