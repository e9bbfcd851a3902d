import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { listsHost } from '@quorate/certificates';
import { commonNameOf, type PacedSocket } from '@quorate/grpc-server';
import { verifiedCertificate } from '@quorate/grpc-server/internal';
import type { ClusterMember, MemberState } from '@quorate/member';
import { PeerRequestError } from '@quorate/peer';
import type { Clock } from '@quorate/ports';

type NamedMember = Pick<ClusterMember, 'name' | 'peerUrls'>;

export interface MemberProofOptions {
  readonly state: Pick<MemberState, 'auth' | 'membership'>;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  /** Whether the peer port may have accepted this certificate merely because it is a client's. */
  mayBeOfClient(certificate: X509Certificate): boolean;
  /** The common name that this member shows to its peers. */
  ownName(): string | undefined;
  /** The members as the member at these URLs lists them. */
  membersAt(peerUrls: readonly string[]): Promise<readonly NamedMember[]>;
}

/** Not 403, which a peer takes for its removal. */
export const unauthorized = 401;

/** The shortest time between two rounds of asking the others for their members, in milliseconds. */
const askMsMin = 1_000;

/** Tells members from clients at the peer port, where one authority may have signed the certificates of both. */
export class MemberProof {
  readonly #options: MemberProofOptions;
  /** Each connection has an object of its own. */
  readonly #proven = new WeakSet<X509Certificate>();
  /** A member that lags does not know those who have joined since, and one of them may lead. */
  readonly #listedByOthers = new Map<bigint, readonly NamedMember[]>();
  #askedMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemberProofOptions) {
    this.#options = options;
  }

  /** Whether the certificate of a request shows that a member has sent it. */
  isOfMember(request: IncomingMessage): boolean {
    const certificate = certificateOf(request);
    if (certificate === undefined) return false;
    if (!this.#proven.has(certificate) && this.#proves(certificate)) this.#proven.add(certificate);
    return this.#proven.has(certificate);
  }

  /** Throws a `PeerRequestError` if users are on, and the request comes with a certificate that is only a client's. */
  requireNoClient(request: IncomingMessage): void {
    if (!this.#options.state.auth.isEnabled || !certificateOf(request) || this.isOfMember(request)) return;
    this.#askOthers();
    throw new PeerRequestError(
      unauthorized,
      'authentication is on and clients have certificates of the same authority, so a peer certificate must have the ' +
        'name or the peer host of a member; or list the allowed ones in --peer-cert-allowed-cn on all members',
    );
  }

  #proves(certificate: X509Certificate): boolean {
    const { state, mayBeOfClient, ownName } = this.#options;
    if (!mayBeOfClient(certificate)) return true;
    const name = commonNameOf(certificate.toLegacyObject()) ?? '';
    const members = [...state.membership.list(), ...[...this.#listedByOthers.values()].flat()];
    const hosts = members.flatMap(({ peerUrls }) => peerUrls.map((url) => URL.parse(url)?.hostname ?? ''));
    if (name !== '' && [ownName(), ...members.map((each) => each.name), ...hosts].includes(name)) return true;
    // A user's program may run on a member's machine, and have a certificate for it.
    const isRestricted = state.auth.administratorError({ name, revision: 0 })?.code === 'permission-denied';
    return !isRestricted && hosts.some((host) => listsHost(certificate, host.replace(/^\[|\]$/g, '')));
  }

  /** A peer that is refused tries again, so nothing waits for this. */
  #askOthers(): void {
    const { state, clock, membersAt } = this.#options;
    if (clock.monotonicMs() < this.#askedMs + askMsMin) return;
    this.#askedMs = clock.monotonicMs();
    for (const id of this.#listedByOthers.keys()) if (!state.membership.get(id)) this.#listedByOthers.delete(id);
    for (const { id, peerUrls } of state.membership.list()) {
      membersAt(peerUrls).then(
        (listed) => this.#listedByOthers.set(id, listed),
        () => this.#listedByOthers.delete(id),
      );
    }
  }
}

/** The certificate that the peer port has verified. */
export function certificateOf({ socket }: IncomingMessage): X509Certificate | undefined {
  return verifiedCertificate((socket as unknown as PacedSocket).socket);
}
