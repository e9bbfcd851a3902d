import { hash, hashSync, verify } from '@node-rs/bcrypt';
import type { Passwords } from '@quorate/auth';
import type { Logger } from '@quorate/ports';

const costs = { min: 4, max: 31, fallback: 10 };

/** bcrypt ignores everything after this many bytes. */
const passwordBytesMax = 72;

/** Uses the prefix that every version of etcd writes. Hashes with `$2a$` and `$2b$` are otherwise the same. */
function withEtcdPrefix(text: string): string {
  return text.replace(/^\$2b\$/, '$2a$');
}

/**
 * Hashes passwords with bcrypt outside the event loop. A cost (`--bcrypt-cost`) that bcrypt does not support is
 * replaced, with a warning. If bcrypt's native code cannot be loaded, that is logged now, and requests with a password
 * fail later.
 */
export function bcryptPasswords(givenCost: number, logger: Logger): Passwords {
  const isGood = givenCost >= costs.min && givenCost <= costs.max;
  const cost = isGood ? givenCost : costs.fallback;
  if (!isGood) {
    logger.warn('use default bcrypt cost instead of the invalid given cost', {
      'min-cost': costs.min,
      'max-cost': costs.max,
      'default-cost': costs.fallback,
      'given-cost': givenCost,
    });
  }
  try {
    hashSync('', costs.min);
  } catch (error) {
    logger.error('failed to load bcrypt; passwords can be neither set nor checked on this member', {
      error: (error as Error).message,
      'what-to-do': 'install the library that the error names, or mount /proc, then restart the member',
    });
  }
  return {
    hash: async (password) => {
      if (Buffer.byteLength(password) > passwordBytesMax) {
        throw new Error(`bcrypt: password length exceeds ${passwordBytesMax} bytes`);
      }
      return withEtcdPrefix(await hash(password, cost));
    },
    matches: async (password, hashed) => verify(password, hashed),
    hashNow: (password) => withEtcdPrefix(hashSync(password, cost)),
  };
}
