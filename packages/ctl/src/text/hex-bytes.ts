/** Formats bytes as `\x66\x6f\x6f`. */
export function hexBytes(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex').replace(/../g, '\\x$&');
}

/** Formats a lease id as etcd's tools do: in hexadecimal, 16 characters wide with its sign. */
export function hexLease(id: bigint): string {
  return id < 0n ? `-${(-id).toString(16).padStart(15, '0')}` : id.toString(16).padStart(16, '0');
}
