import { loadFfi } from '@quorate/node-ports';

/** `PR_SET_THP_DISABLE` and `PR_GET_THP_DISABLE` */
const [setDisabled, getDisabled] = [41, 42];

/**
 * Returns a function that allows or forbids transparent huge pages in this process. They save CPU time, but the kernel
 * fills the gaps in them again when memory has been returned. It does nothing if the process began without them, on
 * another system than Linux, or before Node 26.
 */
export function hugePageSwitch(): (areAllowed: boolean) => void {
  const prctl = findPrctl();
  if (prctl?.(getDisabled, 0n, 0n, 0n, 0n) !== 0) return () => {};
  return (areAllowed) => void prctl(setDisabled, areAllowed ? 0n : 1n, 0n, 0n, 0n);
}

function findPrctl() {
  try {
    const prctl = { arguments: ['i32', 'u64', 'u64', 'u64', 'u64'], return: 'i32' } as const;
    return loadFfi()?.dlopen(null, { prctl }).functions.prctl;
  } catch {
    return undefined;
  }
}
