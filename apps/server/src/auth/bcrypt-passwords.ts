import { availableParallelism } from 'node:os';
import { hash, hashSync, verify } from '@node-rs/bcrypt';
import type { Passwords } from '@quorate/member';
import type { Logger } from '@quorate/ports';
import { Gate } from '@quorate/scheduler';

const costs = { min: 4, max: 31, fallback: 10 };

/** bcrypt ignores everything after this many bytes. */
const passwordBytesMax = 72;

/**
 * How many passwords are hashed at a time. That leaves one processor to the event loop, and two threads of Node's pool
 * to the database.
 */
export const hashesMax: number = Math.max(
  1,
  Math.min(availableParallelism() - 1, (Number(process.env.UV_THREADPOOL_SIZE) || 4) - 2),
);

/** Shared by all members in this process, like the pool. */
const hashes = new Gate({ sizeMax: hashesMax });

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
    hashSync('', { cost: costs.min });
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
      return withEtcdPrefix(await hashes.run(() => hash(password, { cost })));
    },
    matches: (password, hashed) => hashes.run(() => verify(password, hashed)),
    hashNow: (password) => withEtcdPrefix(hashSync(password, { cost })),
  };
}
