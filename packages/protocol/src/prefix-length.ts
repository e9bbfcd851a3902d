const slash = 0x2f;
const dot = 0x2e;

const bytesOf = (text: string) => Uint8Array.from(text, (character) => character.charCodeAt(0));

/** Kubernetes' keys are `/registry/RESOURCE/[NAMESPACE/]NAME`. OpenShift has two other roots. */
const roots = ['/registry/', '/kubernetes.io/', '/openshift.io/'].map(bytesOf);
/** Has two resources below it, as an API group has. The names of groups contain a dot. */
const services = bytesOf('services/');

/**
 * The length of a key's prefix at the next level: up to and including the first separator after `from` bytes. Returns 0
 * if the key has no further level. The key is in `bytes` from `start` up to `end`.
 *
 * A separator at the beginning is no level, and a resource of Kubernetes is a single one. So first levels are `jobs/`,
 * `/app/`, `/registry/pods/` and `/registry/example.com/widgets/`.
 */
export function prefixLength(bytes: Uint8Array, start: number, end: number, from = 0, separator = slash): number {
  const resourceEnd = separator === slash ? endOfResource(bytes, start, end) : 0;
  if (resourceEnd > start + from) return resourceEnd - start;
  const levelEnd = after(separator, bytes, start + Math.max(from, 1), end);
  return levelEnd === 0 ? 0 : levelEnd - start;
}

/** 0 if it is not a key of Kubernetes. */
function endOfResource(bytes: Uint8Array, start: number, end: number): number {
  if (bytes[start] !== slash) return 0;
  let nameStart = 0;
  for (const root of roots)
    if (bytes[start + 1] === root[1] && startsWith(bytes, start, end, root)) nameStart = start + root.length;
  if (nameStart === 0) return 0;
  const nameEnd = after(slash, bytes, nameStart, end);
  const isGroup = after(dot, bytes, nameStart, nameEnd) !== 0 || startsWith(bytes, nameStart, end, services);
  return (isGroup && after(slash, bytes, nameEnd, end)) || nameEnd;
}

/** The position after the first occurrence of a byte; 0 if there is none. */
function after(byte: number, bytes: Uint8Array, start: number, end: number): number {
  for (let at = start; at < end; at++) if (bytes[at] === byte) return at + 1;
  return 0;
}

/** Whether the key in `bytes` from `start` up to `end` begins with the first `length` bytes of `prefix`. */
export function startsWith(
  bytes: Uint8Array,
  start: number,
  end: number,
  prefix: Uint8Array,
  length: number = prefix.length,
): boolean {
  if (end - start < length) return false;
  // Neighbouring prefixes tend to differ at their end.
  for (let at = length - 1; at >= 0; at--) if (bytes[start + at] !== prefix[at]) return false;
  return true;
}
