/** Milliseconds to wait after a number of consecutive failures (at least 1): `firstMs`, doubled up to `maxMs`. */
export function exponentialBackoffMs(failures: number, firstMs: number, maxMs: number): number {
  return Math.min(firstMs * 2 ** (failures - 1), maxMs);
}
