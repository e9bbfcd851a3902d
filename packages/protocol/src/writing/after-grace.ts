/** Time for the response to a write that is under way when its command is interrupted, in milliseconds. */
const graceMs = 2_000;

/** The signal for calls that write. It fires a little after the interruption, so that their outcome is known. */
export function afterGrace(interrupted: AbortSignal): AbortSignal {
  const grace = new AbortController();
  const wait = () => setTimeout(() => grace.abort(), graceMs);
  if (interrupted.aborted) wait();
  else interrupted.addEventListener('abort', wait, { once: true });
  return grace.signal;
}
