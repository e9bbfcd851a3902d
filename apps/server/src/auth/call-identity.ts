import { createHash } from 'node:crypto';
import type { Call } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { AuthError, type Caller } from '@quorate/member';
import { type Logger, RepeatedWarning } from '@quorate/ports';

/** Identifies callers by their token or, with `--client-cert-auth`, by their certificate. */
export class CallIdentity {
  readonly #member: Member;
  readonly #certificatesCount: boolean;
  /** Limits the log lines about invalid tokens, so that a caller cannot fill the log with them. */
  readonly #invalidTokens: RepeatedWarning;

  constructor(member: Member, certificatesCount: boolean, logger: Logger) {
    this.#member = member;
    this.#certificatesCount = certificatesCount;
    this.#invalidTokens = new RepeatedWarning((count, last) => logger.warn('invalid auth token', { ...last, count }));
  }

  /** @throws AuthError `invalid-token`, at once or as a rejection */
  of(call: Call): Caller | Promise<Caller> {
    const token = tokenOf(call)?.replace(/^Bearer /, '');
    // Connections from the HTTP gateway do not identify the caller, because they may come from a proxy.
    const byCertificate = this.#certificatesCount && !call.peer.viaGateway;
    const credentials = { token, commonName: byCertificate ? call.peer.commonName : undefined };
    try {
      const caller = this.#member.authorization.callers.identify(credentials);
      if (!(caller instanceof Promise)) return noted(call, caller);
      return caller.then(
        (known) => noted(call, known),
        (error) => this.#refuse(token, error),
      );
    } catch (error) {
      return this.#refuse(token, error);
    }
  }

  #refuse(token = '', error: unknown): never {
    if (error instanceof AuthError && error.code === 'invalid-token') {
      this.#invalidTokens.add({ 'token-fingerprint': createHash('sha256').update(token).digest('hex').slice(0, 12) });
    }
    throw error;
  }

  /** The caller, unless its token is invalid or takes time to check. */
  atOnce(call: Call): Caller | undefined {
    const caller = this.orUndefined(call);
    return caller instanceof Promise ? undefined : caller;
  }

  /** Empty if the caller is unknown. */
  nameOf(call: Call): string | Promise<string> {
    const caller = this.orUndefined(call);
    return caller instanceof Promise ? caller.then((known) => known?.name ?? '') : (caller?.name ?? '');
  }

  /** The caller, unless its token is invalid. */
  orUndefined(call: Call): Caller | undefined | Promise<Caller | undefined> {
    try {
      const caller = this.of(call);
      return caller instanceof Promise ? caller.catch(() => undefined) : caller;
    } catch {
      return undefined;
    }
  }
}

/** Names the user for its watches, for the audit log, and for the log of slow calls and dropped connections. */
function noted(call: Call, caller: Caller): Caller {
  if (caller.name === '') return caller;
  call.user = caller.name;
  if (call.peer.account) call.peer.account.user = caller.name;
  return caller;
}

/** Returns the token as received. etcd's clients send it as `token`, HTTP clients as `authorization`. */
export function tokenOf(call: Call): string | undefined {
  return call.header('token') ?? call.header('authorization');
}
