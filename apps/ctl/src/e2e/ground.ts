import { type CertificateFiles, Cluster, MemberProcess, startProxy, tlsFlags } from './harness.ts';
import type { Whose } from './run-tool.ts';

/** The servers of one tool. */
export interface ToolServers extends AsyncDisposable {
  readonly members: readonly MemberProcess[];
  /** The flags with which the tool connects to them. */
  readonly flags: readonly string[];
}

/** Separate servers for each tool, so that both see the same history. */
export class Ground implements AsyncDisposable {
  readonly #places: Readonly<Record<Whose, ToolServers>>;
  /** The values of `$NAME` in the arguments of steps. */
  readonly #variables: Readonly<Record<Whose, Map<string, string>>>;

  private constructor(etcd: ToolServers, ours: ToolServers, variables: Readonly<Record<string, string>>) {
    this.#places = { etcd, ours };
    const known = ({ members: [first] }: ToolServers) => {
      const endpoint = first?.endpoint ?? '';
      const own = { ENDPOINT: endpoint, ADDRESS: endpoint.replace(/^https?:\/\//, '') };
      return new Map(Object.entries({ ...own, ...variables }));
    };
    this.#variables = { etcd: known(etcd), ours: known(ours) };
  }

  /**
   * Starts the servers for both tools.
   *
   * @param variables additional values for `$NAME`, the same for both tools
   */
  static async start(
    start: (whose: Whose) => Promise<ToolServers>,
    variables: Readonly<Record<string, string>> = {},
  ): Promise<Ground> {
    const [etcd, ours] = await Promise.all([start('etcd'), start('ours')]);
    return new Ground(etcd, ours, variables);
  }

  place(whose: Whose): ToolServers {
    return this.#places[whose];
  }

  /** Sets the value of `$name` for later steps. */
  set(whose: Whose, name: string, value: string): void {
    this.#variables[whose].set(name, value);
  }

  /** Replaces the variables in a step's arguments. */
  words(whose: Whose, args: readonly string[]): string[] {
    const variables = this.#variables[whose];
    return args.map((word) => word.replace(/\$([A-Z0-9]+)/g, (_, name: string) => variables.get(name) ?? `no-${name}`));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#places.etcd[Symbol.asyncDispose](), this.#places.ours[Symbol.asyncDispose]()]);
  }
}

/** A single-member cluster. With certificates, it also requires one from its clients. */
export async function alone(kind: 'etcd' | 'quorate', certificates?: CertificateFiles): Promise<ToolServers> {
  const secure = certificates && ({ scheme: 'https', flags: tlsFlags(certificates) } as const);
  const peers = certificates && ({ peerScheme: 'https' } as const);
  const member = await MemberProcess.single({ kind, name: 'default', ...secure, ...peers });
  const { ca, cert, key } = certificates ?? { ca: '', cert: '', key: '' };
  const tls = certificates === undefined ? [] : ['--cacert', ca, '--cert', cert, '--key', key];
  return {
    members: [member],
    flags: ['--endpoints', member.endpoint, ...tls],
    [Symbol.asyncDispose]: () => member[Symbol.asyncDispose](),
  };
}

/** A single etcd member that the tool reaches through our gRPC proxy. The proxy reports the member list unchanged. */
export async function behindProxy(): Promise<ToolServers> {
  const member = await MemberProcess.single({ kind: 'etcd', name: 'default' });
  const proxy = await startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`, '--advertise-client-url=']);
  return {
    members: [member],
    flags: ['--endpoints', proxy.endpoint],
    async [Symbol.asyncDispose]() {
      await proxy[Symbol.asyncDispose]();
      await member[Symbol.asyncDispose]();
    },
  };
}

/** A cluster of three etcd members. */
export async function threeMembers(): Promise<ToolServers> {
  const cluster = await Cluster.start([{ kind: 'etcd' }, { kind: 'etcd' }, { kind: 'etcd' }]);
  return {
    members: cluster.members,
    flags: ['--endpoints', cluster.endpoints.join(',')],
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}
