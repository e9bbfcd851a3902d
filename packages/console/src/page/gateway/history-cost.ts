import { formatBytes, watchedBytesMax } from '@quorate/diagnosis';
import { readMetrics } from '@quorate/diagnosis/metrics';
import { fetchText } from './call.ts';

const build = 'quorate_build_info';
const used = 'etcd_mvcc_db_total_size_in_use_in_bytes';
const behind = 'etcd_debugging_mvcc_slow_watcher_total';

/** What reading the whole history means for the server. */
export interface HistoryCost {
  /** The size of an etcd whose writes would wait for seconds; `undefined` for any other server. */
  readonly stallingBytes: number | undefined;
  /** Number of watchers that have not been sent all past changes yet. */
  readonly watchersBehind: number;
}

/** A server that shows no metrics passes for a small and idle one. */
export async function readHistoryCost(signal: AbortSignal): Promise<HistoryCost> {
  const text = await fetchText('metrics', { signal }).catch(() => '');
  const found = readMetrics(text, new Set([build, used, behind]));
  const [usedBytes = 0, watchersBehind = 0] = [used, behind].map((name) => found.get(name)?.[0]?.value);
  return { stallingBytes: !found.has(build) && usedBytes > watchedBytesMax ? usedBytes : undefined, watchersBehind };
}

/** @param instead what to run, which reads a snapshot */
export function refuseStall({ stallingBytes }: HistoryCost, instead: string): void {
  if (stallingBytes === undefined) return;
  throw new Error(
    `This etcd has ${formatBytes(stallingBytes)}, and its writes could wait for seconds while it reads its history. Run ${instead}.`,
  );
}
