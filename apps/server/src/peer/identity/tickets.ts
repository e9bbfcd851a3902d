import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';

export const ticketHeader = 'x-quorate-ticket';

/** Where a member confirms a ticket, with the status 204. */
export const ticketPath = (ticket: string) => `/members/ticket/${ticket}`;

export function ticketIn(headers: IncomingHttpHeaders): string | undefined {
  return /^[\da-f-]{36}$/.exec(String(headers[ticketHeader]))?.[0];
}

/**
 * The secrets of this member's requests that are under way. Their receiver asks for the secret at this member's peer
 * URL, and so learns without a certificate that the member has sent the request.
 */
export class Tickets {
  readonly #paths = new Set<string>();

  /** The ticket is valid until it is disposed of. */
  issue(): Disposable & { readonly ticket: string } {
    const ticket = randomUUID();
    this.#paths.add(ticketPath(ticket));
    return { ticket, [Symbol.dispose]: () => void this.#paths.delete(ticketPath(ticket)) };
  }

  /** Whether a request with this path asks for a valid ticket. */
  confirms(path: string): boolean {
    return this.#paths.has(path);
  }
}
