/** What may be gone or newly required since the newest release, by the start of its path, and why nobody notices. */
export const harmlessLosses: Readonly<Record<string, string>> = {};
