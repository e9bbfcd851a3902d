import type { Comparison, FileEntry } from '@quorate/browsing/files';
import { batchesOf, type WriteStep, writeKeys } from '@quorate/protocol/writing';
import { keyText } from '../../gateway/visible-text.ts';
import { gatewayStore } from './gateway-store.ts';
import { UnknownOutcome } from './use-job.ts';

/** In JSON, a request is a third larger. */
const batchLimits = { keysMax: 100, bytesMax: 512 * 1024 };

export const inBatches = (entries: readonly FileEntry[]) => batchesOf([entries], batchLimits);

/**
 * Writes entries, provided that their keys are as in the preview. Rejects with an `Error` that
 * says where it has ended, unless all were written or the signal has fired between two transactions.
 *
 * @param preview for each entry in their order; `undefined` for those that are left out
 * @param report gets the number of keys written so far
 */
export async function writeEntries(
  entries: AsyncIterable<readonly FileEntry[]>,
  preview: readonly (Comparison | undefined)[],
  signal: AbortSignal,
  report: (done: number) => void,
): Promise<void> {
  async function* steps(): AsyncGenerator<WriteStep> {
    let index = 0;
    for await (const part of entries) {
      const writes = part.flatMap(({ key, value }) => {
        const seen = preview[index++];
        return seen === undefined ? [] : [{ key, value, lease: seen.lease, modRevision: seen.modRevision }];
      });
      for (const batch of batchesOf([writes], batchLimits)) yield [batch];
    }
  }
  let done = 0;
  const onWritten = ({ length }: readonly unknown[]) => {
    done += length;
    report(done);
  };
  // Calls do not get the signal, so that the outcome of the last one is known.
  const { changed, unknown, error } = await writeKeys(gatewayStore(), steps(), { signal, onWritten });
  const [doubtful] = unknown;
  if (doubtful !== undefined) {
    const keys = `${keyText(doubtful)}${unknown.length > 1 ? ` and the next ${unknown.length - 1}` : ''}`;
    throw new UnknownOutcome(`${(error as Error).message}. ${keys} may have been written too, or may still be.`);
  }
  if (changed[0] !== undefined) throw new Error(`Somebody has changed ${keyText(changed[0])}. Look at the keys again.`);
  if (error !== undefined) throw error;
}
