import { inspect } from 'node:util';
import type { ServiceError } from '@grpc/grpc-js';
import { services } from '@quorate/protocol';
import { callUnary, openChannel } from '../client/unary-call.ts';
import type { AccessRequest } from './random-request.ts';

const { Authenticate } = services['etcdserverpb.Auth'];

/** A server's response without its own ids and terms. */
export interface Answer {
  readonly error?: string;
  readonly response?: unknown;
}

/** Sends requests on behalf of many users, and keeps their tokens. */
export class AccessClient implements Disposable {
  readonly #channel: ReturnType<typeof openChannel>;
  readonly #tokens = new Map<string, string>();
  /**
   * For each user whose login failed, how many requests to wait before the next attempt. Servers delay logins after a
   * wrong password.
   */
  readonly #refused = new Map<string, number>();

  constructor(endpoint: string) {
    this.#channel = openChannel(endpoint);
  }

  /**
   * Sends a request as a user. If the token has expired, logs in and tries again, as etcd's clients do. An empty name
   * stands for an anonymous client.
   */
  async ask(user: string, request: AccessRequest): Promise<Answer> {
    const response = await this.#try(request, this.#tokens.get(user));
    if (user === '' || !/invalid auth token|user name is empty/.test(response.error ?? '')) return response;
    const pause = this.#refused.get(user) ?? 0;
    this.#refused.set(user, pause - 1);
    if (pause > 0) return response;
    const login = await this.#try({ method: Authenticate, fields: { name: user, password: 'pw' } }, undefined);
    const token = (login.response as { token?: string } | undefined)?.token;
    if (token === undefined) {
      this.#refused.set(user, 10);
      return { error: `login: ${login.error}` };
    }
    this.#tokens.set(user, token);
    return this.#try(request, token);
  }

  [Symbol.dispose](): void {
    this.#channel.close();
  }

  async #try({ method, fields }: AccessRequest, token: string | undefined): Promise<Answer> {
    try {
      const deadline = Date.now() + 20_000;
      const request = method.request.create(fields);
      return { response: comparable(await callUnary(this.#channel, method, request, { deadline }, token)) };
    } catch (error) {
      const { code, details } = error as ServiceError;
      return { error: `${code} ${details}` };
    }
  }
}

/** Removes the remaining time, and sorts leases and a lease's keys, which can come in any order. */
function comparable(response: unknown): unknown {
  const { header, members, ttl, keys, leases, ...rest } = response as Record<string, unknown>;
  const sorted = (list: unknown) => (list as unknown[] | undefined)?.map((item) => inspect(item)).sort();
  const revision = (header as { revision: number } | undefined)?.revision;
  return { ...rest, revision, members: (members as unknown[])?.length, keys: sorted(keys), leases: sorted(leases) };
}
