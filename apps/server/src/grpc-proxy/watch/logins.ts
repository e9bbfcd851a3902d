import { createHmac, randomBytes } from 'node:crypto';
import type { HeaderField } from '@quorate/http2';
import type { AuthenticateRequest } from '@quorate/protocol';

/** Clients open their streams soon after they log in. A token that was forgotten shares no watch with other tokens. */
const tokensMax = 20_000;

/**
 * Tells which callers may share a watch: those who logged in with the same name and password. A member ends their watch
 * at the entry that takes their right away, while another user's would go on. The name alone could pass to a new user.
 */
export class Logins {
  readonly #secret = randomBytes(32);
  /** The login of each token, both as digests. The oldest comes first. */
  readonly #byToken = new Map<string, string>();

  /** Records the token that a member has given for a login. */
  add({ name, password }: AuthenticateRequest, token: string): void {
    this.#byToken.set(this.#digest(token), `login ${this.#digest(JSON.stringify([name, password]))}`);
    if (this.#byToken.size <= tokensMax) return;
    const [oldest = ''] = this.#byToken.keys();
    this.#byToken.delete(oldest);
  }

  /** The `owner` of a caller's watches. */
  ownerOf(credentials: readonly HeaderField[]): string {
    const [first] = credentials;
    if (first === undefined) return '';
    // Of two tokens, the member chooses one.
    const login = credentials.length === 1 ? this.#byToken.get(this.#digest(first[1])) : undefined;
    return login ?? JSON.stringify(credentials);
  }

  #digest(text: string): string {
    return createHmac('sha256', this.#secret).update(text).digest('base64');
  }
}
