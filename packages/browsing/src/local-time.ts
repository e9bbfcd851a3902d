const dayMs = 86_400_000;

/**
 * If a time without a zone, such as `2027-10-31T02:30`, does not name exactly one instant here: why, and the instants
 * that may be meant, in milliseconds since 1970. When summer time ends, local clocks show an hour twice. When it
 * begins, they skip one.
 */
export function doubtOfLocalTime(
  text: string,
): { readonly problem: 'occurs twice' | 'does not occur'; readonly choicesMs: readonly number[] } | undefined {
  const shownMs = Date.parse(`${text.replace(' ', 'T')}Z`);
  const offsetAt = (atMs: number) => -new Date(atMs).getTimezoneOffset() * 60_000;
  const offsets = [...new Set([shownMs - dayMs, shownMs, shownMs + dayMs].map(offsetAt))];
  const fitting = offsets.filter((offsetMs) => offsetAt(shownMs - offsetMs) === offsetMs);
  if (fitting.length === 1) return undefined;
  const choicesMs = offsets.map((offsetMs) => shownMs - offsetMs).sort((a, b) => a - b);
  return { problem: fitting.length === 0 ? 'does not occur' : 'occurs twice', choicesMs };
}
