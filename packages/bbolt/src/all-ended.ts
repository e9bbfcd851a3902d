/**
 * Like `Promise.all`, but rejects only when all have ended. A read or write that is still under way needs its memory
 * and its transaction.
 */
export async function allEnded(calls: readonly Promise<void>[]): Promise<void> {
  for (const result of await Promise.allSettled(calls)) if (result.status === 'rejected') throw result.reason;
}
