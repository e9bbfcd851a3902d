/** What traffic costs, in bytes. Serving a small request takes about as long as sending 4 KiB. */
export function weightOf(requests: number, bytes: number): number {
  return requests * 4096 + bytes;
}
