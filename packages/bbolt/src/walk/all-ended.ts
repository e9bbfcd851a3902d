/**
 * Like `Promise.all`, but rejects only when all have ended. A read that is still under way needs its memory and its
 * transaction.
 */
export async function allEnded(reads: readonly Promise<void>[]): Promise<void> {
  for (const result of await Promise.allSettled(reads)) if (result.status === 'rejected') throw result.reason;
}
