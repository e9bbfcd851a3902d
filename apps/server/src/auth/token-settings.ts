import { splitList } from '@quorate/go-text';
import type { AuthOptions } from '@quorate/member';
import { AuthError, type SignedTokens } from '@quorate/member';
import type { Logger } from '@quorate/ports';
import type { ReadFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';

/** etcd's text for every invalid `--auth-token`; the log has the details. */
const invalidOptions = 'auth: invalid auth options';

/** Default lifetime in seconds, used if it is set to 0. */
const ttlSecondsDefault = 300;

/** Without a token type, nobody can log in. */
const noTokens: SignedTokens = {
  sign: () => Promise.reject(new AuthError('auth-failed')),
  verify: () => undefined,
};

/** Reads `--auth-token` and `--auth-token-ttl`. Logs the reason if they are invalid, and rejects with etcd's text. */
export async function tokenSettings(
  authToken: string,
  ttlSeconds: number,
  logger: Logger,
  readFile?: ReadFile,
): Promise<AuthOptions['tokens']> {
  try {
    return await tokensOf(authToken, ttlSeconds, logger, readFile);
  } catch (error) {
    logger.warn('failed to create token provider', { error: (error as Error).message });
    throw error;
  }
}

async function tokensOf(
  authToken: string,
  ttlSeconds: number,
  logger: Logger,
  readFile?: ReadFile,
): Promise<AuthOptions['tokens']> {
  const [kind = '', ...pairs] = splitList(authToken);
  const options = new Map<string, string>();
  for (const pair of pairs) {
    const [name = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0 || options.has(name)) {
      logger.error('invalid token option', { option: authToken });
      throw new Error(invalidOptions);
    }
    options.set(name, value);
  }
  switch (kind) {
    case 'simple':
      logger.warn('simple token is not cryptographically signed');
      return { simpleTtlMs: 1000 * (ttlSeconds || ttlSecondsDefault) };
    case 'jwt': {
      // Most servers never need it.
      const { jwtTokens } = await import('./jwt-tokens.ts');
      return jwtTokens(options, logger, readFile);
    }
    case '':
      return noTokens;
    default:
      logger.warn('unknown token type', { type: kind, error: invalidOptions });
      throw new Error(invalidOptions);
  }
}

/** Returns the authentication settings from the flags. Rejects with etcd's error if `--auth-token` is invalid. */
export async function authOptions(config: ServerConfig, logger: Logger): Promise<AuthOptions> {
  // After the check of Node's permissions: without `--allow-addons`, bcrypt claims that it is badly installed.
  const { bcryptPasswords, hashesMax } = await import('./bcrypt-passwords.ts');
  return {
    tokens: await tokenSettings(config.authToken, config.authTokenTtlSeconds, logger),
    passwords: bcryptPasswords(config.bcryptCost, logger),
    passwordChecksMax: hashesMax,
  };
}
