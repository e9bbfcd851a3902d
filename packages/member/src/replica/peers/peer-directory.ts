import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { PeerAddress } from '../../boot/join/joiner.ts';
import type { MembershipChange } from '../../state/cluster/membership.ts';
import type { PeerTransport } from './peer-transport.ts';

/** Where a member is to be found. */
export type UrlsOf = (member: ClusterMember) => readonly string[];

const storedUrls: UrlsOf = ({ peerUrls }) => peerUrls;

/** Keeps the transport's peers in line with the cluster's members. */
export class PeerDirectory {
  readonly #memberId: bigint;
  readonly #transport: PeerTransport;
  /** The URLs that the transport has for each peer. */
  readonly #urls = new Map<bigint, readonly string[]>();
  #urlsOf: UrlsOf = storedUrls;

  constructor(memberId: bigint, transport: PeerTransport) {
    this.#memberId = memberId;
    this.#transport = transport;
  }

  /** Whether this is another member of the cluster. */
  has(id: bigint): boolean {
    return this.#urls.has(id);
  }

  /** Where the other members are looked for. */
  get addresses(): PeerAddress[] {
    return [...this.#urls].map(([id, urls]) => ({ id, urls }));
  }

  /** Where a member is looked for. */
  urlsOf(member: ClusterMember): readonly string[] {
    return this.#urlsOf(member);
  }

  /** Adopts a list of members, in which some that were known may be missing or have other URLs. */
  replace(members: readonly ClusterMember[]): void {
    const listed = new Set(members.map(({ id }) => id));
    for (const id of [...this.#urls.keys()]) if (!listed.has(id)) this.#remove(id);
    for (const member of members) this.#save(member);
  }

  /** From now on, looks for members at other URLs than their stored ones, or at those again. */
  redirect(urlsOf: UrlsOf = storedUrls): void {
    this.#urlsOf = urlsOf;
  }

  get isRedirected(): boolean {
    return this.#urlsOf !== storedUrls;
  }

  /** Applies a membership change; `member` is the member after the change, or the removed member. */
  follow(change: MembershipChange, member: ClusterMember): void {
    if (change.kind === 'remove') this.#remove(member.id);
    else this.#save(member);
  }

  #save(member: ClusterMember): void {
    const { id } = member;
    const urls = this.#urlsOf(member);
    if (id === this.#memberId || this.#urls.get(id)?.join() === urls.join()) return;
    if (this.#urls.has(id)) this.#transport.updatePeer(id, urls);
    else this.#transport.addPeer(id, urls);
    this.#urls.set(id, urls);
  }

  #remove(id: bigint): void {
    if (this.#urls.delete(id)) this.#transport.removePeer(id);
  }
}
