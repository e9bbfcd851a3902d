import type { Transport } from '@quorate/client/raw';
import { MemberListRequest, StatusRequest, services } from '@quorate/protocol';
import { remoteFirst } from '@quorate/protocol/conventions';

/** How long to wait for an endpoint to say which member it belongs to. It is asked again later. */
const askMsMax = 1_000;

/**
 * Finds the endpoint of a member. Endpoints from the command line are preferred, because those that members advertise
 * may not be reachable from here.
 */
export class MemberEndpoints {
  readonly #given: readonly string[];
  readonly #byMember = new Map<string, string>();

  constructor(given: readonly string[]) {
    this.#given = given;
  }

  /**
   * Resolves with `undefined` if the member is unknown or advertises no endpoint. Rejects with an `EtcdError`. The
   * transport needs a user, because members may answer only those who have logged in.
   */
  async endpointOf(memberId: string, transport: Transport): Promise<string | undefined> {
    if (!this.#byMember.has(memberId)) await this.#askGiven(transport);
    return this.#byMember.get(memberId) ?? (await this.#advertised(memberId, transport));
  }

  async #askGiven(transport: Transport): Promise<void> {
    const known = new Set(this.#byMember.values());
    const { Status } = services['etcdserverpb.Maintenance'];
    await Promise.allSettled(
      this.#given
        .filter((endpoint) => !known.has(endpoint))
        .map(async (endpoint) => {
          const options = { endpoint, timeoutMs: askMsMax };
          const { header } = await transport.unary(Status, StatusRequest.create(), 'read', options);
          if (header) this.#byMember.set(header.memberId.toString(16), endpoint);
        }),
    );
  }

  async #advertised(memberId: string, transport: Transport): Promise<string | undefined> {
    const { MemberList } = services['etcdserverpb.Cluster'];
    const { members } = await transport.unary(MemberList, MemberListRequest.create(), 'read');
    return remoteFirst(members.find(({ id }) => id.toString(16) === memberId)?.clientUrls ?? [])[0];
  }
}

/** The id of the leader in hexadecimal; `undefined` if there is none. Rejects with an `EtcdError`. */
export async function leaderIdIn(transport: Transport): Promise<string | undefined> {
  const { Status } = services['etcdserverpb.Maintenance'];
  const { leader } = await transport.unary(Status, StatusRequest.create(), 'read');
  return leader === 0n ? undefined : leader.toString(16);
}
