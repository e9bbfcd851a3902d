import type { Caller, Passwords, SignedTokens } from '@quorate/member';
import { type Clock, pause, type Random } from '@quorate/ports';

/** bcrypt takes about 50 ms, and longer if its threads are busy. */
const checkMsMax = 400;

/** Password hashes that protect nothing, but take time to check. */
export function simulatedPasswords(clockOf: () => Clock | undefined, random: Random): Passwords {
  return {
    hash: async (password) => `hash of ${password}`,
    async matches(password, hash) {
      const clock = clockOf();
      if (clock) await pause(clock, random.below(random.below(2) === 0 ? checkMsMax : 50));
      return hash === `hash of ${password}`;
    },
    hashNow: (password) => `hash of ${password}`,
  };
}

/** Tokens that say who has logged in, and at which revision of users and roles, as JWTs do. */
export const simulatedSignedTokens: SignedTokens = {
  sign: async ({ name, revision }) => `signed ${revision} ${name}`,
  verify: signerOf,
};

export function signerOf(token: string): Caller | undefined {
  const [, revision, name] = /^signed (\d+) (.*)$/.exec(token) ?? [];
  return name === undefined ? undefined : { name, revision: Number(revision) };
}
