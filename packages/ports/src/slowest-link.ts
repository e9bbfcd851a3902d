/** 256 kbit/s. Time limits allow for a link as slow as this wherever its progress cannot be seen. */
const bytesPerMsMin = 32;

/** Bytes that a socket has accepted and may not have delivered: the largest send buffer of Linux. */
export const socketBufferBytesMax: number = 4 * 1024 * 1024;

/** How long these bytes may take on the slowest link, in whole milliseconds. */
export function transferMsMax(bytes: number): number {
  return Math.floor(bytes / bytesPerMsMin);
}
