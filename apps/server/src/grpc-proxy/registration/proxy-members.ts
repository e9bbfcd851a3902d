import { Member, prefixEnd, services } from '@quorate/protocol';
import { thisProcess, type Upstream } from '../../upstream/upstream.ts';

const { Range } = services['etcdserverpb.KV'];

/** Time limit for reading the list of proxies, in milliseconds. After that, the proxy only lists itself. */
const readMsMax = 5_000;

/** An entry in the format of etcd's gRPC resolver. */
interface ResolverEntry {
  readonly Addr: string;
  /** Nested JSON: `{"name":"HOST"}`. */
  readonly Metadata?: string;
}

export interface ProxyMembersOptions {
  readonly upstream: Upstream;
  /** The prefix under which the proxies are registered, ending with a slash; undefined if they are not registered. */
  readonly prefix: Uint8Array | undefined;
  readonly hostName: string;
  readonly advertisedUrl: string;
}

/** The cluster members as seen by a proxy's clients: the proxies registered under the same prefix. */
export class ProxyMembers {
  readonly #options: ProxyMembersOptions;

  constructor(options: ProxyMembersOptions) {
    this.#options = options;
  }

  async list(): Promise<Member[]> {
    const { hostName, advertisedUrl } = this.#options;
    const registered = await this.#registered().catch(() => []);
    return registered.length > 0 ? registered : [memberOf(hostName, advertisedUrl)];
  }

  async #registered(): Promise<Member[]> {
    const { upstream, prefix } = this.#options;
    if (prefix === undefined) return [];
    const caller = { ...thisProcess, timeoutMs: readMsMax, signal: AbortSignal.timeout(readMsMax) };
    const { kvs } = await upstream.ask(Range, { key: prefix, rangeEnd: prefixEnd(prefix) }, caller);
    return kvs.flatMap(({ value }) => {
      try {
        const { Addr, Metadata = '{}' } = JSON.parse(Buffer.from(value).toString()) as ResolverEntry;
        return [memberOf((JSON.parse(Metadata) as { name?: string }).name ?? '', Addr)];
      } catch {
        return [];
      }
    });
  }
}

/** Returns the registration of a proxy with this name and address, in the format that etcd's proxies use. */
export function registrationEntry(name: string, address: string): string {
  return JSON.stringify({ Op: 0, Addr: address, Metadata: JSON.stringify({ name }) });
}

function memberOf(name: string, clientUrl: string): Member {
  return Member.create({ name, clientUrls: [clientUrl] });
}
