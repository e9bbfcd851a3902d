/**
 * The history of a larger etcd is read only in a snapshot. Its writes wait while it loads all the rest of its history
 * for each batch of a watch, and while it lists or counts all keys. Small pages do not help: for each, it counts all
 * the keys that follow.
 */
export const watchedBytesMax = 64 * 1024 ** 2;
