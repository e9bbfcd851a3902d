import type { ClientOptions } from '@quorate/client/raw';
import { fetchPage } from '../../connection/fetch-page.ts';

const timeoutMs = 5_000;

/**
 * The resident memory of the server at the first endpoint, in bytes, read from its metrics; `undefined` if they are not
 * available.
 */
export async function residentBytes({ endpoints, tls }: ClientOptions): Promise<number | undefined> {
  const first = typeof endpoints === 'string' ? endpoints : (endpoints[0] ?? '');
  const metrics = await fetchPage(first, '/metrics', tls, AbortSignal.timeout(timeoutMs)).catch(() => '');
  const value = Number(/^process_resident_memory_bytes (\S+)$/m.exec(metrics)?.[1]);
  return Number.isFinite(value) ? value : undefined;
}
