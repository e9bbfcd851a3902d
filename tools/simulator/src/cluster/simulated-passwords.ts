import type { Caller, Passwords, SignedTokens } from '@quorate/auth';

/** Password hashes that cost nothing and protect nothing. */
export const simulatedPasswords: Passwords = {
  hash: async (password) => `hash of ${password}`,
  matches: async (password, hash) => hash === `hash of ${password}`,
  hashNow: (password) => `hash of ${password}`,
};

/** Tokens that say who has logged in, and at which revision of users and roles, as JWTs do. */
export const simulatedSignedTokens: SignedTokens = {
  sign: async ({ name, revision }) => `signed ${revision} ${name}`,
  verify: signerOf,
};

export function signerOf(token: string): Caller | undefined {
  const [, revision, name] = /^signed (\d+) (.*)$/.exec(token) ?? [];
  return name === undefined ? undefined : { name, revision: Number(revision) };
}
