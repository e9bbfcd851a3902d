import { posix } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { prefixEnd, SortOrder, SortTarget, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { ServiceConnection } from './service-connection.ts';
import { isTemporary } from './service-error.ts';

const { Put, Range } = services['etcdserverpb.KV'];

/** Maximum number of founders. A larger cluster would hardly work, and its members would never all appear. */
const sizeMax = 100;

/** Registrations beyond the cluster's size came too late, but their keys remain. At most this many keys are read. */
const registrationsMax = 1_000;

/** Pause before a lost watch is opened again, in milliseconds. */
const watchPauseMs = 1_000;

/** The registration of a founder. */
export interface Registration {
  readonly key: string;
  /** `name=peerUrl,name=peerUrl…` */
  readonly value: string;
}

/** The token cannot be used, so there is no point in waiting. The message starts like etcd's. */
export class RegistryError extends Error {
  override readonly name = 'RegistryError';
}

/** Parses the number of members from the value of its key. Throws a {@link RegistryError}. */
export function parseSize(key: string, value: string | undefined): number {
  if (value === undefined) {
    throw new RegistryError(`discovery: size key not found: store the number of members in ${key} first`);
  }
  const size = /^\+?\d+$/.test(value) ? Number(value) : 0;
  if (size >= 1 && size <= sizeMax) return size;
  const shown = JSON.stringify(value.slice(0, 40));
  throw new RegistryError(`discovery: size key is bad: ${key} must hold a number from 1 to ${sizeMax}, not ${shown}`);
}

/** The keys through which the founders of a cluster find each other; they are the same as etcd's. */
export class Registry {
  readonly #service: Pick<ServiceConnection, 'ask' | 'change'>;
  readonly #folder: string;
  readonly ownKey: string;

  constructor(service: Pick<ServiceConnection, 'ask' | 'change'>, token: string, memberId: bigint) {
    this.#service = service;
    this.#folder = posix.join('/_etcd/registry', token);
    this.ownKey = `${this.#folder}/members/${hexId(memberId)}`;
  }

  /** Returns how many members found the cluster. Throws a {@link RegistryError} if this has not been set. */
  async size(): Promise<number> {
    const key = `${this.#folder}/_config/size`;
    const { kvs } = await this.#service.ask(Range, { key: Buffer.from(key) });
    return parseSize(key, kvs[0] && text(kvs[0].value));
  }

  /** Returns the registrations in their order, and the revision at which they were read. */
  async registrations(): Promise<{ readonly registrations: readonly Registration[]; readonly revision: number }> {
    const { kvs, header } = await this.#service.ask(Range, {
      ...this.#members(),
      sortTarget: SortTarget.Create,
      sortOrder: SortOrder.Ascend,
      limit: registrationsMax,
    });
    const registrations = kvs.map(({ key, value }) => ({ key: text(key), value: text(value).trim() }));
    return { registrations, revision: header?.revision ?? 0 };
  }

  async register(value: string): Promise<void> {
    await this.#service.ask(Put, { key: Buffer.from(this.ownKey), value: Buffer.from(value) });
  }

  /**
   * Resolves when a member has registered after this revision. Continues after lost connections, and reports each one.
   */
  async changeAfter(revision: number, onInterrupted: (error: Error) => void): Promise<void> {
    for (;;) {
      try {
        return await this.#service.change({ ...this.#members(), startRevision: revision + 1 });
      } catch (error) {
        if (!isTemporary(error)) throw error;
        onInterrupted(error);
        await setTimeout(watchPauseMs);
      }
    }
  }

  #members() {
    const key = Buffer.from(`${this.#folder}/members/`);
    return { key, rangeEnd: prefixEnd(key) };
  }
}

function text(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
