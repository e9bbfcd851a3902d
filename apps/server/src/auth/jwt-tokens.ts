import { parseGoDuration } from '@quorate/go-text';
import { AuthError, type Caller, type SignedTokens } from '@quorate/member';
import { startupFiles } from '@quorate/node-ports/blocking';
import { type Logger, RepeatedWarning } from '@quorate/ports';
import type { ReadFile } from '../config/read-config.ts';
import { signToken, verifyToken } from './json-web-token.ts';
import { isSigningMethod, type JwtKeys, jwtKeys, keyProblem } from './jwt-keys.ts';

const knownOptions: ReadonlySet<string> = new Set(['sign-method', 'pub-key', 'priv-key', 'ttl']);

const ttlMsDefault = 300_000;

/** Maximum number of tokens remembered as verified, about 1 KiB each. The oldest is dropped first. */
const verifiedMax = 10_000;

/** Tokens longer than this many characters are verified every time. */
const rememberedLengthMax = 4096;

interface Verified {
  readonly caller: Caller;
  /** Milliseconds since the epoch; Infinity for a token that does not expire. */
  readonly expiresMs: number;
}

/** Creates the tokens for `--auth-token=jwt,…`. Throws an error with etcd's text. */
export function jwtTokens(
  options: ReadonlyMap<string, string>,
  logger: Logger,
  readFile: ReadFile = startupFiles.readFileSync,
): SignedTokens {
  const read = (path = '') => (path === '' ? Buffer.alloc(0) : Buffer.from(readFile(path)));
  const method = options.get('sign-method') ?? '';
  const ttl = options.get('ttl') ?? '';
  // Go's library supports this method. It is refused because such tokens are not signed.
  if (method === 'none') throw new Error('unsupported signing method: none');
  const files = { privateKey: Buffer.alloc(0), publicKey: Buffer.alloc(0) };
  const ttlMs = ttl === '' ? ttlMsDefault : parseGoDuration(ttl);
  try {
    if (ttlMs === undefined) throw new Error(`time: invalid duration "${ttl}"`);
    files.publicKey = read(options.get('pub-key'));
    files.privateKey = read(options.get('priv-key'));
    if (!isSigningMethod(method)) throw new Error('auth: invalid auth signature method');
  } catch (error) {
    logger.error('problem loading JWT options', { error: (error as Error).message });
    throw new Error('auth: invalid auth options', { cause: error });
  }
  const unknown = [...options.keys()].filter((name) => !knownOptions.has(name));
  if (unknown.length > 0) logger.warn('unknown JWT options', { keys: unknown });
  const [privatePath = '', publicPath = ''] = [options.get('priv-key'), options.get('pub-key')];
  const keys = jwtKeys(
    method,
    { path: privatePath, contents: files.privateKey },
    { path: publicPath, contents: files.publicKey },
  );
  if (privatePath !== '' && !keys.signing) logger.warn(`${privatePath} is empty, so nobody can log in at this member`);
  const error = keyProblem(method, keys.verifying);
  if (error === undefined) return new JwtTokens(method, keys, ttlMs, logger);
  // etcd starts with such a key too. It may serve without authentication, or only clients with certificates.
  logger.error('nobody can log in with this JWT key', { file: privatePath || publicPath, error });
  return { sign: () => Promise.reject(new Error(`auth: ${error}`)), verify: () => undefined };
}

/**
 * Signed tokens with the claims `username`, `revision` and `exp`. Once a signature is verified, the token is
 * remembered.
 */
class JwtTokens implements SignedTokens {
  readonly #method: string;
  readonly #keys: JwtKeys;
  readonly #ttlMs: number;
  readonly #refused: RepeatedWarning;
  readonly #verified = new Map<string, Verified>();

  constructor(method: string, keys: JwtKeys, ttlMs: number, logger: Logger) {
    this.#method = method;
    this.#keys = keys;
    this.#ttlMs = ttlMs;
    this.#refused = new RepeatedWarning((count, last) =>
      logger.warn('failed to parse a JWT token', { ...last, count }),
    );
  }

  async sign({ name, revision }: Caller): Promise<string> {
    const { signing } = this.#keys;
    if (!signing) throw new AuthError('verify-only-key');
    const exp = Math.floor((Date.now() + this.#ttlMs) / 1000);
    return signToken(this.#method, signing, { username: name, revision, exp });
  }

  verify(token: string): Caller | undefined | Promise<Caller | undefined> {
    const verified = this.#verified.get(token);
    if (verified === undefined) return this.#verifyAnew(token);
    if (Date.now() < verified.expiresMs) return verified.caller;
    this.#verified.delete(token);
    return undefined;
  }

  async #verifyAnew(token: string): Promise<Caller | undefined> {
    try {
      const { username, revision, exp } = await verifyToken(this.#method, this.#keys.verifying, token);
      if (typeof username !== 'string' || typeof revision !== 'number' || !(revision >= 0)) {
        throw new Error('the claims username and revision are missing or malformed');
      }
      const caller = { name: username, revision: Math.trunc(revision) };
      this.#remember(token, { caller, expiresMs: typeof exp === 'number' ? exp * 1000 : Number.POSITIVE_INFINITY });
      return caller;
    } catch (error) {
      this.#refused.add({ error: (error as Error).message });
      return undefined;
    }
  }

  #remember(token: string, verified: Verified): void {
    if (token.length > rememberedLengthMax) return;
    const oldest = this.#verified.size >= verifiedMax ? this.#verified.keys().next().value : undefined;
    if (oldest !== undefined) this.#verified.delete(oldest);
    this.#verified.set(token, verified);
  }
}
