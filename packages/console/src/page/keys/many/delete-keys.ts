import { keyAfter } from '@quorate/protocol/conventions';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { toBase64 } from '../../gateway/bytes.ts';
import { call, lacksQuorum } from '../../gateway/call.ts';
import { keyText } from '../../gateway/visible-text.ts';
import { readPages } from '../read-pages.ts';
import { UnknownOutcome } from './use-job.ts';

/**
 * Deletes the keys that some ranges had at a revision, one page at a time. A page stays if one of its keys was changed
 * or added since then. Rejects with an `Error` that names the page.
 */
export async function deleteKeys(
  ranges: readonly KeyRange[],
  revision: number,
  signal: AbortSignal,
  report: (done: number) => void,
): Promise<void> {
  let done = 0;
  for await (const { keyValues } of readPages(ranges, revision, signal, { keysOnly: true })) {
    const first = keyValues[0]?.key;
    const last = keyValues.at(-1)?.key;
    if (first === undefined || last === undefined) continue;
    const page = { key: toBase64(first), range_end: toBase64(keyAfter(last)) };
    const keys = `keys between ${keyText(first)} and ${keyText(last)}`;
    const { succeeded } = await call<{ succeeded?: boolean }>('kv/txn', {
      compare: [{ ...page, target: 'MOD', result: 'LESS', mod_revision: String(revision + 1) }],
      success: [{ request_delete_range: page }],
    }).catch((error: Error) => {
      if (!lacksQuorum(error)) throw error;
      throw new UnknownOutcome(`${error.message}. The ${keys} may have been deleted too, or may still be.`);
    });
    if (succeeded !== true) throw new Error(`Somebody has changed ${keys}. Look at them again.`);
    done += keyValues.length;
    report(done);
  }
}
